package io.understudy.alerts.config;

import io.understudy.alerts.config.SnmpCredentials.Version;
import io.understudy.core.config.address.WebhookUrl;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Lookalikes;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.Section;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts between alert settings and their parsed JSON tree. */
public final class AlertSettingsFile {

    private AlertSettingsFile() {}

    /**
     * Reads and validates settings.
     *
     * @return the settings, or every problem found
     */
    public static Checked<AlertSettings> read(Object tree) {
        List<Problem> problems = new ArrayList<>();
        Optional<AlertSettings> settings =
                Section.open(tree, "", problems)
                        .flatMap(all -> Keys.read(all, AlertKeys::settings, (s, r) -> {}));
        return problems.isEmpty()
                ? Checked.of(settings.orElseThrow())
                : Checked.failed(problems.stream().map(Lookalikes::explained).toList());
    }

    /** Returns the tree from which {@link #read} produces equal settings. */
    public static Map<String, Object> toTree(AlertSettings settings) {
        return Keys.write(settings, AlertKeys::settings);
    }

    /** Returns a problem for each required credential or choice that is missing. */
    public static List<Problem> lacking(AlertSettings settings) {
        List<Problem> problems = new ArrayList<>();
        for (int i = 0; i < settings.destinations().size(); i++) {
            String where = "destinations[" + i + "]";
            AlertDestination one = settings.destinations().get(i);
            one.snmp().ifPresent(s -> lacking(s, where, problems));
            if (WebhookUrl.isPlaceholder(one.address())) {
                problems.add(
                        new Problem(
                                where + ".url",
                                Phrase.of("url-placeholder-unknown"),
                                Phrase.of("write-whole-url")));
            } else if (one.channel() == AlertDestination.Channel.WEBHOOK
                    && one.format().resolve(one.address()) == WebhookFormat.PAGERDUTY
                    && one.token().isEmpty()) {
                problems.add(
                        new Problem(
                                where + ".token",
                                Phrase.of("missing"),
                                Phrase.of("add-integration-key")));
            } else if (one.channel() == AlertDestination.Channel.WEBHOOK
                    && one.format().isAmbiguous(one.address())) {
                problems.add(
                        new Problem(
                                where + ".format",
                                Phrase.of("missing"),
                                Phrase.of("choose-webhook-format")));
            }
            if (one.mail().filter(m -> !m.user().isEmpty() && m.password().isEmpty()).isPresent()) {
                problems.add(missing(where, "password"));
            }
        }
        settings.agent().ifPresent(a -> lacking(a.access(), "agent", problems));
        return problems;
    }

    private static void lacking(SnmpCredentials access, String where, List<Problem> problems) {
        if (access.version() == Version.V3 && access.user().isEmpty()) {
            problems.add(missing(where, "user"));
        } else if (!access.isWhole()) {
            boolean first = access.version() == Version.V2C || access.password().isEmpty();
            String key = access.version() == Version.V2C ? "community" : "password";
            problems.add(missing(where, first ? key : "privacy-password"));
        }
    }

    private static Problem missing(String where, String key) {
        return new Problem(where + "." + key, Phrase.of("missing"), Phrase.of("add", key));
    }
}
