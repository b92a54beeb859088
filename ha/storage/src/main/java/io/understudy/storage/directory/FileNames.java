package io.understudy.storage.directory;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Converts between paths and byte strings, which have one character for each byte. {@link
 * Path#toString} loses names that are not valid in the process's locale; URIs keep them.
 */
final class FileNames {

    private static final Path ROOT = Path.of("/");

    private FileNames() {}

    /** Returns the bytes of a file name or link target. */
    static String encode(Path path) {
        String text = path.toString();
        if (isAscii(text)) {
            return text;
        }
        String escaped = ROOT.resolve(path).toUri().getRawPath();
        // The URI of an existing directory gets a trailing slash.
        boolean added = escaped.endsWith("/") && !text.endsWith("/");
        int end = escaped.length() - (added ? 1 : 0);
        StringBuilder bytes = new StringBuilder();
        int at = path.isAbsolute() ? 0 : 1;
        while (at < end) {
            boolean escape = escaped.charAt(at) == '%';
            bytes.append(
                    escape
                            ? (char) HexFormat.fromHexDigits(escaped, at + 1, at + 3)
                            : escaped.charAt(at));
            at += escape ? 3 : 1;
        }
        return bytes.toString();
    }

    /** The inverse of {@link #encode}, except that repeated slashes become one. */
    static Path decode(String bytes) {
        if (isAscii(bytes) && !bytes.endsWith("/")) {
            return Path.of(bytes);
        }
        boolean absolute = bytes.startsWith("/");
        StringBuilder uri = new StringBuilder("file:///");
        for (int i = absolute ? 1 : 0; i < bytes.length(); i++) {
            uri.append('%').append(HexFormat.of().toHexDigits((byte) bytes.charAt(i)));
        }
        Path path = Path.of(URI.create(uri.toString()));
        return absolute ? path : path.subpath(0, path.getNameCount());
    }

    /** Returns a byte string for a message. */
    static String display(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                .replaceAll("\\p{Cntrl}", "?");
    }

    /** Orders relative paths as a depth-first walk with sorted directories visits them. */
    static int compare(String first, String second) {
        int common = Math.min(first.length(), second.length());
        for (int i = 0; i < common; i++) {
            int difference = rank(first.charAt(i)) - rank(second.charAt(i));
            if (difference != 0) {
                return difference;
            }
        }
        return first.length() - second.length();
    }

    /** Returns the parent of a relative path; the root is the empty string. */
    static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    static Path lastName(String path) {
        return decode(path.substring(path.lastIndexOf('/') + 1));
    }

    private static int rank(char c) {
        return c == '/' ? 0 : c;
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0x7f) {
                return false;
            }
        }
        return true;
    }
}
