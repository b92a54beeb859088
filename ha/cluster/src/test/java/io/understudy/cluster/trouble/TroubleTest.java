package io.understudy.cluster.trouble;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TroubleTest {

    static Stream<Arguments> troubles() {
        return Stream.of(
                Arguments.of(new ConnectException(), "nothing takes the connection there"),
                Arguments.of(new TimeoutException(), "no answer came in time"),
                Arguments.of(
                        new HttpTimeoutException("request timed out"), "no answer came in time"),
                Arguments.of(
                        new IOException("HTTP/1.1 header parser received no bytes"),
                        "the connection was broken off"),
                Arguments.of(new NoSuchFileException("/etc/x"), "there is no /etc/x"),
                Arguments.of(
                        new AccessDeniedException("/etc/x"), "this account may not use /etc/x"),
                Arguments.of(
                        new FileSystemException("/x", null, "Read-only file system"),
                        "/x: Read-only file system"),
                Arguments.of(
                        new InvalidPathException("/d\u00fc", "Malformed input"),
                        "the locale has no letters for the path /d\u00fc: set LANG=C.UTF-8"),
                Arguments.of(
                        new ExecutionException(new IllegalStateException("beta is full.")),
                        "beta is full"),
                Arguments.of(
                        new IOException("java.lang.IllegalStateException: beta is full."),
                        "beta is full"),
                Arguments.of(
                        new UncheckedIOException(new NoSuchFileException("/a")), "there is no /a"));
    }

    @ParameterizedTest
    @MethodSource("troubles")
    void isToldInWordsAndNotByTheNameOfAClass(Throwable thrown, String words) {
        assertEquals(words, Trouble.of(thrown).toString());
    }
}
