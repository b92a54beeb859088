package io.understudy.web.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.understudy.json.Json;
import io.understudy.text.Phrase;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.NoContentException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.MessageBodyReader;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;

/**
 * JSON bodies by Jackson with our own rules: unknown and repeated keys are errors. Of our own,
 * because which of the container's three JSON providers would answer is its affair.
 */
@Provider
@Consumes(MediaType.APPLICATION_JSON)
@Produces({MediaType.APPLICATION_JSON, "application/problem+json"})
public class JsonBody implements MessageBodyReader<Object>, MessageBodyWriter<Object> {

    /** The OpenAPI schemas are derived from this mapper too. */
    public static final ObjectMapper MAPPER =
            Json.builder()
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                    .build();

    @Override
    public boolean isReadable(
            Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
        return type.isRecord();
    }

    @Override
    public Object readFrom(
            Class<Object> type,
            Type generic,
            Annotation[] annotations,
            MediaType media,
            MultivaluedMap<String, String> headers,
            InputStream body)
            throws IOException {
        byte[] bytes = body.readAllBytes();
        if (bytes.length == 0) {
            throw new NoContentException("The body is empty.");
        }
        try {
            Object read = MAPPER.readValue(bytes, type);
            if (read == null) {
                throw new BodyException(
                        Phrase.of("heard.body-null"), Response.Status.BAD_REQUEST, null);
            }
            return read;
        } catch (JsonProcessingException broken) {
            throw new BodyException(words(broken), Response.Status.BAD_REQUEST, broken);
        }
    }

    @Override
    public boolean isWriteable(
            Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
        return type != String.class && type != byte[].class;
    }

    @Override
    public void writeTo(
            Object value,
            Class<?> type,
            Type generic,
            Annotation[] annotations,
            MediaType media,
            MultivaluedMap<String, Object> headers,
            OutputStream body)
            throws IOException {
        // Whole before the first byte goes out: an error while writing still becomes a problem.
        body.write(MAPPER.writeValueAsBytes(value));
    }

    private static Phrase words(JsonProcessingException broken) {
        if (broken instanceof UnrecognizedPropertyException unknown) {
            return Phrase.of(
                    "heard.body-key", unknown.getPropertyName(), unknown.getKnownPropertyIds());
        }
        if (broken instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()) {
            String key = mapping.getPath().get(0).getFieldName();
            return Phrase.of("heard.body-kind", key);
        }
        return Phrase.of("heard.body-unread");
    }
}
