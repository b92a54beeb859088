package io.understudy.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;

/** Writes each {@link EnglishInJson} as English and as a code, and reads it from either. */
final class SentenceModule extends SimpleModule {
    private static final long serialVersionUID = 1L;

    SentenceModule() {
        setSerializerModifier(
                new BeanSerializerModifier() {
                    @Override
                    public List<BeanPropertyWriter> changeProperties(
                            SerializationConfig config,
                            BeanDescription bean,
                            List<BeanPropertyWriter> properties) {
                        properties.replaceAll(
                                property ->
                                        property.getAnnotation(EnglishInJson.class) == null
                                                ? property
                                                : new Writer(property));
                        return properties;
                    }
                });
        setDeserializerModifier(
                new BeanDeserializerModifier() {
                    @Override
                    public JsonDeserializer<?> modifyDeserializer(
                            DeserializationConfig config,
                            BeanDescription bean,
                            JsonDeserializer<?> standard) {
                        List<String> fields =
                                Stream.ofNullable(bean.getBeanClass().getRecordComponents())
                                        .flatMap(Stream::of)
                                        .filter(
                                                component ->
                                                        component.isAnnotationPresent(
                                                                EnglishInJson.class))
                                        .map(RecordComponent::getName)
                                        .toList();
                        return fields.isEmpty() ? standard : new Reader(standard, fields);
                    }
                });
    }

    private static final class Writer extends BeanPropertyWriter {
        private static final long serialVersionUID = 1L;

        Writer(BeanPropertyWriter standard) {
            super(standard);
        }

        @Override
        public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider provider)
                throws Exception {
            if (get(bean) instanceof Phrase phrase) {
                out.writeStringField(getName(), phrase.toString());
                provider.defaultSerializeField(getName() + EnglishInJson.SUFFIX, phrase, out);
            } else {
                super.serializeAsField(bean, out, provider);
            }
        }
    }

    private static final class Reader extends DelegatingDeserializer {
        private static final long serialVersionUID = 1L;

        private final transient List<String> fields;

        Reader(JsonDeserializer<?> standard, List<String> fields) {
            super(standard);
            this.fields = fields;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
            return new Reader(standard, fields);
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context)
                throws IOException {
            JsonNode tree = context.readTree(in);
            for (String field : fields) {
                if (tree instanceof ObjectNode object && object.path(field).isTextual()) {
                    object.putPOJO(
                            field,
                            phrase(
                                    object.get(field).asText(),
                                    object.remove(field + EnglishInJson.SUFFIX),
                                    context));
                }
            }
            try (JsonParser merged = tree.traverse(in.getCodec())) {
                merged.nextToken();
                return super.deserialize(merged, context);
            }
        }

        /** Stored data may have no code, and a newer version may send one that is unknown here. */
        private static Phrase phrase(String english, JsonNode coded, DeserializationContext context)
                throws IOException {
            if (coded == null || coded.isNull()) {
                return Phrase.plain(english);
            }
            Phrase phrase = context.readTreeAsValue(coded, Phrase.class);
            return phrase.known() ? phrase : Phrase.plain(english);
        }
    }
}
