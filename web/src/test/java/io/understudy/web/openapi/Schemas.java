package io.understudy.web.openapi;

import static io.understudy.web.json.JsonBody.MAPPER;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.MemberScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaBuilder;
import com.github.victools.jsonschema.generator.SchemaGenerationContext;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.github.victools.jsonschema.generator.TypeScope;
import io.understudy.text.EnglishInJson;
import io.understudy.text.Phrase;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Derives JSON schemas from Java types. The application's mapper decides their properties. */
final class Schemas {

    private final Map<String, ResolvedType> named = new HashMap<>();
    private final Map<Class<?>, BeanDescription> beans = new HashMap<>();
    private final Set<String> clashes = new TreeSet<>();
    private final SchemaBuilder builder;

    Schemas() {
        SchemaGeneratorConfigBuilder config =
                new SchemaGeneratorConfigBuilder(
                                SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
                        .with(
                                Option.DEFINITIONS_FOR_ALL_OBJECTS,
                                Option.DEFINITION_FOR_MAIN_SCHEMA,
                                Option.INLINE_NULLABLE_SCHEMAS,
                                Option.ENUM_KEYWORD_FOR_SINGLE_VALUES,
                                Option.EXTRA_OPEN_API_FORMAT_VALUES,
                                Option.NONSTATIC_NONVOID_NONGETTER_METHODS,
                                Option.FIELDS_DERIVED_FROM_ARGUMENTFREE_METHODS)
                        .without(Option.SCHEMA_VERSION_INDICATOR);
        config.forTypesInGeneral()
                // Fields in their declared order, then methods by name.
                .withPropertySorter(
                        Comparator.comparing(
                                member ->
                                        member.getRawMember() instanceof Method
                                                ? member.getName()
                                                : ""))
                .withCustomDefinitionProvider(Schemas::inlineMap)
                .withTypeAttributeOverride(Schemas::addMessages)
                .withDefinitionNamingStrategy((key, context) -> register(key.getType()));
        config.forFields()
                .withTargetTypeOverridesResolver(
                        field ->
                                field.getAnnotation(EnglishInJson.class) == null
                                        ? null
                                        : List.of(field.getContext().resolve(String.class)))
                .withIgnoreCheck(field -> property(field).isEmpty())
                .withPropertyNameOverrideResolver(this::jsonName)
                .withNullableCheck(Schemas::isNullable)
                .withRequiredCheck(Schemas::isRequired);
        // Jackson also writes methods like isEmpty() that have no field.
        config.forMethods()
                .withIgnoreCheck(
                        method ->
                                property(method)
                                        .filter(one -> !one.hasConstructorParameter())
                                        .isEmpty())
                .withPropertyNameOverrideResolver(this::jsonName)
                .withNullableCheck(Schemas::isNullable)
                .withReadOnlyCheck(method -> true);
        builder = new SchemaGenerator(config.build()).buildMultipleSchemaDefinitions();
    }

    /** Returns the schema of a type. The node is complete only after {@link #definitions}. */
    ObjectNode of(Type type) {
        if (type == InputStream.class || type == byte[].class || type == StreamingOutput.class) {
            return MAPPER.createObjectNode().put("type", "string").put("format", "binary");
        }
        return builder.createSchemaReference(type);
    }

    /** Returns the named schemas that the types so far refer to. */
    ObjectNode definitions() {
        ObjectNode definitions = builder.collectDefinitions("components/schemas");
        if (!clashes.isEmpty()) {
            throw new IllegalStateException(
                    "These types share a schema name; rename the newer, or use @Schema(name): "
                            + clashes);
        }
        return definitions;
    }

    private static CustomDefinition inlineMap(ResolvedType type, SchemaGenerationContext context) {
        if (!type.isInstanceOf(Map.class)) {
            return null;
        }
        ResolvedType value = type.typeParametersFor(Map.class).get(1);
        ObjectNode schema = MAPPER.createObjectNode().put("type", "object");
        schema.set("additionalProperties", context.createDefinitionReference(value));
        return new CustomDefinition(schema, true);
    }

    private Optional<BeanPropertyDefinition> property(MemberScope<?, ?> member) {
        BeanDescription bean =
                beans.computeIfAbsent(
                        member.getDeclaringType().getErasedType(),
                        type ->
                                MAPPER.getSerializationConfig()
                                        .introspect(MAPPER.constructType(type)));
        return bean.findProperties().stream()
                .filter(BeanPropertyDefinition::couldSerialize)
                .filter(one -> one.getAccessor().getName().equals(member.getDeclaredName()))
                .findFirst();
    }

    private String jsonName(MemberScope<?, ?> member) {
        return property(member).map(BeanPropertyDefinition::getName).orElse(null);
    }

    private static boolean isNullable(MemberScope<?, ?> member) {
        return !member.isFakeContainerItemScope() && !isRequired(member);
    }

    /** The mapper refuses a primitive that is missing or null, unless it has a default. */
    private static boolean isRequired(MemberScope<?, ?> member) {
        JsonSetter setter = member.getAnnotation(JsonSetter.class);
        return member.getType().isPrimitive()
                && (setter == null || setter.nulls() != Nulls.AS_EMPTY);
    }

    private String register(ResolvedType type) {
        String name = name(type);
        ResolvedType other = named.putIfAbsent(name, type);
        if (other != null && !other.getErasedType().equals(type.getErasedType())) {
            clashes.add(other.getBriefDescription() + " and " + type.getBriefDescription());
        }
        return name;
    }

    /** {@code Page<User>} is named UserPage. */
    private static String name(ResolvedType type) {
        return type.getTypeParameters().stream().map(Schemas::name).collect(Collectors.joining())
                + name(type.getErasedType());
    }

    /**
     * A nested type that needs its context gets a prefix: {@code ClusterView.Member} is
     * ClusterMember.
     */
    private static String name(Class<?> type) {
        Schema annotation = type.getAnnotation(Schema.class);
        if (annotation != null && !annotation.name().isEmpty()) {
            return annotation.name();
        }
        Class<?> outer = type.getEnclosingClass();
        String own = type.getSimpleName();
        if (outer == null || outer.isAnnotationPresent(Path.class)) {
            return own;
        }
        String prefix = name(outer).replaceFirst("View$", "");
        boolean needsContext = outer.isRecord() || own.matches("[A-Z][a-z]+");
        return needsContext && !own.startsWith(prefix) ? prefix + own : own;
    }

    /** Each English sentence has its code and arguments beside it. */
    private static void addMessages(
            ObjectNode schema, TypeScope scope, SchemaGenerationContext context) {
        if (schema.get("properties") instanceof ObjectNode properties
                && scope.getType().getErasedType().isRecord()) {
            for (RecordComponent component :
                    scope.getType().getErasedType().getRecordComponents()) {
                if (component.isAnnotationPresent(EnglishInJson.class)) {
                    properties.set(
                            component.getName() + EnglishInJson.SUFFIX,
                            context.createDefinitionReference(
                                    context.getTypeContext().resolve(Phrase.class)));
                }
            }
        }
    }
}
