package io.understudy.web.services;

import io.understudy.core.config.parse.Problem;
import io.understudy.core.metric.Sample;
import io.understudy.ejb.clusters.OtherClusters;
import io.understudy.ejb.services.ServiceManagement;
import io.understudy.ejb.services.ServiceType;
import io.understudy.ejb.services.ServiceView;
import io.understudy.ejb.services.ServiceView.ServiceNode;
import io.understudy.ejb.services.ServiceView.ServiceState;
import io.understudy.ejb.services.SettingsView;
import io.understudy.ejb.services.SettingsView.FieldType;
import io.understudy.ejb.services.SettingsView.SettingField;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Built-in services in memory, for tests of routes and pages. All share one set of settings. */
public final class FakeServices implements ServiceManagement {
    public final MemoryClusters clusters = new MemoryClusters();

    public static final String AUTHORITY = "-----BEGIN CERTIFICATE-----\n";

    private record Setting(String key, String section, FieldType type, String defaultValue) {}

    private static final List<Setting> CATALOG =
            List.of(
                    new Setting("radius.auth-port", "network", FieldType.NUMBER, "1812"),
                    new Setting("radius.acct-port", "network", FieldType.NUMBER, "1813"),
                    new Setting("radius.realms", "rules", FieldType.TEXT, ""),
                    new Setting("radius.ignore-case", "rules", FieldType.CHOICE, "no"),
                    new Setting("directory.password-file", "directory", FieldType.SECRET, ""),
                    new Setting("directory.authority-file", "directory", FieldType.FILE, ""));

    private final Map<ServiceType, EnableRequest> enabled = new EnumMap<>(ServiceType.class);
    private final Map<String, String> settings = new HashMap<>();
    private int version;
    private ServiceNode beta = running("beta");

    /** Disables all services and forgets their settings. */
    public synchronized void reset() {
        enabled.clear();
        settings.clear();
        beta = running("beta");
    }

    /** Enables a service without a request. */
    public synchronized void start(ServiceType type) {
        enabled.put(type, new EnableRequest(null, List.of("10.77.0.100/24"), null, null, null));
    }

    /** Changes a setting as another user would. */
    public synchronized void set(String key, String value) {
        settings.put(key, value);
        version++;
    }

    /** Sets the state of every enabled service on the second node. */
    public synchronized void onBeta(ServiceState state, String detail) {
        beta = new ServiceNode("beta", state, detail);
    }

    public synchronized Map<String, String> stored() {
        return Map.copyOf(settings);
    }

    /** Returns what a service was enabled with; empty while it is disabled. */
    public synchronized Optional<EnableRequest> enabledWith(ServiceType type) {
        return Optional.ofNullable(enabled.get(type));
    }

    private static ServiceNode running(String node) {
        return new ServiceNode(node, ServiceState.RUNNING, "");
    }

    @Override
    public synchronized List<ServiceView> list(Locale locale) {
        return Stream.of(ServiceType.values()).map(this::view).toList();
    }

    private ServiceView view(ServiceType type) {
        boolean on = enabled.containsKey(type);
        return new ServiceView(
                type.id(),
                on ? beta.state() : ServiceState.DISABLED,
                on,
                true,
                on ? type.id() : null,
                on ? enabled.get(type).addresses() : List.of(),
                !on,
                List.of(),
                on ? List.of(running("alpha"), beta) : List.of(),
                on,
                on,
                on ? "2027-02-02T00:00:00Z" : null,
                type.id());
    }

    @Override
    public synchronized ServiceChange enable(
            ServiceType type, EnableRequest request, ChangeOptions options)
            throws InvalidConfigurationException {
        if (request.addresses().stream().noneMatch(address -> address.contains("/"))) {
            throw invalid("addresses", "lacks a prefix length");
        }
        store(request.settings(), options);
        if (!options.dryRun()) {
            enabled.put(type, request);
        }
        return change(
                type,
                options,
                List.of("Add " + type.id() + " at " + String.join(", ", request.addresses())),
                List.of(Phrase.of("services.next.client").in(options.locale())));
    }

    @Override
    public synchronized ServiceChange disable(
            ServiceType type, Optional<String> group, ChangeOptions options) {
        if (!options.dryRun()) {
            enabled.remove(type);
        }
        return change(type, options, List.of("Remove " + type.id()), List.of());
    }

    @Override
    public synchronized SettingsView settings(ServiceType type, Locale locale) {
        return new SettingsView(
                type.id(),
                String.valueOf(version),
                true,
                CATALOG.stream().map(setting -> field(setting, Messages.in(locale))).toList());
    }

    private SettingField field(Setting setting, Messages texts) {
        boolean hidden = setting.type() == FieldType.SECRET || setting.type() == FieldType.FILE;
        return new SettingField(
                setting.key(),
                setting.section(),
                texts.text("services.section." + setting.section()),
                texts.text("services.setting." + setting.key()),
                setting.type(),
                setting.type() == FieldType.CHOICE ? List.of("no", "yes") : List.of(),
                setting.defaultValue(),
                hidden ? null : settings.get(setting.key()),
                settings.containsKey(setting.key()),
                false,
                false);
    }

    @Override
    public synchronized ServiceChange configure(
            ServiceType type,
            Map<String, String> changes,
            Optional<String> seen,
            ChangeOptions options)
            throws InvalidConfigurationException, RefusedException {
        if (seen.isPresent() && !seen.get().equals(String.valueOf(version))) {
            throw new RefusedException(ErrorCode.EDIT_CONFLICT, Phrase.of("services.conflict"));
        }
        store(changes, options);
        List<String> lines = changes.keySet().stream().map(key -> "Change " + key).toList();
        return change(type, options, lines, List.of());
    }

    private void store(Map<String, String> changes, ChangeOptions options)
            throws InvalidConfigurationException {
        for (Map.Entry<String, String> change : changes.entrySet()) {
            if (change.getKey().endsWith("-port") && !change.getValue().matches("\\d*")) {
                throw invalid(change.getKey(), change.getValue() + " is not a port");
            }
        }
        if (!options.dryRun()) {
            settings.putAll(changes);
            settings.values().removeIf(value -> value == null || value.isEmpty());
            version++;
        }
    }

    private static InvalidConfigurationException invalid(String field, String problem) {
        return new InvalidConfigurationException(
                List.of(new Problem(field, Phrase.plain(problem), Phrase.of("services.correct"))));
    }

    private ServiceChange change(
            ServiceType type, ChangeOptions options, List<String> lines, List<String> next) {
        return new ServiceChange(view(type), true, options.dryRun(), lines, List.of(), next);
    }

    @Override
    public synchronized List<ServiceTest> test(ServiceType type, Locale locale) {
        return List.of(
                new ServiceTest("alpha", true, ""),
                new ServiceTest("beta", beta.state() == ServiceState.RUNNING, beta.detail()));
    }

    @Override
    public String authority(ServiceType type) {
        return AUTHORITY;
    }

    @Override
    public OtherClusters otherClusters() {
        return clusters.service;
    }

    @Override
    public List<Sample> samples() {
        return List.of();
    }
}
