package io.understudy.ejb.services;

import io.understudy.core.metric.Sample;
import io.understudy.ejb.clusters.OtherClusters;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.part.settings.Setting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Enables, disables and configures the built-in services. Methods block for some seconds. A change
 * is refused whole, or is stored on a majority when it returns; the services start afterwards.
 * Repeating a change is harmless, and completes one that was interrupted.
 */
public interface ServiceManagement {

    /**
     * Who asks for a change, and how.
     *
     * @param by the caller's name
     * @param locale the language of the answer
     * @param dryRun whether to check and report only
     */
    record ChangeOptions(String by, Locale locale, boolean dryRun) {}

    /**
     * What to enable a service with. Each part may be null.
     *
     * @param instance an existing instance, or the name of a new one
     * @param addresses virtual addresses with their prefix length
     * @param settings as for {@link #configure}
     * @param group for presence: an existing group, or the name of a new one. If the service runs
     *     in another group, this one is added to its domain
     * @param nodes of a new group, the home node first
     */
    record EnableRequest(
            String instance,
            List<String> addresses,
            Map<String, String> settings,
            String group,
            List<String> nodes) {

        /** Replaces missing collections with empty ones. */
        public EnableRequest {
            addresses = addresses == null ? List.of() : addresses;
            settings = settings == null ? Map.of() : settings;
            nodes = nodes == null ? List.of() : nodes;
        }
    }

    /**
     * The result of a change.
     *
     * @param changed in a dry run: whether anything would change
     * @param changes one line each, without secrets
     */
    record ServiceChange(
            ServiceView service,
            boolean changed,
            boolean dryRun,
            List<String> changes,
            List<String> warnings,
            List<String> nextSteps) {}

    /** The result of a test request on one node. */
    record ServiceTest(String node, boolean passed, String detail) {}

    /** Returns whether any of these settings names a command, or a file on the nodes. */
    static boolean isPrivileged(ServiceType type, Map<String, String> settings) {
        return settings.keySet().stream()
                .flatMap(key -> FormSettings.find(type, key).stream())
                .anyMatch(Setting::isPrivileged);
    }

    /** Returns the state of each service. */
    List<ServiceView> list(Locale locale) throws RefusedException;

    /** Adds a service to the group, with what it needs. Existing keys are kept. */
    ServiceChange enable(ServiceType type, EnableRequest request, ChangeOptions options)
            throws InvalidConfigurationException, RefusedException;

    /**
     * Removes a service. Its instance, database, settings and keys remain.
     *
     * @param group the only group to remove it from; empty for all
     */
    ServiceChange disable(ServiceType type, Optional<String> group, ChangeOptions options)
            throws InvalidConfigurationException, RefusedException;

    /** Returns the settings, without secrets. */
    SettingsView settings(ServiceType type, Locale locale) throws RefusedException;

    /**
     * Changes settings. The service restarts with them, on the standby first.
     *
     * @param settings only those that change; null or an empty value restores the default
     * @param version the version of the settings that the caller saw; empty for any
     */
    ServiceChange configure(
            ServiceType type,
            Map<String, String> settings,
            Optional<String> version,
            ChangeOptions options)
            throws InvalidConfigurationException, RefusedException;

    /** Has the service answer a real request on each node. */
    List<ServiceTest> test(ServiceType type, Locale locale) throws RefusedException;

    /** Returns the certificate of the CA that was created for the service, as PEM. */
    String authority(ServiceType type) throws RefusedException;

    /** Returns the other clusters, which are stored with the services' settings. */
    OtherClusters otherClusters();

    /** Returns the metrics of the periodic checks, without blocking. */
    List<Sample> samples();
}
