package io.understudy.core.record;

import static java.util.Map.entry;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Situation;
import io.understudy.core.time.Moment;
import io.understudy.text.Phrase;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads trees of {@link Tree} back. What an older version did not write yet is taken from a given
 * default, else empty, false or zero; what a newer one wrote besides is ignored.
 */
final class TreeReader {

    /** The reading of each type that {@link Tree} writes as one word or number. */
    private static final Map<Class<?>, Function<Object, Object>> PLAIN =
            Map.ofEntries(
                    entry(boolean.class, tree -> tree),
                    entry(Boolean.class, tree -> tree),
                    entry(String.class, tree -> tree),
                    entry(Object.class, tree -> tree),
                    entry(Phrase.class, tree -> Phrase.plain((String) tree)),
                    entry(long.class, TreeReader::number),
                    entry(Long.class, TreeReader::number),
                    entry(int.class, tree -> (int) number(tree)),
                    entry(Integer.class, tree -> (int) number(tree)),
                    entry(double.class, tree -> ((Number) tree).doubleValue()),
                    entry(Double.class, tree -> ((Number) tree).doubleValue()),
                    entry(Moment.class, tree -> new Moment(number(tree))),
                    entry(Epoch.class, tree -> new Epoch(number(tree))),
                    entry(NodeName.class, tree -> NodeName.of((String) tree)),
                    entry(InstanceName.class, tree -> InstanceName.of((String) tree)),
                    entry(Duration.class, tree -> Duration.parse((String) tree)));

    /** The stand-ins for components that an older version did not know. */
    private static final Map<Class<?>, Object> NOTHING =
            Map.ofEntries(
                    entry(boolean.class, false),
                    entry(long.class, 0L),
                    entry(int.class, 0),
                    entry(double.class, 0.0),
                    entry(Duration.class, Duration.ZERO),
                    entry(Epoch.class, Epoch.NONE),
                    entry(String.class, ""),
                    entry(Phrase.class, Phrase.plain("")));

    private TreeReader() {}

    /**
     * Returns the {@code type} that {@code tree} was made of.
     *
     * @param otherwise gives what the tree lacks, may be null
     * @throws IllegalArgumentException if the tree is not one of that type: what and where
     */
    static <T> T read(Object tree, Class<T> type, T otherwise) {
        return type.cast(value(tree, type, otherwise, type.getSimpleName()));
    }

    /** Returns the situation that {@code tree} was made of. */
    static Situation situation(Object tree) {
        Map<?, ?> map = map(tree, "before");
        Situation situation =
                Situation.begin(
                        (Moment) value(map.get("started"), Moment.class, null, "before.started"));
        Tree.forEachField(
                situation,
                (owner, field) -> {
                    String name = field.getName();
                    if (map.containsKey(name)) {
                        field.set(
                                owner,
                                value(
                                        map.get(name),
                                        field.getGenericType(),
                                        null,
                                        "before." + name));
                    }
                });
        return situation;
    }

    private static Object value(Object tree, Type type, Object otherwise, String where) {
        try {
            if (type instanceof ParameterizedType generic) {
                return generic(tree, generic, where);
            }
            return single(tree, (Class<?>) type, otherwise, where);
        } catch (ClassCastException | DateTimeParseException e) {
            throw new IllegalArgumentException(where + " is not a " + type.getTypeName(), e);
        }
    }

    private static Object generic(Object tree, ParameterizedType type, String where) {
        Type first = type.getActualTypeArguments()[0];
        if (type.getRawType() == Optional.class) {
            return Optional.ofNullable(tree).map(t -> value(t, first, null, where));
        }
        if (type.getRawType() == List.class) {
            return elements(tree, first, where);
        }
        if (type.getRawType() == Set.class) {
            return new LinkedHashSet<>(elements(tree, first, where));
        }
        if (type.getRawType() == Map.class) {
            Type second = type.getActualTypeArguments()[1];
            Map<Object, Object> result = new LinkedHashMap<>();
            map(tree == null ? Map.of() : tree, where)
                    .forEach(
                            (k, v) ->
                                    result.put(
                                            value(k, first, null, where),
                                            value(v, second, null, where + "." + k)));
            return result;
        }
        throw new IllegalArgumentException(where + ": no form is known for " + type);
    }

    private static List<Object> elements(Object tree, Type type, String where) {
        List<Object> result = new ArrayList<>();
        for (Object element : tree == null ? List.of() : (List<?>) tree) {
            result.add(value(element, type, null, where + "[]"));
        }
        return result;
    }

    private static Object single(Object tree, Class<?> type, Object otherwise, String where) {
        if (type == OptionalLong.class) {
            return tree == null ? OptionalLong.empty() : OptionalLong.of(number(tree));
        }
        if (type == OptionalInt.class) {
            return tree == null ? OptionalInt.empty() : OptionalInt.of((int) number(tree));
        }
        if (tree == null) {
            return otherwise != null ? otherwise : nothing(type, where);
        }
        if (PLAIN.containsKey(type)) {
            return PLAIN.get(type).apply(tree);
        }
        if (type.isEnum()) {
            Object[] all = type.getEnumConstants();
            return named((String) tree, type, all, e -> ((Enum<?>) e).name(), where);
        }
        if (type.isSealed()) {
            Map<?, ?> map = map(tree, where);
            Class<?>[] all = type.getPermittedSubclasses();
            Class<?> one = named(map.get(Tree.TYPE), type, all, Class::getSimpleName, where);
            return record(map, one, null, where);
        }
        if (type.isRecord()) {
            return record(map(tree, where), type, otherwise, where);
        }
        throw new IllegalArgumentException(where + ": no form is known for " + type);
    }

    private static Object nothing(Class<?> type, String where) {
        Object nothing = type.isEnum() ? type.getEnumConstants()[0] : NOTHING.get(type);
        if (nothing == null) {
            throw new IllegalArgumentException(where + " is missing");
        }
        return nothing;
    }

    /** Returns the one of {@code all} that is called {@code name}. */
    private static <T> T named(
            Object name, Class<?> type, T[] all, Function<T, String> called, String where) {
        for (T one : all) {
            if (called.apply(one).equals(name)) {
                return one;
            }
        }
        throw new IllegalArgumentException(
                where + ": this version knows no " + type.getSimpleName() + " " + name);
    }

    private static Object record(Map<?, ?> tree, Class<?> type, Object otherwise, String where) {
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = new Object[components.length];
        Class<?>[] types = new Class<?>[components.length];
        for (int i = 0; i < components.length; i++) {
            String name = components[i].getName();
            Object given = otherwise == null ? null : Tree.value((Record) otherwise, components[i]);
            types[i] = components[i].getType();
            Type part = components[i].getGenericType();
            values[i] =
                    tree.containsKey(name) || given == null
                            ? value(tree.get(name), part, given, where + "." + name)
                            : given;
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(where + ": " + e.getCause().getMessage(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(type + " cannot be made", e);
        }
    }

    private static Map<?, ?> map(Object tree, String where) {
        if (tree instanceof Map<?, ?> map) {
            return map;
        }
        throw new IllegalArgumentException(where + " is not an object");
    }

    private static long number(Object tree) {
        return ((Number) tree).longValue();
    }
}
