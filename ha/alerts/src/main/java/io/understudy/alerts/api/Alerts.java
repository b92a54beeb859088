package io.understudy.alerts.api;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.core.view.NoticesView;
import io.understudy.core.view.NoticesView.Trial;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Configures and tests alert destinations. */
public interface Alerts {

    /** Returns the settings without secrets, and the delivery status of each destination. */
    NoticesView view();

    /**
     * The settings before and after a change.
     *
     * @param secrets whether the request contained a secret
     */
    record Changed(NoticesView before, NoticesView after, boolean secrets) {}

    /**
     * Replaces the settings. Waits up to 10 s for a quorum.
     *
     * @param settings the complete settings; an omitted secret is kept if its address is unchanged
     * @param version the expected version; empty to skip the check
     * @throws InvalidConfigurationException if the settings are invalid; nothing was changed
     * @throws RefusedException on a version conflict or without a quorum
     */
    Changed change(Map<String, Object> settings, Optional<String> version, String by)
            throws InvalidConfigurationException, RefusedException;

    /**
     * Sends a test notification from every node. Waits up to 15 s.
     *
     * @return the result from each node, this one first
     * @throws RefusedException if the destination does not exist
     */
    List<Trial> tryOut(String destination, String by) throws RefusedException;

    /** Returns the first mail destination with its password, for other mail than alerts. */
    Optional<AlertDestination> mailServer();
}
