package io.understudy.web.notice;

import io.understudy.alerts.api.Alerts;
import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.AlertSettings;
import io.understudy.alerts.config.AlertSettingsFile;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.view.NoticesView;
import io.understudy.core.view.NoticesView.Agent;
import io.understudy.core.view.NoticesView.Reached;
import io.understudy.core.view.NoticesView.Trial;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Notices of two nodes, of which the second one cannot reach anybody. */
public final class FakeNotices implements Alerts {

    private AlertSettings settings = AlertSettings.NONE;
    private int version;

    @Override
    public synchronized NoticesView view() {
        return new NoticesView(
                Integer.toString(version),
                AlertSettingsFile.toTree(settings.withoutSecrets()),
                "alpha",
                settings.destinations().stream()
                        .map(
                                d ->
                                        new Reached(
                                                d.name(),
                                                "2026-01-02T03:12:00Z",
                                                "2026-01-02T03:15:00Z",
                                                2,
                                                Phrase.plain(
                                                        "the manager does not confirm informs"),
                                                0))
                        .toList(),
                List.of(
                        new Agent("alpha", "80001f8805aa", "10.77.0.1:161", null),
                        new Agent("beta", "80001f8805bb", "10.77.0.2:161", null)));
    }

    @Override
    public synchronized Changed change(
            Map<String, Object> tree, Optional<String> expected, String by)
            throws InvalidConfigurationException, RefusedException {
        if (expected.isPresent() && !expected.get().equals(Integer.toString(version))) {
            throw new RefusedException(
                    ErrorCode.CONFIGURATION_CHANGED, Phrase.of("notices-changed-meanwhile"));
        }
        Checked<AlertSettings> checked = AlertSettingsFile.read(tree);
        if (!checked.isGood()) {
            throw new InvalidConfigurationException(checked.problems());
        }
        NoticesView before = view();
        AlertSettings wanted = checked.orThrow().completedBy(settings);
        if (!AlertSettingsFile.lacking(wanted).isEmpty()) {
            throw new InvalidConfigurationException(AlertSettingsFile.lacking(wanted));
        }
        settings = wanted;
        version++;
        return new Changed(before, view(), true);
    }

    /** Returns what is kept, secrets included. */
    public synchronized AlertSettings settings() {
        return settings;
    }

    @Override
    public List<Trial> tryOut(String destination, String by) throws RefusedException {
        if (settings().destination(destination).isEmpty()) {
            throw new RefusedException(
                    ErrorCode.NOT_FOUND, Phrase.of("no-such-destination", destination));
        }
        return List.of(
                new Trial("alpha", true, 12, null),
                new Trial(
                        "beta", false, 3000, Phrase.plain("the manager does not confirm informs")));
    }

    @Override
    public Optional<AlertDestination> mailServer() {
        return settings().destinations().stream().filter(to -> to.mail().isPresent()).findFirst();
    }
}
