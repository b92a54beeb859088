package io.understudy.part.control;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.sun.net.httpserver.HttpExchange;
import io.understudy.json.Json;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A request to a daemon's control port.
 *
 * @param name what stands behind the route: a user, a number; empty for none
 */
public record ControlRequest(String name, Map<String, String> query, byte[] body) {

    private static final int LARGEST = 16 << 20;

    static ControlRequest of(HttpExchange exchange, String name)
            throws IOException, ServiceException {
        byte[] body = exchange.getRequestBody().readNBytes(LARGEST + 1);
        if (body.length > LARGEST) {
            throw new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, "part-file-large");
        }
        Map<String, String> query = new HashMap<>();
        String raw = exchange.getRequestURI().getRawQuery();
        for (String pair : raw == null ? new String[0] : raw.split("&")) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                query.put(pair.substring(0, equals), decoded(pair.substring(equals + 1)));
            }
        }
        return new ControlRequest(decoded(name), query, body);
    }

    private static String decoded(String text) throws ServiceException {
        String decoded = URLDecoder.decode(text, StandardCharsets.UTF_8);
        if (decoded.indexOf('\0') >= 0) {
            throw new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, "part-zero-sign");
        }
        return decoded;
    }

    /** Returns a parameter; empty if it is not there. */
    public String text(String key) {
        return query.getOrDefault(key, "");
    }

    /** Returns whether a parameter says yes. */
    public boolean flag(String key) {
        return text(key).equals("true");
    }

    /** Returns the name as a number. */
    public long number() throws ServiceException {
        if (!name.matches("\\d{1,18}")) {
            throw new ServiceException(ServiceException.Kind.NOT_FOUND, "part-no-number", name);
        }
        return Long.parseLong(name);
    }

    /** Returns the body, read as JSON. */
    public <T> T as(Class<T> type) throws ServiceException {
        try {
            return Optional.ofNullable(Json.STRICT.readValue(body, type))
                    .orElseThrow(
                            () ->
                                    new ServiceException(
                                            ServiceException.Kind.MALFORMED_REQUEST,
                                            "part-body-wrong"));
        } catch (JsonProcessingException e) {
            // Its own message may quote a secret.
            throw new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, "part-body-wrong");
        } catch (IOException e) {
            throw new IllegalStateException("memory can be read", e);
        }
    }
}
