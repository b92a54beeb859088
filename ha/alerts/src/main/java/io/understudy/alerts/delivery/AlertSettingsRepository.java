package io.understudy.alerts.delivery;

import io.understudy.alerts.config.AlertSettings;
import io.understudy.alerts.config.AlertSettingsFile;
import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.configuration.Outcome;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.peer.ClusterCipher;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores the replicated alert settings, encrypted because they contain passwords. Thread-safe. */
final class AlertSettingsRepository {

    private static final System.Logger LOG =
            System.getLogger(AlertSettingsRepository.class.getName());
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** The version before any settings are stored. */
    private static final String NONE = "0";

    private final ReplicatedConfiguration document;
    private final ClusterCipher cipher;
    private volatile Versioned read = new Versioned(NONE, AlertSettings.NONE);

    /** Settings with their version. */
    record Versioned(String version, AlertSettings settings) {}

    AlertSettingsRepository(ReplicatedConfiguration document, ClusterCipher cipher) {
        this.document = document;
        this.cipher = cipher;
    }

    private static String version(Optional<Document> present) {
        return present.map(d -> d.version().toString()).orElse(NONE);
    }

    /** Returns the current settings, including secrets. */
    Versioned present() {
        Optional<Document> present = document.current();
        String version = version(present);
        if (!read.version().equals(version)) {
            read = new Versioned(version, parse(present.orElseThrow().text()));
        }
        return read;
    }

    /** Unreadable settings are logged once and treated as having no destinations. */
    private AlertSettings parse(String text) {
        Optional<String> opened = cipher.decrypt(text);
        if (opened.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The alert destinations were encrypted with an earlier secret of the"
                            + " nodes: no alerts are sent until they are entered again.");
            return AlertSettings.NONE;
        }
        try {
            byte[] json = opened.get().getBytes(StandardCharsets.UTF_8);
            Checked<AlertSettings> checked =
                    AlertSettingsFile.read(PeerJson.read(json, Object.class));
            if (checked.isGood()) {
                List<Problem> lacking = AlertSettingsFile.lacking(checked.orThrow());
                if (!lacking.isEmpty()) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "the alert settings are incomplete, so alerts may be lost: {0}",
                            lacking);
                }
                return checked.orThrow();
            }
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the alert settings cannot be read by this version: {0}",
                    checked.problems());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "the alert settings cannot be read", e);
        }
        return AlertSettings.NONE;
    }

    /**
     * Replaces the settings.
     *
     * @param expected the expected version; empty to skip the check
     * @return the new settings
     */
    Versioned change(Map<String, Object> tree, Optional<String> expected, String by)
            throws InvalidConfigurationException, RefusedException {
        Optional<Document> present = document.current();
        if (expected.isPresent() && !expected.get().equals(version(present))) {
            throw changed();
        }
        AlertSettings wanted = read(tree).completedBy(present().settings());
        List<Problem> lacking = AlertSettingsFile.lacking(wanted);
        if (!lacking.isEmpty()) {
            throw new InvalidConfigurationException(lacking);
        }
        String json =
                new String(
                        PeerJson.write(AlertSettingsFile.toTree(wanted)), StandardCharsets.UTF_8);
        Outcome outcome =
                MajorityWait.confirmed(
                        document.propose(present.map(Document::version), cipher.encrypt(json), by),
                        LIMIT);
        if (!outcome.accepted()) {
            throw changed();
        }
        return new Versioned(version(outcome.current()), wanted);
    }

    private static AlertSettings read(Map<String, Object> tree)
            throws InvalidConfigurationException {
        Checked<AlertSettings> checked = AlertSettingsFile.read(tree);
        if (!checked.isGood()) {
            throw new InvalidConfigurationException(checked.problems());
        }
        return checked.orThrow();
    }

    private static RefusedException changed() {
        return new RefusedException(
                ErrorCode.CONFIGURATION_CHANGED, Phrase.of("notices-changed-meanwhile"));
    }
}
