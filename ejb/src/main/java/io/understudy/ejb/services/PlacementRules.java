package io.understudy.ejb.services;

import static io.understudy.ejb.services.SettingValues.invalid;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.ejb.services.GroupLayout.Deployment;
import io.understudy.ejb.services.ServiceManagement.EnableRequest;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses the instance of a service. Has no side effects. */
record PlacementRules(ServiceType type, GroupLayout layout, Snapshot stored) {

    private static final String ADDRESSES = "addresses";
    private static final String INSTANCE = "instance";
    private static final int MAX_HOMES = 2;

    /**
     * A placement, and what it adds.
     *
     * @param newAddresses by home
     */
    record Choice(Placement placement, Map<String, List<String>> newAddresses) {}

    /** Returns the placement of the service, or the one that it would get without options. */
    Optional<Placement> current() {
        return existing(type)
                .or(() -> type.partner().flatMap(this::existing))
                .or(() -> defaultHome().map(this::beside));
    }

    /** Returns where a service runs, or where its data is from an earlier time. */
    private Optional<Placement> existing(ServiceType of) {
        StoredService service = stored.of(of);
        Optional<Deployment> deployment = layout.find(of);
        if (deployment.isPresent()) {
            return Optional.of(layout.placementOf(of, deployment.get(), service));
        }
        List<String> homes =
                service.homes().stream().filter(home -> layout.instance(home).isPresent()).toList();
        return layout.instance(service.instance())
                .filter(GroupLayout::hasUsableDatabase)
                .map(
                        found ->
                                new Placement(
                                        service.instance(),
                                        homes.isEmpty() ? List.of(service.instance()) : homes));
    }

    /** The tables of presence have names as common as "users", so it avoids a site's database. */
    private Optional<InstanceConfiguration> defaultHome() {
        return layout.ownInstances()
                .filter(instance -> instance.hasClientAddress() || layout.sharesHost())
                .filter(this::canBeHome)
                .filter(
                        instance ->
                                type != ServiceType.PRESENCE
                                        || layout.sharesHost()
                                        || GroupLayout.hasOnlyBuiltInServices(instance))
                .min(
                        Comparator.comparing(
                                        (InstanceConfiguration i) ->
                                                !GroupLayout.hasUsableDatabase(i))
                                .thenComparing(i -> !GroupLayout.hasOnlyBuiltInServices(i)));
    }

    boolean canBeHome(InstanceConfiguration instance) {
        return !type.needsOwnAddress() || GroupLayout.hasUsableDatabase(instance);
    }

    /** The databases of an instance are fixed, so one without any gets a second instance. */
    private Placement beside(InstanceConfiguration home) {
        String name = home.name().value();
        return new Placement(
                GroupLayout.hasUsableDatabase(home) ? name : freeName(type.defaultName()),
                List.of(name));
    }

    private String freeName(String wanted) {
        String name = wanted;
        for (int i = 2; layout.instance(name).isPresent(); i++) {
            name = wanted + "-" + i;
        }
        return name;
    }

    /** Chooses by the options of a request. */
    Choice choose(EnableRequest request) throws InvalidConfigurationException {
        List<List<ConfiguredAddress>> wanted = addressesByHome(request.addresses());
        Optional<String> named = Optional.ofNullable(request.instance()).filter(n -> !n.isBlank());
        Placement first = first(named, wanted);
        boolean enabled = layout.find(type).isPresent();
        List<String> homes = new ArrayList<>(first.homes());
        Map<String, List<String>> added = new LinkedHashMap<>();
        for (int i = 0; i < wanted.size(); i++) {
            List<String> missing = missing(wanted.get(i), homes);
            if (missing.isEmpty()) {
                continue;
            }
            if (i == homes.size()) {
                homes.add(freeName(first.instance().replaceFirst("-a$", "") + "-b"));
            } else if (enabled && !layout.addresses(first).isEmpty()) {
                throw alreadyPlaced(ADDRESSES, first);
            }
            added.put(homes.get(i), missing);
        }
        if (added.isEmpty() && lacksAddress(Optional.of(first))) {
            throw invalid(
                    ADDRESSES,
                    Phrase.of("services.address-required", type.id()),
                    Phrase.of("services.address-required.next"));
        }
        return new Choice(new Placement(first.instance(), homes), added);
    }

    /** Returns whether the service needs a new address there. One that has run there does not. */
    boolean lacksAddress(Optional<Placement> placement) {
        return type != ServiceType.DEVICES
                && !layout.sharesHost()
                && placement.map(layout::addresses).orElse(List.of()).isEmpty()
                && placement.filter(p -> p.homes().stream().allMatch(layout::isPublished)).isEmpty()
                && (placement.isEmpty() || !placement.equals(existing(type)));
    }

    private Placement first(Optional<String> named, List<List<ConfiguredAddress>> wanted)
            throws InvalidConfigurationException {
        Optional<Placement> existing =
                existing(type).or(() -> type.partner().flatMap(this::existing));
        if (existing.isPresent() && named.stream().allMatch(name -> covers(existing.get(), name))) {
            return existing.get();
        }
        if (layout.find(type).isPresent()) {
            throw alreadyPlaced(INSTANCE, existing.orElseThrow());
        }
        if (named.isPresent() && !InstanceName.isValid(named.get())) {
            throw invalid(
                    INSTANCE, Phrase.of("services.bad-instance"), Phrase.of("services.correct"));
        }
        Optional<InstanceConfiguration> home =
                named.isPresent()
                        ? layout.instance(named.get())
                        : wanted.isEmpty()
                                ? defaultHome()
                                : layout.holderOf(wanted.get(0).get(0).address());
        if (home.isEmpty()) {
            String name =
                    named.orElse(freeName(type.defaultName() + (wanted.size() > 1 ? "-a" : "")));
            return new Placement(name, List.of(name));
        }
        if (!canBeHome(home.get())) {
            throw invalid(
                    named.isPresent() ? INSTANCE : ADDRESSES,
                    Phrase.of("services.no-database", home.get().name(), type.id()),
                    Phrase.of("services.no-database.next"));
        }
        return beside(home.get());
    }

    private static boolean covers(Placement placement, String instance) {
        return placement.instance().equals(instance) || placement.homes().contains(instance);
    }

    InvalidConfigurationException alreadyPlaced(String field, Placement placement) {
        return invalid(
                field,
                Phrase.of("services.already-placed", type.id(), placement.instance()),
                Phrase.of("services.already-placed.next"));
    }

    /** Returns the addresses that none of the homes has. */
    List<String> missing(List<ConfiguredAddress> addresses, List<String> homes) {
        return addresses.stream()
                .filter(
                        address ->
                                layout.holderOf(address.address())
                                        .filter(holder -> homes.contains(holder.name().value()))
                                        .isEmpty())
                .map(ConfiguredAddress::toString)
                .toList();
    }

    /** For presence, the second address of a family belongs to a second home. */
    List<List<ConfiguredAddress>> addressesByHome(List<String> texts)
            throws InvalidConfigurationException {
        List<List<ConfiguredAddress>> homes = new ArrayList<>();
        int[] seenByFamily = new int[2];
        for (String text :
                texts.stream().map(String::valueOf).map(String::strip).distinct().toList()) {
            Optional<ConfiguredAddress> address = ConfiguredAddress.parse(text);
            if (address.isEmpty()) {
                throw invalid(
                        ADDRESSES,
                        Phrase.of("services.bad-address", text),
                        Phrase.of("services.address-required.next"));
            }
            int family = address.get().address().isV6() ? 1 : 0;
            int home = type == ServiceType.PRESENCE ? seenByFamily[family]++ : 0;
            if (home == MAX_HOMES) {
                throw invalid(
                        ADDRESSES,
                        Phrase.of("services.too-many-homes"),
                        Phrase.of("services.correct"));
            }
            if (home == homes.size()) {
                homes.add(new ArrayList<>());
            }
            homes.get(home).add(address.get());
        }
        return homes;
    }
}
