package io.understudy.text;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Texts for people, in English, Simplified and Traditional Chinese, Korean and Japanese. Keys are a
 * kind and a stable code: {@code state.NORMAL}, {@code pair-state.}, {@code reason.}, {@code
 * advice.}, {@code event.}, {@code action.}, {@code button.}, {@code refusal.}, {@code obstacle.},
 * {@code condition.}, {@code role.}, {@code contact.}. Placeholders are names in braces.
 */
public final class Messages {

    private static final String BUNDLE = "io.understudy.text.messages";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)\\}");

    private static final Pattern UNSAID = Pattern.compile("\\s*[:：]\\s*$");

    /** The suffixes of the files that make up a bundle. */
    private static final List<String> FEATURES =
            List.of(
                    "",
                    "-services",
                    "-backup",
                    "-devices",
                    "-files",
                    "-containers",
                    "-applications",
                    "-databases",
                    "-presence",
                    "-totp",
                    "-radius",
                    "-quotas",
                    "-policy",
                    "-hosts",
                    "-publish",
                    "-procedures",
                    "-moves",
                    "-alarms",
                    "-traffic",
                    "-capacity",
                    "-clusters",
                    "-configuration",
                    "-audit");

    private static final ResourceBundle.Control NO_FALLBACK =
            ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);
    private static final Map<String, ResourceBundle> MERGED = new ConcurrentHashMap<>();

    private final ResourceBundle bundle;

    private Messages(ResourceBundle bundle) {
        this.bundle = bundle;
    }

    /**
     * Returns the texts of {@code locale}; the English ones where there is no translation, whatever
     * the default locale of the process.
     */
    public static Messages in(Locale locale) {
        return new Messages(bundle(BUNDLE, locale));
    }

    /** Returns a bundle in that language, or in English; never in that of the process. */
    static ResourceBundle bundle(String name, Locale locale) {
        // Clients choose the locale, so the cache is keyed by the translation that it resolves to.
        Locale translation = ResourceBundle.getBundle(name, locale, NO_FALLBACK).getLocale();
        return MERGED.computeIfAbsent(
                name + "_" + translation,
                key ->
                        MergedBundle.load(
                                FEATURES.stream().map(name::concat).toList(), translation));
    }

    /** Returns whether there is a text with that key. */
    public boolean has(String key) {
        return bundle.containsKey(key);
    }

    /** Returns every key. */
    public Set<String> keys() {
        return new TreeSet<>(bundle.keySet());
    }

    /** Returns the text of {@code key}, or the key itself if there is none: never nothing. */
    public String text(String key) {
        return bundle.containsKey(key) ? bundle.getString(key) : key;
    }

    /**
     * Returns the text of {@code key} with the values in place of their names. A value that is a
     * constant's name of the kind that the placeholder is called after is translated: the value
     * PEER_DOWN of {@code {reason}}, HEARD of {@code {contact}}. A {@link Phrase} is translated
     * too. A name without a value shows as "-". Line ends in values become spaces.
     */
    public String text(String key, Map<String, ?> values) {
        Matcher matcher = PLACEHOLDER.matcher(text(key));
        StringBuilder result = new StringBuilder();
        while (matcher.find()) {
            String name = matcher.group(1);
            Object given = values.containsKey(name) ? values.get(name) : "-";
            String value =
                    SingleLine.of(
                            given instanceof Phrase coded ? text(coded) : String.valueOf(given));
            String translated = textOr(name + "." + value, value);
            matcher.appendReplacement(result, Matcher.quoteReplacement(translated));
        }
        return matcher.appendTail(result).toString();
    }

    /**
     * Returns the sentence of an event.
     *
     * @param code the event's code
     * @param instance the instance it is about, if any; fills {@code {instance}}
     * @param details its named values; with {@code changer} a second sentence says that a change of
     *     configuration went before
     */
    public String event(String code, Optional<?> instance, Map<String, ?> details) {
        Map<String, Object> values = new HashMap<>(details);
        instance.ifPresent(i -> values.putIfAbsent("instance", i.toString()));
        values.computeIfPresent(
                "operation",
                (name, value) ->
                        textOr("action." + value, textOr("copy-kind." + value, value.toString())));
        // Events store these two in English.
        values.computeIfPresent("by", (name, by) -> caller(by.toString()));
        values.computeIfPresent("operation", (name, value) -> operation(value.toString()));
        // A sentence that ends with what was left empty ends before it.
        String said = UNSAID.matcher(text("event." + code, values)).replaceFirst("");
        // Events of earlier releases name no version.
        String change = details.containsKey("version") ? "after-change-of" : "after-change";
        return details.containsKey("changer") ? said + " " + text(change, values) : said;
    }

    /** Translates an operation such as {@code start web}. */
    private String operation(String english) {
        String verb = english.split(" ", 2)[0];
        return textOr("verb." + verb, verb) + english.substring(verb.length());
    }

    private String caller(String english) {
        String[] parts = english.split(" from ", 2);
        return parts.length == 1
                ? english
                : text("caller", Map.of("name", parts[0], "address", parts[1]));
    }

    private String textOr(String key, String fallback) {
        return bundle.containsKey(key) ? bundle.getString(key) : fallback;
    }

    /** Returns a coded message in this language. */
    public String text(Phrase message) {
        return message.in(bundle.getLocale());
    }
}
