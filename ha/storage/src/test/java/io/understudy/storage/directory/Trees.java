package io.understudy.storage.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;

/** Makes and compares trees with the system's own tools. */
final class Trees {

    private static final String DESCRIBE =
            """
            find . -path ./.understudy -prune -o -type f -printf 'f %p %m %u %g %s %T@\\n' \\
                -o -type d -printf 'd %p %m %u %g\\n' -o -type l -printf 'l %p %u %g %l\\n' | sort
            find . -path ./.understudy -prune -o -type f -exec sha256sum {} + | sort
            """;

    private Trees() {}

    /** Runs a script in a directory, and returns its output with one character for each byte. */
    static String sh(Path directory, String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script);
        builder.environment().put("LC_ALL", "C");
        Process shell = builder.directory(directory.toFile()).redirectErrorStream(true).start();
        String output = new String(shell.getInputStream().readAllBytes(), ISO_8859_1);
        assertEquals(0, shell.waitFor(), output);
        return output.strip();
    }

    static void assertEqual(Path expected, Path actual) throws IOException, InterruptedException {
        assertEquals(sh(expected, DESCRIBE), sh(actual, DESCRIBE));
    }

    /** Returns "PATH=CONTENT" for each file below .understudy/KIND, sorted. */
    static String kept(Path root, String kind) throws IOException, InterruptedException {
        return sh(
                root,
                "for d in .understudy/%s/*; do [ ! -d $d ] || (cd $d; grep -r '' | tr : =); done | sort | xargs"
                        .formatted(kind));
    }
}
