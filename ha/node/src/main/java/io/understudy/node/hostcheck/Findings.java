package io.understudy.node.hostcheck;

import io.understudy.core.config.parse.Problem;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Collects what follows from the hosts' facts for a proposed configuration.
 *
 * @param problems prevent the change
 * @param notices do not
 */
public record Findings(List<Problem> problems, Set<Sentence> notices) {

    public Findings() {
        this(new ArrayList<>(), new LinkedHashSet<>());
    }

    /** Adds a problem of one host, whose text contains the next step. */
    public void refuse(String field, NodeName node, Phrase why) {
        problems.add(
                new Problem(field, Phrase.of("on-node", node, why), Phrase.of("mend-on", node)));
    }

    public void note(String code, Map<String, ?> values) {
        notices.add(notice(code, values));
    }

    /** Returns the text {@code notice.CODE}. */
    public static Sentence notice(String code, Map<String, ?> values) {
        String key = "notice." + code;
        return new Sentence(key, values, Messages.in(Locale.ENGLISH).text(key, values));
    }
}
