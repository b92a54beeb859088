package io.understudy.ejb.services;

import static io.understudy.ejb.services.SettingValues.invalid;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.ejb.services.GroupLayout.Deployment;
import io.understudy.ejb.services.PlacementRules.Choice;
import io.understudy.ejb.services.ServiceManagement.EnableRequest;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the homes of a group that joins the chat domain. Has no side effects. */
record FurtherGroupRules(PlacementRules rules, NamedGroup group) {

    private static final String ADDRESSES = "addresses";
    private static final String INSTANCE = "instance";

    /** Chooses by the options of a request. The first home gets the service. */
    Choice choose(EnableRequest request) throws InvalidConfigurationException {
        GroupLayout layout = rules.layout();
        List<List<ConfiguredAddress>> wanted = rules.addressesByHome(request.addresses());
        Optional<String> named = Optional.ofNullable(request.instance()).filter(n -> !n.isBlank());
        Optional<Deployment> present =
                group.existing().flatMap(one -> GroupLayout.in(one, rules.type()).findFirst());
        if (present.isPresent()) {
            return unchanged(present.get(), named, wanted);
        }
        requireUnusedNodes();
        if (named.isPresent() && !InstanceName.isValid(named.get())) {
            throw invalid(
                    INSTANCE, Phrase.of("services.bad-instance"), Phrase.of("services.correct"));
        }
        List<String> homes = new ArrayList<>(named.stream().toList());
        Map<String, List<String>> added = new LinkedHashMap<>();
        for (int i = 0; i < wanted.size(); i++) {
            if (i == homes.size()) {
                homes.add(
                        layout.holderOf(wanted.get(i).get(0).address())
                                .map(holder -> holder.name().value())
                                .orElseGet(() -> freeName(homes)));
            }
            List<String> missing = rules.missing(wanted.get(i), homes);
            if (!missing.isEmpty()) {
                added.put(homes.get(i), missing);
            }
        }
        if (homes.isEmpty()) {
            homes.addAll(emptyInstances());
        }
        if (homes.isEmpty()) {
            homes.add(freeName(homes));
        }
        Placement placement = new Placement(homes.get(0), homes.stream().distinct().toList());
        check(placement, added.isEmpty());
        return new Choice(placement, added);
    }

    private Choice unchanged(
            Deployment present, Optional<String> named, List<List<ConfiguredAddress>> wanted)
            throws InvalidConfigurationException {
        Placement placement = rules.layout().placementOf(rules.type(), present, StoredService.NONE);
        if (!named.stream().allMatch(placement.homes()::contains)) {
            throw rules.alreadyPlaced(INSTANCE, placement);
        }
        if (!wanted.stream().allMatch(one -> rules.missing(one, placement.homes()).isEmpty())) {
            throw rules.alreadyPlaced(ADDRESSES, placement);
        }
        return new Choice(placement, Map.of());
    }

    /** A node runs one presence server, also where it is in two groups. */
    private void requireUnusedNodes() throws InvalidConfigurationException {
        List<NodeName> used = rules.layout().nodesOf(rules.type());
        Optional<NodeName> shared = group.nodes().stream().filter(used::contains).findFirst();
        if (shared.isPresent()) {
            throw invalid(
                    NamedGroup.GROUP,
                    Phrase.of("presence.group.shared-node", shared.get()),
                    Phrase.of("presence.group.shared-node.next"));
        }
    }

    private void check(Placement placement, boolean withoutNewAddress)
            throws InvalidConfigurationException {
        GroupLayout layout = rules.layout();
        group.requireOwn(placement.homes(), layout);
        if (layout.instance(placement.instance())
                .filter(one -> !one.databases().isEmpty())
                .isPresent()) {
            throw invalid(
                    INSTANCE,
                    Phrase.of("presence.group.has-database", placement.instance()),
                    Phrase.of("services.no-database.next"));
        }
        if (withoutNewAddress && rules.lacksAddress(Optional.of(placement))) {
            throw invalid(
                    ADDRESSES,
                    Phrase.of("services.address-required", rules.type().id()),
                    Phrase.of("services.address-required.next"));
        }
    }

    /** Returns the instances that only have addresses, as those that {@code disable} leaves. */
    private List<String> emptyInstances() {
        return group.existing().stream()
                .flatMap(one -> one.instances().stream())
                .filter(one -> one.services().isEmpty() && one.databases().isEmpty())
                .map(InstanceConfiguration::name)
                .map(InstanceName::value)
                .limit(group.nodes().size())
                .toList();
    }

    /** The first group's homes end in a and b. */
    private String freeName(List<String> chosen) {
        Stream<String> letters = IntStream.rangeClosed('c', 'z').mapToObj(Character::toString);
        Stream<String> numbers = Stream.iterate(2, i -> i + 1).map(String::valueOf);
        return Stream.concat(letters, numbers)
                .map(suffix -> rules.type().defaultName() + "-" + suffix)
                .filter(name -> !chosen.contains(name) && rules.layout().instance(name).isEmpty())
                .findFirst()
                .orElseThrow();
    }
}
