package io.understudy.core.copy;

import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;

/**
 * Why a set is not restored here.
 *
 * @param code which rule says so
 * @param values the names in the code's texts, and what stands for them
 */
public record CopyRefusal(Code code, Map<String, String> values) {

    /** The rules, in the order in which they are asked. The names are stable. */
    public enum Code {
        /** This node serves the instance: its live database is in use. */
        SERVES_HERE,
        /** The set is still being made or sent. */
        NOT_SEALED,
        /** What is there is not what was sealed. */
        DAMAGED,
        /** It comes from another cluster. */
        OTHER_CLUSTER,
        /** It is of another instance. */
        OTHER_INSTANCE,
        /** It is of another database. */
        OTHER_DATABASE,
        /** It was made from another engine. */
        OTHER_ENGINE,
        /** It was made from another major version of the engine. */
        ENGINE_VERSION,
        /** It was made by a version of Understudy that is too far from this one. */
        PRODUCT_VERSION,
        /** Nothing is restored here by itself, and no operator asked. */
        SWITCHED_OFF,
        /** The live database was made from data as new or newer, and no operator named the set. */
        NOT_NEWER,
        /** The live database holds changes of its own, and no operator said to replace them. */
        OWN_CHANGES
    }

    private static final String KIND = "copy.";

    /** The values that a refusal's texts may name, in the order of their places. */
    private static final List<String> NAMES =
            List.of("set", "node", "database", "instance", "ours", "theirs", "engine");

    public CopyRefusal {
        values = Map.copyOf(values);
    }

    /** Returns what is the matter, one sentence. */
    public Phrase message() {
        return phrase(KIND + code);
    }

    /** Returns what to do about it, one sentence. */
    public Phrase next() {
        return phrase(KIND + code + ".next");
    }

    private Phrase phrase(String key) {
        return Phrase.of(key, NAMES.stream().map(name -> values.getOrDefault(name, "")).toArray());
    }
}
