package io.understudy.cli.show;

import io.understudy.cli.text.CommandTexts;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.EventView;
import io.understudy.core.view.ExplanationView;
import io.understudy.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The enum names and message keys of the REST answers in the user's language: the words of the
 * core, which all faces share, then the command's own. A name not known stays readable.
 */
public final class AnswerWords {

    private final CommandTexts messages;
    private final io.understudy.text.Messages shared;

    /**
     * @param messages the command's texts; the shared ones come in the same language
     */
    public AnswerWords(CommandTexts messages) {
        this.messages = messages;
        this.shared = io.understudy.text.Messages.in(messages.locale());
    }

    /** Returns the word for {@code name} of the family {@code kind}; a dash for null. */
    public String of(String kind, String name) {
        if (name == null || name.isEmpty()) {
            return "-";
        }
        String key = kind + "." + name;
        return shared.has(key)
                ? shared.text(key)
                : messages.find(key)
                        .orElseGet(() -> name.toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    /**
     * Returns the sentence for an obstacle's name; what is no such name is a sentence already.
     *
     * @param node the one that it keeps from taking over
     */
    String obstacle(String name, String node) {
        for (String kind : List.of("because.", "obstacle.", "refusal.")) {
            if (shared.has(kind + name)) {
                return shared.text(kind + name, Map.of("node", node));
            }
        }
        return name;
    }

    /** Returns a text of all faces with its values. */
    String shared(String key, Map<String, String> values) {
        return shared.text(key, values);
    }

    /** Returns an event's sentence. */
    String event(EventView event) {
        if (!shared.has("event." + event.code())) {
            return event.message();
        }
        Optional<InstanceName> instance =
                Optional.ofNullable(event.instance())
                        .filter(InstanceName::isValid)
                        .map(InstanceName::of);
        Map<String, Object> details = new HashMap<>();
        if (event.node() != null) {
            details.put("node", event.node());
        }
        if (event.details() != null) {
            event.details().forEach((name, value) -> details.put(name, LocalTimes.show(value)));
        }
        return shared.event(
                event.code(), instance, Phrase.merged(Phrase.english(details), event.messages()));
    }

    /** Returns a sentence of the nodes; the English one where its key is of another version. */
    public String sentence(ExplanationView.Sentence sentence) {
        if (sentence.key() == null || !shared.has(sentence.key())) {
            return sentence.text();
        }
        Map<String, String> values = new HashMap<>(sentence.values());
        values.replaceAll((name, value) -> LocalTimes.show(value));
        return shared.text(sentence.key(), Phrase.merged(values, sentence.messages()));
    }

    /** Returns a text of the command. */
    public String text(String key, Object... arguments) {
        return messages.text(key, arguments);
    }

    /** Returns a coded message in the user's language; null for null. */
    public String heard(Phrase message) {
        return message == null ? null : shared.text(message);
    }
}
