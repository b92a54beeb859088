package io.understudy.devices.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.json.Json;
import io.understudy.part.store.SealedSecrets;
import java.util.Optional;

/** Settings with secrets among them, as they may stand in the database: sealed as a whole. */
public final class SealedSettings {

    private final SealedSecrets secrets;

    public SealedSettings(SealedSecrets secrets) {
        this.secrets = secrets;
    }

    /** Returns a record as it may be stored. */
    public String seal(Object settings) {
        return secrets.seal(write(settings));
    }

    /** Returns what was sealed; empty if it was by another key. */
    public <T> Optional<T> open(String text, Class<T> type) {
        return secrets.open(text).map(json -> read(json, type));
    }

    /** Returns a secret of another service, sealed or in the open; empty if by another key. */
    public Optional<String> secret(String stored) {
        return SealedSecrets.isSealed(stored) ? secrets.open(stored) : Optional.of(stored);
    }

    /** Returns a record without secrets, as JSON; null for null. */
    public static String write(Object settings) {
        try {
            return settings == null ? null : Json.LENIENT.writeValueAsString(settings);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("records are always JSON", e);
        }
    }

    /** Returns what {@link #write} wrote; null for null. */
    public static <T> T read(String json, Class<T> type) {
        try {
            return json == null ? null : Json.LENIENT.readValue(json, type);
        } catch (JsonProcessingException e) {
            // Its own message may quote a secret.
            throw new IllegalStateException("a row holds no " + type.getSimpleName());
        }
    }
}
