package io.understudy.cli.keepalived;

import io.understudy.cluster.document.SavedFile;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a configuration with the files that it includes, and removes comments. */
final class ConfigReader {

    private static final int MAX_INCLUDE_DEPTH = 16;
    private static final int MAX_LINE = 4096;
    private static final Pattern INCLUDE = Pattern.compile("include([rmwba]?)\\s+(.+)");

    /** Each file is read once: it may be a pipe, and is parsed for both nodes. */
    private final Map<Path, String> texts = new HashMap<>();

    private int bytesLeft = SavedFile.MOST_BYTES;

    /** Parses a configuration as {@code keepalived --config-id configId} does. */
    Statement parse(Path file, String configId, Report report) {
        ConfigParser parser = new ConfigParser(file.toString());
        read(file, new Preprocessor(configId, parser, report), report, 0);
        return parser.finish();
    }

    private void read(Path file, Preprocessor preprocessor, Report report, int depth) {
        int number = 0;
        for (Iterator<String> lines = text(file).lines().iterator(); lines.hasNext(); ) {
            String source = file + ":" + ++number;
            String raw = lines.next();
            preprocessor.charge(source, raw);
            if (raw.length() > MAX_LINE) {
                throw new ConfigException("large", source);
            }
            int comment = LineTokenizer.indexOfUnquoted(raw, "#!");
            String line = (comment < 0 ? raw : raw.substring(0, comment)).replaceAll("^\\h+", "");
            Matcher include = INCLUDE.matcher(line.strip());
            if (!include.matches()) {
                preprocessor.accept(source, line.strip(), directory(file));
            } else if (depth == MAX_INCLUDE_DEPTH) {
                throw new ConfigException("loop", source);
            } else {
                for (Path included : included(file, source, include, report)) {
                    read(included, preprocessor, report, depth + 1);
                }
            }
        }
    }

    private static List<Path> included(Path file, String source, Matcher include, Report report) {
        String pattern = String.join(" ", LineTokenizer.ofCommand(include.group(2), source));
        if (pattern.indexOf('\0') >= 0) {
            throw new ConfigException("encoding", source);
        }
        try {
            List<Path> files = Glob.files(directory(file), pattern, source);
            if (files.isEmpty() && include.group(1).matches("[mwa]")) {
                throw new ConfigException("include", source, pattern);
            } else if (files.isEmpty()) {
                report.add(Reason.NO_INCLUDE, source, pattern);
            }
            return files;
        } catch (IOException e) {
            throw new ConfigException("unreadable", source, e);
        }
    }

    private static Path directory(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }

    private String text(Path file) {
        return texts.computeIfAbsent(file, this::load);
    }

    private String load(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(bytesLeft + 1);
            bytesLeft -= bytes.length;
            if (bytesLeft < 0) {
                throw new ConfigException("large", file);
            }
            // Comments may be in any encoding; the parser refuses undecodable text elsewhere.
            return TextDecoder.lenient(bytes);
        } catch (IOException e) {
            throw new ConfigException("unreadable", file, e);
        }
    }
}
