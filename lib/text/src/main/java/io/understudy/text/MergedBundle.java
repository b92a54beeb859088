package io.understudy.text;

import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;

/** Combines several properties bundles, so that each feature can have its own files. Immutable. */
public final class MergedBundle extends ResourceBundle {

    private static final Control NO_FALLBACK =
            Control.getNoFallbackControl(Control.FORMAT_PROPERTIES);

    private final Map<String, String> texts;
    private final Locale locale;

    private MergedBundle(Map<String, String> texts, Locale locale) {
        this.texts = texts;
        this.locale = locale;
    }

    /**
     * Loads the bundles in that language, or in English where there is no translation. The default
     * locale of the process is never used.
     *
     * @throws IllegalStateException if two of the bundles define the same key
     */
    public static ResourceBundle load(List<String> names, Locale locale) {
        Map<String, String> texts = new HashMap<>();
        for (String name : names) {
            ResourceBundle bundle = ResourceBundle.getBundle(name, locale, NO_FALLBACK);
            for (String key : bundle.keySet()) {
                if (texts.put(key, bundle.getString(key)) != null) {
                    throw new IllegalStateException(name + " defines " + key + " a second time");
                }
            }
        }
        return new MergedBundle(texts, locale);
    }

    @Override
    public Locale getLocale() {
        return locale;
    }

    @Override
    protected Object handleGetObject(String key) {
        return texts.get(key);
    }

    @Override
    protected Set<String> handleKeySet() {
        return Collections.unmodifiableSet(texts.keySet());
    }

    @Override
    public Enumeration<String> getKeys() {
        return Collections.enumeration(texts.keySet());
    }
}
