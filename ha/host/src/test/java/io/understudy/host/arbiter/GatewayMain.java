package io.understudy.host.arbiter;

import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.config.node.NodeFile;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
            return check(words[1], words[2], words[3]);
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
        if (words[0].equals("answers")) {
            return monitor.answers().isPresent();
        }
        return AddressProbe.peerAnswers(
                List.of(VirtualAddress.parse(words[2] + " dev eth0").orElseThrow()),
                Set.of(Arrays.copyOfRange(words, 3, words.length)),
                monitor.mac());
    }

    private static String check(String arbiter, String own, String peer) throws IOException {
        ArbiterCheck.run(
                NodeFile.read(
                                Map.of(
                                        "node.name",
                                        "alpha",
                                        "node.role",
                                        "primary",
                                        "node.address",
                                        own,
                                        "cluster.name",
                                        "campus",
                                        "cluster.secret-file",
                                        "secret",
                                        "cluster.members",
                                        "alpha@" + own + ",beta@" + peer,
                                        "cluster.casting-vote",
                                        arbiter))
                        .orThrow());
        return "usable";
    }
}
