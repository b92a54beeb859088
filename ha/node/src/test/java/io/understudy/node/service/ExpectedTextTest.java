package io.understudy.node.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.understudy.core.config.service.Probe;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The key {@code expect} of an HTTP probe, against the JDK's server. */
class ExpectedTextTest {

    @Test
    void theTextIsFoundAcrossChunksButNotInAHeader() throws Exception {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    exchange.getResponseHeaders().add("X-State", "working");
                    exchange.sendResponseHeaders(200, 0);
                    try (OutputStream body = exchange.getResponseBody()) {
                        for (byte one : "<p>欢迎</p>".getBytes(UTF_8)) {
                            body.write(one);
                            body.flush();
                        }
                    }
                });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
            Duration limit = Duration.ofMinutes(1);
            assertEquals(
                    Optional.empty(),
                    ServiceProber.failure(new Probe.Http(url, Optional.of("欢迎")), limit));
            assertEquals(
                    "heard.http-text",
                    ServiceProber.failure(new Probe.Http(url, Optional.of("working")), limit)
                            .orElseThrow()
                            .key());
        } finally {
            server.stop(0);
        }
    }
}
