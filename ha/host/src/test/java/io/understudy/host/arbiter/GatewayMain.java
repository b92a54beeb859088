package io.understudy.host.arbiter;

import io.understudy.core.config.node.NodeFile;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs in a network namespace, and answers each line of {@link GatewayTest} with one line. */
final class GatewayMain {
    private static final Map<String, GatewayMonitor> MONITORS = new HashMap<>();

    private GatewayMain() {}

    public static void main(String[] arguments) throws IOException {
        BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            try {
                System.out.println(answer(arguments[0], line.split(" ")));
            } catch (PhrasedIOException e) {
                System.out.println(Phrase.cause(e).key());
            }
        }
    }

    private static Object answer(String own, String[] words) throws IOException {
        if (words[0].equals("check")) {
            return check(words);
        }
        Optional<String> configured = Optional.of(words[1]).filter(word -> !word.equals("default"));
        if (words[0].equals("test")) {
            Gateway gateway = Gateway.find(configured, own, List.of(own));
            gateway.test();
            return gateway.address();
        }
        GatewayMonitor monitor =
                MONITORS.computeIfAbsent(
                        words[1], name -> new GatewayMonitor(configured, own, List.of(own)));
        return monitor.answers().isPresent();
    }

    /** Takes the arbiter, both nodes' addresses, and further lines of the node file. */
    private static String check(String[] words) throws IOException {
        Map<String, String> file = new HashMap<>();
        file.put("node.name", "alpha");
        file.put("node.role", "primary");
        file.put("node.address", words[2]);
        file.put("cluster.name", "campus");
        file.put("cluster.secret-file", "secret");
        file.put("cluster.members", "alpha@" + words[2] + ",beta@" + words[3]);
        file.put("cluster.casting-vote", words[1]);
        Stream.of(words)
                .skip(4)
                .map(line -> line.split("=", 2))
                .forEach(pair -> file.put("cluster." + pair[0], pair[1]));
        ArbiterCheck.run(NodeFile.read(file).orThrow());
        return "usable";
    }
}
