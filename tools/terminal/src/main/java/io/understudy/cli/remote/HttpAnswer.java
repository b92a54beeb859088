package io.understudy.cli.remote;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/** The status and body of a response, and the method of its request. */
record HttpAnswer(String method, int status, String body) {

    static HttpAnswer of(HttpResponse<String> response) {
        return new HttpAnswer(response.request().method(), response.statusCode(), response.body());
    }

    /**
     * Sends a plain HTTP GET without {@code HttpClient}, which loads TLS and the trust store even
     * when it needs neither. Changes must not be sent this way, because the connection may repeat
     * them.
     *
     * @throws IOException of the same types as {@code HttpClient} throws
     */
    static HttpAnswer get(
            URI uri, Map<String, String> headers, Duration connectLimit, Duration answerLimit)
            throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout((int) connectLimit.toMillis());
        connection.setReadTimeout((int) Math.min(answerLimit.toMillis(), Integer.MAX_VALUE));
        headers.forEach(connection::setRequestProperty);
        try {
            connection.connect();
        } catch (IOException e) {
            throw (IOException) new ConnectException(e.getMessage()).initCause(e);
        }
        try {
            return read(connection);
        } catch (SocketTimeoutException e) {
            throw (IOException) new HttpTimeoutException(e.getMessage()).initCause(e);
        } catch (SocketException e) {
            throw new EOFException(e.getMessage());
        }
    }

    private static HttpAnswer read(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream in =
                status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] body = in == null ? new byte[0] : in.readAllBytes();
            if (body.length < connection.getContentLengthLong()) {
                throw new EOFException();
            }
            return new HttpAnswer("GET", status, new String(body, StandardCharsets.UTF_8));
        }
    }
}
