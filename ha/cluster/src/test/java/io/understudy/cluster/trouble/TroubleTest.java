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
                Arguments.of(new ConnectException(), "the connection was refused"),
                Arguments.of(new TimeoutException(), "the request timed out"),
                Arguments.of(
                        new HttpTimeoutException("request timed out"), "the request timed out"),
                Arguments.of(
                        new IOException("HTTP/1.1 header parser received no bytes"),
                        "the connection was interrupted"),
                Arguments.of(new NoSuchFileException("/etc/x"), "the path /etc/x does not exist"),
                Arguments.of(new AccessDeniedException("/etc/x"), "access to /etc/x is denied"),
                Arguments.of(
                        new FileSystemException("/x", null, "Read-only file system"),
                        "/x: Read-only file system"),
                Arguments.of(
                        new InvalidPathException("/d\u00fc", "Malformed input"),
                        "the locale cannot encode the path /d\u00fc: set LANG=C.UTF-8"),
                Arguments.of(
                        new ExecutionException(new IllegalStateException("beta is full.")),
                        "beta is full"),
                Arguments.of(
                        new IOException("java.lang.IllegalStateException: beta is full."),
                        "beta is full"),
                Arguments.of(
                        new UncheckedIOException(new NoSuchFileException("/a")),
                        "the path /a does not exist"));
    }

    @ParameterizedTest
    @MethodSource("troubles")
    void isToldInWordsAndNotByTheNameOfAClass(Throwable thrown, String words) {
        assertEquals(words, Trouble.of(thrown).toString());
    }
}
