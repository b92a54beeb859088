package io.understudy.cli.freeradius;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.SavedText;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the lines of a FreeRADIUS file and of those that it includes. */
final class ConfigFiles {

    private static final int MAX_BYTES = 64 << 20;
    private static final int MAX_DEPTH = 16;
    private static final Pattern INCLUDE = Pattern.compile("(?i)\\$(-?)INCLUDE\\b");

    /** In a directory, hidden files and the leftovers of editors and packages are not read. */
    private static final Pattern INCLUDED_NAME =
            Pattern.compile("(?!\\.|.*\\.(rpm(save|new)|dpkg-\\w+|bak)$)[\\w.-]+");

    private final Console console;
    private final Path top;
    private final Consumer<ConfigLine> parser;
    private final UnaryOperator<String> expander;
    private int bytesLeft = MAX_BYTES;

    private ConfigFiles(
            Console console,
            Path top,
            UnaryOperator<String> expander,
            Consumer<ConfigLine> parser) {
        this.console = console;
        this.top = top;
        this.expander = expander;
        this.parser = parser;
    }

    /** Passes every line that is not empty or a comment to a parser. */
    static void forEachLine(Console console, Path file, Consumer<ConfigLine> parser) {
        String directory = file.toAbsolutePath().getParent().toString();
        forEachLine(
                console,
                file,
                path -> path.replace("${confdir}", directory).replace("${raddbdir}", directory),
                parser);
    }

    /** As above, with a function that expands the variables in an included path. */
    static void forEachLine(
            Console console,
            Path file,
            UnaryOperator<String> expander,
            Consumer<ConfigLine> parser) {
        new ConfigFiles(console, file, expander, parser).read(file, 0);
    }

    private void read(Path path, int depth) {
        try {
            if (depth > 0 && Files.isDirectory(path)) {
                DurableFile.list(path).stream()
                        .filter(Files::isRegularFile)
                        .filter(
                                file ->
                                        INCLUDED_NAME
                                                .matcher(file.getFileName().toString())
                                                .matches())
                        .forEach(file -> read(file, depth));
            } else {
                readFile(path, depth);
            }
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "migrate.unreadable", path, e);
        }
    }

    private void readFile(Path file, int depth) throws IOException {
        int number = 0;
        for (Iterator<String> lines = text(file).lines().iterator(); lines.hasNext(); ) {
            number++;
            String source = file + ":" + number;
            String text = lines.next();
            while (text.endsWith("\\") && !text.strip().startsWith("#") && lines.hasNext()) {
                text = text.substring(0, text.length() - 1) + lines.next();
                number++;
            }
            ConfigLine line = new ConfigLine(console, source, text);
            Optional<Matcher> include = line.take(INCLUDE);
            if (include.isPresent()) {
                include(file, line, include.get().group(1).isEmpty(), depth);
            } else if (line.hasMore()) {
                parser.accept(line);
            }
        }
    }

    private void include(Path file, ConfigLine line, boolean required, int depth)
            throws IOException {
        if (depth == MAX_DEPTH) {
            throw line.failure("migrate.include-loop", MAX_DEPTH);
        }
        // "users" is a link; FreeRADIUS opens its target, and includes files from beside that.
        Path included = file.toRealPath().resolveSibling(expander.apply(line.value()));
        if (required || Files.exists(included)) {
            read(included, depth + 1);
        }
    }

    private String text(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(bytesLeft + 1);
        }
        bytesLeft -= bytes.length;
        if (bytesLeft < 0) {
            throw console.failure(ExitCode.FAILED, "migrate.file-large", top, MAX_BYTES >> 20);
        }
        Checked<String> text = SavedText.read(bytes);
        if (!text.isGood()) {
            throw new Failure(
                    ExitCode.FAILED,
                    console.messages().text("migrate.encoding", file),
                    "",
                    console.told(text.problems()));
        }
        return text.orThrow();
    }
}
