package io.understudy.cluster.trouble;

import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * Why files and connections fail, for people: what the JDK throws says it by the name of a class,
 * by a bare path or not at all.
 *
 * @param kind which trouble it is
 * @param what the file or host that has it, or the JDK's own words
 */
public record Trouble(Kind kind, String what) {

    private static final Pattern CLASS =
            Pattern.compile("^(?:[a-z][A-Za-z0-9_]*\\.)+[A-Z][A-Za-z0-9_$]*(?::\\s*|$)");

    /** The kinds that are told apart. */
    public enum Kind {
        /** No answer came in time. */
        LATE,
        /** The port has no listener. */
        REFUSED,
        /** The connection ended before its time. */
        BROKEN_OFF,
        /** The network has no way there. */
        NO_ROUTE,
        /** The host's name is not known. */
        NO_HOST,
        /** The file does not exist. */
        NO_FILE,
        /** The account lacks the permission. */
        DENIED,
        /** The file is in another encoding. */
        NOT_UTF8,
        /** The path has letters that the process's locale lacks. */
        LETTERS,
        /** Anything else, in its own words. */
        OTHER
    }

    /** Returns what the matter is behind {@code thrown}. */
    public static Trouble of(Throwable thrown) {
        Throwable cause = thrown;
        while (isWrapping(cause) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof FileSystemException file) {
            return ofFile(file);
        }
        if (cause instanceof InvalidPathException path) {
            return new Trouble(Kind.LETTERS, path.getInput());
        }
        if (cause instanceof UnknownHostException host) {
            return new Trouble(Kind.NO_HOST, words(host));
        }
        return new Trouble(kind(cause), words(cause));
    }

    private static boolean isWrapping(Throwable thrown) {
        return thrown instanceof ExecutionException
                || thrown instanceof CompletionException
                || thrown instanceof UncheckedIOException;
    }

    private static Kind kind(Throwable cause) {
        if (cause instanceof HttpTimeoutException
                || cause instanceof SocketTimeoutException
                || cause instanceof TimeoutException) {
            return Kind.LATE;
        }
        if (cause instanceof NoRouteToHostException) {
            return Kind.NO_ROUTE;
        }
        if (cause instanceof ConnectException) {
            return Kind.REFUSED;
        }
        if (cause instanceof CharacterCodingException) {
            return Kind.NOT_UTF8;
        }
        String words = words(cause);
        // The first two texts are the JDK's own and never translated.
        boolean ended =
                cause instanceof EOFException
                        || words.contains("received no bytes")
                        || words.startsWith("Connection reset")
                        || (cause instanceof IOException
                                && (SystemError.CONNECTION_RESET.isIn(words)
                                        || SystemError.BROKEN_PIPE.isIn(words)));
        return ended ? Kind.BROKEN_OFF : Kind.OTHER;
    }

    private static Trouble ofFile(FileSystemException e) {
        String file = String.valueOf(e.getFile());
        if (e instanceof NoSuchFileException) {
            return new Trouble(Kind.NO_FILE, file);
        }
        if (e instanceof AccessDeniedException) {
            return new Trouble(Kind.DENIED, file);
        }
        return new Trouble(Kind.OTHER, file + (e.getReason() == null ? "" : ": " + e.getReason()));
    }

    /** Returns the first words behind {@code thrown}, without names of classes. */
    private static String words(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            String message = cause.getMessage() == null ? "" : cause.getMessage();
            String bare = CLASS.matcher(message).replaceFirst("").strip().replaceFirst("\\.$", "");
            if (!bare.isEmpty()) {
                return bare;
            }
        }
        // No word at all: the name of the class is better than none.
        return thrown.getClass().getSimpleName();
    }

    /** Returns it as a part of a sentence, without full stop. */
    public Phrase phrase() {
        return kind == Kind.OTHER ? Phrase.plain(what) : Phrase.of("trouble." + kind, what);
    }

    /** Returns it in English. */
    @Override
    public String toString() {
        return phrase().toString();
    }

    /** Returns the coded message of an exception, or else the kind of trouble behind it. */
    public static Phrase describe(Throwable thrown) {
        return Failure.carriedBy(thrown).map(Failure::cause).orElseGet(() -> of(thrown).phrase());
    }
}
