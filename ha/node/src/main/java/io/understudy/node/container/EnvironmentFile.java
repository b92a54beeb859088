package io.understudy.node.container;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.SavedText;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a container's {@code environment-file}. As for the engines, a value is the rest of its
 * line, quotation marks included. No error quotes the file, which may hold passwords.
 */
public final class EnvironmentFile {

    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern VARIABLE =
            Pattern.compile("([A-Za-z_][\\w.-]*)=(.*)", Pattern.DOTALL);

    private EnvironmentFile() {}

    /** Returns the variables in the file's order. */
    public static Map<String, String> read(Path file) throws IOException {
        Map<String, String> variables = new LinkedHashMap<>();
        List<String> lines = text(file).lines().map(String::stripLeading).toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher variable = VARIABLE.matcher(lines.get(i));
            if (variable.matches()) {
                variables.put(variable.group(1), variable.group(2));
            } else if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                throw new PhrasedIOException("container.bad-variable", file, i + 1);
            }
        }
        return variables;
    }

    private static String text(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (NoSuchFileException e) {
            throw new PhrasedIOException("container.no-path", file);
        } catch (IOException e) {
            throw new PhrasedIOException("container.unreadable", file, Trouble.describe(e));
        }
        if (bytes.length > MAX_BYTES) {
            throw new PhrasedIOException("container.file-too-large", file);
        }
        Checked<String> text = SavedText.settings(bytes);
        if (!text.isGood()) {
            Problem problem = text.problems().get(0);
            throw new PhrasedIOException(
                    "container.encoding", file, problem.problem(), problem.mend());
        }
        return text.orThrow();
    }
}
