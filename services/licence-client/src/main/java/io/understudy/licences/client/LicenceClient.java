package io.understudy.licences.client;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.understudy.licences.wire.LeaveRequest;
import io.understudy.licences.wire.ProductRefusal;
import io.understudy.licences.wire.RegistrationAnswer;
import io.understudy.licences.wire.RegistrationRequest;
import io.understudy.licences.wire.RenewalRequest;
import io.understudy.licences.wire.UsageReport;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * One product at its licence server. A request that gets no answer is sent again as it was, also
 * after the product was killed, so that a failover neither loses nor doubles it. For one thread.
 *
 * <p>Each method throws {@link ProductRefusal} where the server says no, and {@link IOException}
 * where it says nothing: then the product goes on working, and calls again later.
 */
public final class LicenceClient {

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);
    private static final int RANDOM_BYTES = 24;
    private static final int ATTEMPTS = 25;
    private static final int FIRST_PAUSE_MILLIS = 100;
    private static final int LONGEST_PAUSE_MILLIS = 800;
    private static final Duration MIN_RETRY_TIME = Duration.ofSeconds(40);
    private static final ObjectMapper JSON =
            JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    private final HttpClient http;
    private final ProductState state;
    private final String host;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    /**
     * @param http from {@link AuthorityTrust#client}
     * @param state a file of this installation's own; leave it out of images of machines
     * @param host by which people know the installation
     */
    public LicenceClient(HttpClient http, Path state, String host, Clock clock) throws IOException {
        this.http = http;
        this.state = new ProductState(state);
        this.host = host;
        this.clock = clock;
    }

    /** Registers; a product that has done so before may call this at each of its starts. */
    public RegistrationAnswer register(String url, String token, String product, String version)
            throws IOException, InterruptedException, ProductRefusal {
        if (state.get("identity").isEmpty()) {
            state.put(
                    Map.of(
                            "identity",
                            UUID.randomUUID().toString(),
                            "secret",
                            randomHex(),
                            "number",
                            "0"));
        }
        String given = url.replaceAll("/+$", "");
        // The same address as ever does not undo a change of name that the product has followed.
        if (!given.equals(state.get("given"))) {
            state.put(Map.of("given", given, "url", given));
        }
        return follow(
                call(
                        "PUT",
                        "",
                        new RegistrationRequest(token, product, null, host, version, now())));
    }

    /** Says how many licences are in use; an earlier report that has no answer yet goes first. */
    public RegistrationAnswer report(int used)
            throws IOException, InterruptedException, ProductRefusal {
        if (used < 0 || used > 1_000_000) {
            // It would be kept, refused, and stand in the way of all later ones.
            throw new IllegalArgumentException("a product uses 0 to 1000000 licences, not " + used);
        }
        requireRegistered();
        if (!state.get("mark").isEmpty()) {
            sendReport();
        }
        long number = Long.parseLong(state.get("number")) + 1;
        state.put(
                Map.of(
                        "number",
                        Long.toString(number),
                        "mark",
                        randomHex(),
                        "used",
                        Integer.toString(used)));
        return follow(sendReport());
    }

    private RegistrationAnswer sendReport()
            throws IOException, InterruptedException, ProductRefusal {
        RegistrationAnswer answer =
                call(
                        "PUT",
                        "/reports/" + state.get("number"),
                        new UsageReport(
                                state.get("mark"),
                                Integer.valueOf(state.get("used")),
                                host,
                                now()));
        state.put(Map.of("mark", ""));
        return answer;
    }

    /** Says that the product is still there. */
    public RegistrationAnswer renew() throws IOException, InterruptedException, ProductRefusal {
        requireRegistered();
        return follow(call("POST", "/renewal", new RenewalRequest(now())));
    }

    /** Gives the licences back, and forgets the identity. An outdated copy is refused. */
    public RegistrationAnswer leave() throws IOException, InterruptedException, ProductRefusal {
        requireRegistered();
        LeaveRequest request =
                new LeaveRequest(Long.valueOf(state.get("number")), state.get("mark"), host);
        RegistrationAnswer answer = call("DELETE", "", request);
        state.clear();
        return answer;
    }

    private void requireRegistered() {
        if (state.get("url").isEmpty()) {
            throw new IllegalStateException("the product has not registered");
        }
    }

    /**
     * Takes a new address of the server once it has answered there; until then the old one stays.
     */
    private RegistrationAnswer follow(RegistrationAnswer answer) throws InterruptedException {
        if (!answer.url().equals(state.get("url"))) {
            try {
                once(answer.url(), "POST", "/renewal", new RenewalRequest(now()));
                state.put(Map.of("url", answer.url()));
            } catch (IOException | ProductRefusal notYet) {
                System.getLogger(LicenceClient.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "the licence server wants to be called at {0}, where it does not answer: {1}",
                                answer.url(),
                                notYet.toString());
            }
        }
        return answer;
    }

    private RegistrationAnswer call(String method, String path, Object body)
            throws IOException, InterruptedException, ProductRefusal {
        int pause = FIRST_PAUSE_MILLIS;
        long start = System.nanoTime();
        for (int attempt = 1; ; attempt++) {
            try {
                return once(state.get("url"), method, path, body);
            } catch (IOException e) {
                requireTrusted(e);
                if (attempt >= ATTEMPTS && System.nanoTime() - start > MIN_RETRY_TIME.toNanos()) {
                    throw new IOException(
                            "the licence server at " + state.get("url") + " does not answer: " + e,
                            e);
                }
            }
            // By chance, so that all products do not come back in the same moment.
            TimeUnit.MILLISECONDS.sleep(pause / 2 + random.nextInt(pause / 2));
            pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
        }
    }

    /** Waiting mends no certificate. */
    private void requireTrusted(IOException failure) throws IOException {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                throw new IOException(
                        "the certificate at "
                                + state.get("url")
                                + " is refused ("
                                + cause.getMessage()
                                + "): look at the address, the authority, and this host's clock",
                        failure);
            }
        }
    }

    private RegistrationAnswer once(String url, String method, String path, Object body)
            throws IOException, InterruptedException, ProductRefusal {
        HttpResponse<byte[]> answer =
                http.send(
                        HttpRequest.newBuilder(
                                        URI.create(
                                                url
                                                        + "/v1/registrations/"
                                                        + state.get("identity")
                                                        + path))
                                .timeout(ANSWER_LIMIT)
                                .header("Authorization", "Bearer " + state.get("secret"))
                                .header("Content-Type", "application/json")
                                .method(
                                        method,
                                        HttpRequest.BodyPublishers.ofByteArray(
                                                JSON.writeValueAsBytes(body)))
                                .build(),
                        HttpResponse.BodyHandlers.ofByteArray());
        if (answer.statusCode() >= 500) {
            throw new IOException("HTTP " + answer.statusCode());
        }
        if (answer.statusCode() != 200) {
            throw new ProductRefusal(JSON.readValue(answer.body(), ProductRefusal.Told.class));
        }
        return JSON.readValue(answer.body(), RegistrationAnswer.class);
    }

    private String randomHex() {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private String now() {
        return clock.instant().toString();
    }
}
