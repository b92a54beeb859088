package io.understudy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

class StartupResponderTest {

    @Test
    void requestsGet503UntilTheApplicationTakesThePort() throws Exception {
        InetAddress host = InetAddress.getByName("127.83.7.2");
        InetSocketAddress address;
        try (ServerSocket taken = new ServerSocket(0, 1, host)) {
            address = new InetSocketAddress(host, taken.getLocalPort());
            assertTrue(StartupResponder.open("alpha", address).isEmpty());
        }
        try (StartupResponder responder = StartupResponder.open("alpha", address).orElseThrow();
                Socket silent = new Socket(host, address.getPort())) {
            HttpRequest request =
                    HttpRequest.newBuilder(
                                    URI.create(
                                            "http://127.83.7.2:" + address.getPort() + "/api/v1/x"))
                            .POST(HttpRequest.BodyPublishers.ofString("{}"))
                            .build();
            HttpResponse<String> answer =
                    HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
            assertEquals(503, answer.statusCode());
            assertTrue(answer.body().contains("alpha is starting"), answer.body());

            int control =
                    Integer.parseInt(
                            responder.option().substring(StartupResponder.OPTION.length()));
            try (Socket application = new Socket("127.0.0.1", control)) {
                assertEquals(-1, application.getInputStream().read());
            }
            new ServerSocket(address.getPort(), 1, host).close();
            assertEquals(-1, silent.getInputStream().read());
        }
    }
}
