package io.understudy.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;

/** The shared JSON mappers. They are thread safe; do not reconfigure them. */
public final class Json {
    /** Refuses unknown fields: for input that this release defines. */
    public static final ObjectMapper STRICT = builder().build();

    /** Ignores unknown fields: for what a newer release or another program may have written. */
    public static final ObjectMapper LENIENT = lenientBuilder().build();

    private Json() {}

    /** Starts from {@link #STRICT}, for a format that needs further settings. */
    public static JsonMapper.Builder builder() {
        return JsonMapper.builder().addModule(new SentenceModule());
    }

    /** Starts from {@link #LENIENT}, for a format that needs further settings. */
    public static JsonMapper.Builder lenientBuilder() {
        return builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }
}
