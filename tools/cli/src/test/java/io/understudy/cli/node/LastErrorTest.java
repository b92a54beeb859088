package io.understudy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastErrorTest {

    @Test
    void theRootCauseOfAnUncaughtExceptionIsFound() {
        String console =
                """
                WARNING: A terminally deprecated method in sun.misc.Unsafe has been called
                Exception in thread "main" java.lang.ExceptionInInitializerError
                \tat fish.payara.micro.impl.PayaraMicroImpl.main(PayaraMicroImpl.java:209)
                Caused by: java.lang.ClassFormatError: Duplicate method name "getLoopbackAddress"
                \t... 3 more
                """;
        assertEquals(
                Optional.of(
                        "Caused by: java.lang.ClassFormatError: Duplicate method name"
                                + " \"getLoopbackAddress\""),
                LastError.in(console));
    }

    @Test
    void aLaterWarningDoesNotHideASevereRecord() {
        String severe = "2026-01-02T03:04:05.006+0000 SEVERE  PayaraMicro: deployment failed";
        String warning =
                """
                2026-01-02T03:04:06.000+0000 WARNING io.understudy.cluster: beta is unreachable
                java.net.ConnectException: Connection refused
                """;
        assertEquals(Optional.of(severe), LastError.in(severe + "\n" + warning));
        assertEquals(Optional.empty(), LastError.in(warning));
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx1k, Too small maximum heap",
        "-XX:NoSuchOption, NoSuchOption",
        "no.such.Main, no.such.Main"
    })
    void theReasonWhyARealJvmDoesNotStartIsFound(String argument, String reason) throws Exception {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Process jvm =
                new ProcessBuilder(java.toString(), argument, "Main")
                        .redirectErrorStream(true)
                        .start();
        String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertTrue(LastError.in(output).orElse("").contains(reason), output);
    }
}
