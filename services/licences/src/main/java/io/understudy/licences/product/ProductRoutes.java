package io.understudy.licences.product;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.understudy.json.Json;
import io.understudy.licences.centre.SiteBook;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.name.ProductName;
import io.understudy.licences.pair.PairLicences;
import io.understudy.licences.pair.QuantityFall;
import io.understudy.licences.store.LicenceLines;
import io.understudy.licences.wire.LeaveRequest;
import io.understudy.licences.wire.ProductProblem;
import io.understudy.licences.wire.ProductRefusal;
import io.understudy.licences.wire.RegistrationAnswer;
import io.understudy.licences.wire.RegistrationRequest;
import io.understudy.licences.wire.RenewalRequest;
import io.understudy.licences.wire.UsageReport;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.Connections;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns requests at the products' port into calls, and what comes of them into answers. */
public final class ProductRoutes implements HttpHandler {

    private static final System.Logger LOG = System.getLogger(ProductRoutes.class.getName());
    private static final int LARGEST = 16 << 10;
    private static final Pattern REGISTRATION =
            Pattern.compile(
                    "/v1/registrations/([A-Za-z0-9._-]{8,64})(/renewal|/reports/([1-9]\\d{0,17}))?");
    private static final Pattern ACTIVATION =
            Pattern.compile("/v1/activations/([^/\\p{Cntrl}]+)/(\\P{Cntrl}+)");
    private static final Pattern SECRET = Pattern.compile("(?i:Bearer) ([\\w.~+/=-]{32,200})");
    private static final Pattern HOST =
            Pattern.compile("(?:\\[([0-9a-fA-F:.]{2,45})]|([\\w.-]{1,253}))(?::\\d{1,5})?");
    private static final ObjectMapper JSON =
            Json.builder()
                    .disable(
                            DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                            DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .build();

    private final LicenceLines lines;
    private final Connections connections;
    private final RegistrationDesk desk;
    private final SiteBook sites;
    private final PairLicences pairs;

    public ProductRoutes(
            LicenceLines lines,
            Connections connections,
            RegistrationDesk desk,
            SiteBook sites,
            PairLicences pairs) {
        this.lines = lines;
        this.connections = connections;
        this.desk = desk;
        this.sites = sites;
        this.pairs = pairs;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            try {
                answer(exchange);
            } catch (ProductRefusal e) {
                refuse(exchange, e);
            } catch (SQLException e) {
                // During a failover each request meets this; the rounds say it once.
                LOG.log(System.Logger.Level.DEBUG, "a product is asked to wait", e);
                exchange.getResponseHeaders().set("Retry-After", "1");
                refuse(
                        exchange,
                        ProductProblem.NOT_NOW.because(
                                "The database takes no changes now (" + e.getSQLState() + ")."));
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "a request of a product failed", e);
                exchange.sendResponseHeaders(500, -1);
            }
        }
    }

    private void answer(HttpExchange exchange) throws IOException, SQLException, ProductRefusal {
        String method = exchange.getRequestMethod();
        String path = exchange.getRequestURI().getPath();
        Matcher registration = REGISTRATION.matcher(path);
        Matcher activation = ACTIVATION.matcher(path);
        if (registration.matches()) {
            send(
                    exchange,
                    200,
                    "application/json",
                    JSON.writeValueAsBytes(registration(exchange, registration)));
        } else if (method.equals("GET") && activation.matches()) {
            PairLicences.Activation valid =
                    lines.change(c -> pairs.valid(c, activation.group(1), activation.group(2)))
                            .orElseThrow(
                                    () ->
                                            ProductProblem.NOT_ACTIVATED.because(
                                                    "The node has no valid licence for this product."));
            Optional<QuantityFall> fall =
                    lines.change(c -> pairs.nextFall(c, activation.group(1), activation.group(2)));
            send(
                    exchange,
                    200,
                    "application/json",
                    JSON.writeValueAsBytes(
                            Map.of(
                                    "role",
                                    valid.role(),
                                    "ends",
                                    valid.ends(),
                                    "quantity",
                                    valid.quantity(),
                                    "quantityEnds",
                                    fall.map(next -> next.lastDay().toString()).orElse(""),
                                    "nextQuantity",
                                    fall.map(QuantityFall::after).orElse(valid.quantity()))));
        } else if (method.equals("POST") && path.equals(SiteBook.PATH)) {
            send(
                    exchange,
                    200,
                    "text/plain",
                    synchronise(exchange).getBytes(StandardCharsets.US_ASCII));
        } else if (method.equals("GET") && path.equals("/openapi")) {
            try (InputStream description =
                    ProductRoutes.class.getResourceAsStream("openapi.yaml")) {
                send(exchange, 200, "application/yaml", description.readAllBytes());
            }
        } else {
            throw noSuchPath();
        }
    }

    private RegistrationAnswer registration(HttpExchange exchange, Matcher path)
            throws IOException, SQLException, ProductRefusal {
        ProductCall call = new ProductCall(path.group(1), secret(exchange), called(exchange));
        String below =
                path.group(3) != null ? "/reports" : Objects.requireNonNullElse(path.group(2), "");
        switch (exchange.getRequestMethod() + below) {
            case "PUT" -> {
                RegistrationRequest request = body(exchange, RegistrationRequest.class);
                return lines.change(c -> desk.register(c, call, request));
            }
            case "PUT/reports" -> {
                UsageReport report = body(exchange, UsageReport.class);
                return lines.change(
                        c -> desk.report(c, call, Long.parseLong(path.group(3)), report));
            }
            case "POST/renewal" -> {
                RenewalRequest request = body(exchange, RenewalRequest.class);
                return lines.change(c -> desk.renew(c, call, request));
            }
            case "DELETE" -> {
                byte[] sent = bytes(exchange, LARGEST);
                LeaveRequest request =
                        sent.length == 0
                                ? new LeaveRequest(null, null, null)
                                : parse(sent, LeaveRequest.class);
                return lines.change(c -> desk.leave(c, call, request));
            }
            default -> throw noSuchPath();
        }
    }

    /** A site proves itself before its request is read: that may be large. */
    private String synchronise(HttpExchange exchange)
            throws IOException, SQLException, ProductRefusal {
        String secret = secret(exchange);
        if (!lines.change(c -> sites.knows(c, secret))) {
            throw ProductProblem.SITE_UNKNOWN.because(
                    "The centre has no site with this invitation.");
        }
        String called = called(exchange);
        try {
            SignedFile request =
                    SignedFile.read(bytes(exchange, SignedFile.LARGEST), SignedKind.REQUEST);
            return connections.change(c -> sites.answer(c, request, called)).answer().text();
        } catch (ServiceException e) {
            throw ProductProblem.SITE_UNKNOWN.because(
                    "The centre refuses the request (" + e.getMessage() + ").");
        }
    }

    private static ProductRefusal noSuchPath() {
        return ProductProblem.NO_SUCH_PATH.because(
                "Nothing is there; an identity has 8 to 64 letters, digits, dots and dashes.");
    }

    private static String secret(HttpExchange exchange) throws ProductRefusal {
        Matcher given = SECRET.matcher(header(exchange, "Authorization"));
        if (!given.matches()) {
            throw ProductProblem.MALFORMED.because(
                    "The header 'Authorization' needs 'Bearer' and a secret of 32 to 200 signs.");
        }
        return given.group(1);
    }

    private static String called(HttpExchange exchange) {
        Matcher host = HOST.matcher(header(exchange, "Host"));
        return host.matches()
                ? ProductName.read(Objects.requireNonNullElse(host.group(1), host.group(2)))
                        .map(ProductName::text)
                        .orElse("")
                : "";
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }

    private static <T> T body(HttpExchange exchange, Class<T> type)
            throws IOException, ProductRefusal {
        return parse(bytes(exchange, LARGEST), type);
    }

    private static <T> T parse(byte[] body, Class<T> type) throws IOException, ProductRefusal {
        try {
            return Optional.ofNullable(JSON.readValue(body, type))
                    .orElseThrow(
                            () -> ProductProblem.MALFORMED.because("The body is no JSON object."));
        } catch (JsonProcessingException e) {
            // Its own message may quote the token.
            throw ProductProblem.MALFORMED.because(
                    "The body is no JSON object with the expected kinds of values.");
        }
    }

    private static byte[] bytes(HttpExchange exchange, int largest)
            throws IOException, ProductRefusal {
        byte[] body = exchange.getRequestBody().readNBytes(largest + 1);
        if (body.length > largest) {
            throw ProductProblem.MALFORMED.because(
                    "The body is larger than " + largest + " bytes.");
        }
        return body;
    }

    private static void refuse(HttpExchange exchange, ProductRefusal refusal) throws IOException {
        send(
                exchange,
                refusal.told().status(),
                "application/problem+json",
                JSON.writeValueAsBytes(refusal.told()));
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] body)
            throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }
}
