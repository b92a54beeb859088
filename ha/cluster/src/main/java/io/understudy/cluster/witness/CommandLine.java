package io.understudy.cluster.witness;

import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.log.LogSanitizer;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a small process was told: {@code --config FILE [--data DIR]}. A mistake ends the process
 * with its cause on standard error: status 1 for a file that cannot be used, 2 for wrong usage.
 */
final class CommandLine {

    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final String FORMAT = "java.util.logging.SimpleFormatter.format";

    private final NodeConfiguration node;
    private final Path file;
    private final Path data;

    private CommandLine(NodeConfiguration node, Path file, Path data) {
        this.node = node;
        this.file = file;
        this.data = data;
    }

    static CommandLine of(String[] args) {
        if (System.getProperty(FORMAT) == null) {
            System.setProperty(FORMAT, "%1$tFT%1$tT.%1$tL%1$tz %4$-7s %3$s: %5$s%6$s%n");
        }
        LogSanitizer.install();

        Map<String, String> options = options(args);
        Path file = Path.of(options.get("--config")).toAbsolutePath();
        NodeConfiguration node = read(file);
        Path home = file.getParent();
        String data = options.getOrDefault("--data", home.resolve(node.dataDirectory()).toString());
        return new CommandLine(node, file, Path.of(data));
    }

    NodeConfiguration node() {
        return node;
    }

    Path file() {
        return file;
    }

    Path data() {
        return data;
    }

    /** Returns the cluster's secret: the launcher's word, else the node file's. */
    Path secret() {
        String told = System.getProperty("understudy.secret.file");
        return told != null ? Path.of(told) : file.resolveSibling(node.secretFile());
    }

    /** Ends the process with status 1; never returns. */
    static IllegalStateException fail(String sentence) {
        return end(FAILED, sentence);
    }

    private static IllegalStateException end(int status, String sentence) {
        System.err.println(sentence);
        System.exit(status);
        return new IllegalStateException("the process is ending");
    }

    private static Map<String, String> options(String[] args) {
        Map<String, String> options = new TreeMap<>();
        for (int i = 0; i < args.length; i += 2) {
            boolean known = args[i].equals("--config") || args[i].equals("--data");
            if (!known || i + 1 == args.length) {
                throw wrong("'" + args[i] + "' is not understood");
            }
            options.put(args[i], args[i + 1]);
        }
        if (!options.containsKey("--config")) {
            throw wrong("a node file is missing");
        }
        return options;
    }

    private static IllegalStateException wrong(String what) {
        return end(USAGE, "Wrong usage: " + what + ". Use --config FILE [--data DIR].");
    }

    private static NodeConfiguration read(Path file) {
        Checked<NodeConfiguration> read;
        try {
            read = SavedFile.node(file, System.getenv());
        } catch (IOException e) {
            throw fail("The node file " + file + " cannot be read: " + Trouble.of(e));
        }
        for (Problem problem : read.problems()) {
            System.err.println(file + ": " + problem.sentence());
        }
        return read.value().orElseThrow(() -> fail("The node file " + file + " is refused."));
    }
}
