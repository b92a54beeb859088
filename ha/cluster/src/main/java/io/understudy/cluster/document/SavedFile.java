package io.understudy.cluster.document;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.SavedText;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Files that people write, read in one way wherever one is named. */
public final class SavedFile {

    /** The most bytes that are read: a file with more was not written by hand. */
    public static final int MOST_BYTES = 4 << 20;

    /**
     * A backslash before a letter or digit, but for {@code \\u} and four digits. The parser of
     * properties would swallow it or make a control character, and no value of a node file has one.
     */
    private static final Pattern LOST =
            Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*\\\\(?!u[0-9A-Fa-f]{4})[A-Za-z0-9]");

    private SavedFile() {}

    /**
     * Reads a text.
     *
     * @return the text, or the one problem that keeps it from being read as one
     */
    public static Checked<String> text(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return text(in);
        }
    }

    /** Reads a text that comes from elsewhere, like standard input, to its end. */
    public static Checked<String> text(InputStream in) throws IOException {
        return text(in, SavedText::read);
    }

    private static Checked<String> text(InputStream in, Function<byte[], Checked<String>> decoder)
            throws IOException {
        byte[] bytes = in.readNBytes(MOST_BYTES + 1);
        return bytes.length > MOST_BYTES
                ? Checked.failed(
                        List.of(
                                new Problem(
                                        "",
                                        Phrase.of("has-more-bytes", MOST_BYTES),
                                        Phrase.of("name-file"))))
                : decoder.apply(bytes);
    }

    /**
     * Reads the password in a file's first line.
     *
     * @throws IOException also if it is in an unknown encoding; the message says nothing of it
     */
    public static String password(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            Checked<String> password = SavedText.password(in.readNBytes(MOST_BYTES));
            if (!password.isGood()) {
                throw new IOException(file + ": " + password.problems().get(0).sentence());
            }
            return password.orThrow();
        }
    }

    /**
     * Reads the properties of a node file.
     *
     * @return them as they are written, for {@link NodeFile} to check; or what is wrong with the
     *     text
     */
    public static Checked<Map<String, String>> properties(Path file) throws IOException {
        Checked<String> text;
        try (InputStream in = Files.newInputStream(file)) {
            text = text(in, SavedText::settings);
        }
        if (!text.isGood()) {
            return Checked.failed(text.problems());
        }
        List<Problem> lost = lostBackslashes(text.orThrow());
        if (!lost.isEmpty()) {
            return Checked.failed(lost);
        }
        Properties properties = new Properties();
        properties.load(new StringReader(text.orThrow()));
        Map<String, String> plain = new TreeMap<>();
        properties.forEach((key, value) -> plain.put(key.toString(), value.toString()));
        return Checked.of(plain);
    }

    /** Reads a node file and lays the environment over it. */
    public static Checked<NodeConfiguration> node(Path file, Map<String, String> environment)
            throws IOException {
        Checked<Map<String, String>> properties = properties(file);
        return properties.isGood()
                ? NodeFile.read(NodeFile.overlay(properties.orThrow(), environment))
                : Checked.failed(properties.problems());
    }

    private static List<Problem> lostBackslashes(String text) {
        String[] lines = text.split("\r\n|\r|\n");
        for (int i = 0; i < lines.length; i++) {
            String line = lines[i].strip();
            Matcher lost = LOST.matcher(line);
            if (!line.startsWith("#") && !line.startsWith("!") && lost.find()) {
                return List.of(
                        new Problem(
                                "line " + (i + 1),
                                Phrase.of("lost-backslash"),
                                Phrase.of("write-slash")));
            }
        }
        return List.of();
    }
}
