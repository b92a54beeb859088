package io.understudy.cli.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With certificates of a node, good from 2026-12-20 to 2028-01-21 for 127.77.0.1 and localhost. */
class TlsFailuresTest {

    private static final Instant GOOD = Instant.parse("2027-03-01T00:00:00Z");

    @TempDir private Path directory;
    private Map<String, String> environment;
    private Terminal terminal;
    private List<X509Certificate> chain;

    @BeforeEach
    void readTheChain() throws IOException {
        environment = Map.of("XDG_STATE_HOME", directory.toString());
        terminal = new Terminal(environment, Locale.ROOT);
        Path file = directory.resolve("chain.pem");
        try (var in = TlsFailuresTest.class.getResourceAsStream("/https/chain.pem")) {
            Files.copy(in, file);
        }
        chain = Authorities.read(file);
    }

    private String said(String url, Instant now) throws IOException {
        return new TlsFailures(terminal.console(), Clock.fixed(now, ZoneOffset.UTC))
                .of(
                        url,
                        Authorities.of(environment, List.of()),
                        chain,
                        new IOException("something else"))
                .getMessage();
    }

    @Test
    void anAuthorityIsUnknownUntilItIsKept() throws IOException {
        String url = "https://127.77.0.1:8443";
        assertTrue(said(url, GOOD).contains("does not trust: CN=Understudy demo"), said(url, GOOD));
        Authorities.keep(environment, chain.get(1));
        assertTrue(said(url, GOOD).contains("something else"), said(url, GOOD));
    }

    @Test
    void whatIsTheMatterIsNamed() throws IOException {
        Authorities.keep(environment, chain.get(1));
        String other = said("https://10.77.0.1:8443", GOOD);
        assertTrue(other.contains("is not valid for 10.77.0.1, only for"), other);
        String late = said("https://localhost:8443", GOOD.plus(Duration.ofDays(400)));
        assertTrue(late.contains("this host's clock shows 2028-04-04"), late);
        assertTrue(said("https://localhost", Instant.EPOCH).contains("shows 1970-01-01"));
    }

    @Test
    void whatANodeKeepsIsTrustedByItself() throws IOException {
        assertFalse(Authorities.of(environment, List.of(directory)).know(chain));
        Path data = Files.createDirectories(directory.resolve("access"));
        Files.copy(directory.resolve("chain.pem"), data.resolve("authority.pem"));
        assertTrue(Authorities.of(environment, List.of(directory)).know(chain));
        assertEquals(95, Authorities.fingerprint(chain.get(1)).length());
    }
}
