package io.understudy.presence.server;

import io.understudy.part.told.ToldState;
import io.understudy.presence.ejabberd.DatabaseAddress;
import io.understudy.presence.ejabberd.Ejabberd;
import io.understudy.presence.ejabberd.EjabberdFiles;
import io.understudy.presence.ejabberd.UploadDirectories;
import io.understudy.presence.home.Arrivals;
import io.understudy.presence.home.DomainGroups;
import io.understudy.presence.home.GroupHomes;
import io.understudy.presence.home.ServedHomes;
import io.understudy.presence.home.Waves;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.view.ServerReport;
import io.understudy.presence.view.SessionCount;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The orders that one run of ejabberd is given: where things are, and which sessions are to go. For
 * one thread at a time.
 */
final class ServerOrders {

    private static final Duration TELL_EVERY = Duration.ofMillis(500);

    private final Ejabberd server;
    private final PresenceSettings settings;
    private final ToldState told;
    private final ServedHomes served;
    private final LongSupplier nanos;
    private final UploadDirectories uploads;
    private final Arrivals arrivals = new Arrivals();
    private final MissingLinks missingLinks = new MissingLinks();
    private DomainGroups domain;
    private Map<String, Object> said = Map.of();
    private long saidAt;
    private long waveAt;
    private Heard heard = new Heard(List.of(), List.of(), false);
    private SessionCount sessions = SessionCount.NONE;
    private int going;
    private Set<String> sentAhead = Set.of();
    private Optional<List<String>> drainedWhile = Optional.empty();
    private OptionalLong sentHome = OptionalLong.empty();

    /**
     * The server's answer to where things are.
     *
     * @param links the Erlang names of the servers to which it is linked
     * @param deaf the addresses at which it should listen and cannot
     */
    record Heard(List<String> links, List<String> deaf, boolean queriesFail) {

        boolean reaches(String address) {
            return links.contains(EjabberdFiles.nodeAt(address));
        }
    }

    record Going(int going) {}

    ServerOrders(
            Ejabberd server,
            PresenceSettings settings,
            ToldState told,
            ServedHomes served,
            LongSupplier nanos) {
        this.server = server;
        this.settings = settings;
        this.told = told;
        this.served = served;
        this.nanos = nanos;
        uploads = new UploadDirectories(settings);
        waveAt = nanos.getAsLong();
    }

    /** Gives the orders that are due, and returns how things stand. */
    ServerStanding give(Optional<Booked> booked) throws IOException, InterruptedException {
        long now = nanos.getAsLong();
        domain = DomainGroups.read(told);
        List<String> serves = served.served();
        Optional<GroupHomes> group = served.group().or(() -> booked.map(Booked::group));
        Map<String, Object> state = state(serves, group, booked);
        if (!state.equals(said) || now - saidAt >= TELL_EVERY.toNanos() || !server.lives()) {
            if (!state.equals(said) && domain.isInFirstGroup(settings.node())) {
                uploads.prepare(told.isActive(settings.node()));
            }
            heard = server.order("tell", state, Heard.class);
            sessions = server.order("count", Map.of(), SessionCount.class);
            said = state;
            saidAt = now;
        }
        Map<String, Duration> leaving = served.leaving();
        markLeaving(leaving.keySet());
        if (booked.isPresent() && isLinked()) {
            markWished(booked.get(), serves);
        }
        if (group.isPresent() && isLinked()) {
            List<String> staying =
                    serves.stream().filter(one -> !leaving.containsKey(one)).toList();
            markStrays(group.get(), arrivals.due(staying, now));
        }
        if (going > 0 && isLinked() && now - waveAt >= 0) {
            int least =
                    Waves.least(going, leaving.values().stream().min(Comparator.naturalOrder()));
            going =
                    server.order(
                                    "wave",
                                    Map.of(
                                            "least",
                                            least,
                                            "most",
                                            Waves.most(settings.loginsPerSecond())),
                                    Going.class)
                            .going();
            waveAt = now + Waves.PAUSE.toNanos();
        }
        String deaf =
                heard.deaf().isEmpty()
                        ? ""
                        : "ejabberd cannot listen at "
                                + String.join(", ", heard.deaf())
                                + "; see the service's log";
        ServerReport.State how =
                deaf.isEmpty() ? ServerReport.State.READY : ServerReport.State.BROKEN;
        ServerReport report =
                new ServerReport(how, server.version(), deaf, isLinked(), serves, sessions);
        return new ServerStanding(
                report,
                going == 0 || !isLinked() ? leaving.keySet() : Set.of(),
                heard.queriesFail(),
                missingLinks.lasting(unlinked(booked), now));
    }

    /** Returns whether there is a server to which sessions can be sent. */
    private boolean isLinked() {
        return told.otherAddress().map(heard::reaches).orElse(!heard.links().isEmpty());
    }

    /** Returns the nodes of other groups whose servers work, but are not linked to this one. */
    private List<String> unlinked(Optional<Booked> booked) {
        return domain.nodesOfOtherGroups(settings.node()).stream()
                .filter(
                        node ->
                                booked.filter(one -> one.otherGroups().containsKey(node))
                                        .isPresent())
                .filter(node -> !heard.reaches(domain.addresses().get(node)))
                .toList();
    }

    private Map<String, Object> state(
            List<String> serves, Optional<GroupHomes> group, Optional<Booked> booked) {
        List<GroupHomes.Home> homes = group.map(GroupHomes::homes).orElse(List.of());
        boolean dual =
                booked.map(one -> one.wishes().dual()).orElse(false)
                        && domain.hasHighAvailability(settings.node());
        boolean drained = booked.map(one -> one.wishes().drained()).orElse(false);
        Map<String, Object> state = new HashMap<>(links());
        state.put("database", told.writable().map(DatabaseAddress::of).orElse(null));
        boolean first = domain.isInFirstGroup(settings.node());
        state.put("active", first && told.isActive(settings.node()));
        state.put("uploads", first ? uploads.description() : null);
        state.put("loginsPerSecond", settings.loginsPerSecond());
        state.put("dual", dual && !drained);
        state.put(
                "listen",
                serves.stream()
                        .map(settings.homeAddresses()::get)
                        .filter(Objects::nonNull)
                        .toList());
        state.put(
                "addresses",
                homes.stream()
                        .filter(one -> serves.contains(one.name()))
                        .flatMap(one -> one.addresses().stream())
                        .toList());
        state.put(
                "homes",
                homes.stream()
                        .collect(
                                Collectors.toMap(
                                        GroupHomes.Home::name,
                                        one ->
                                                forClients(
                                                        group.orElseThrow(),
                                                        one,
                                                        hostOf(one, serves, booked),
                                                        dual))));
        return state;
    }

    /** Returns the other servers: all of them, that of this group, and that of the rooms. */
    private Map<String, Object> links() {
        Optional<String> partner = told.otherAddress();
        Optional<String> rooms =
                domain.isInFirstGroup(settings.node())
                        ? partner
                        : domain.active().map(domain.addresses()::get);
        Stream<String> otherGroups =
                domain.nodesOfOtherGroups(settings.node()).stream().map(domain.addresses()::get);
        return Map.of(
                "peers",
                        Stream.concat(partner.stream(), otherGroups)
                                .map(EjabberdFiles::nodeAt)
                                .toList(),
                "partner", partner.map(EjabberdFiles::nodeAt).orElse(""),
                "rooms", rooms.map(EjabberdFiles::nodeAt).orElse(""));
    }

    /** A home without an address is reached at that of its active node. */
    private String hostOf(GroupHomes.Home home, List<String> serves, Optional<Booked> booked) {
        if (!home.address().isEmpty()) {
            return home.address();
        }
        if (serves.contains(home.name())) {
            return told.ownAddress().orElse("");
        }
        return booked.stream()
                .flatMap(one -> one.otherGroups().entrySet().stream())
                .filter(server -> server.getValue().contains(home.name()))
                .flatMap(server -> Stream.ofNullable(domain.addresses().get(server.getKey())))
                .findFirst()
                .or(told::otherAddress)
                .orElse("");
    }

    /** The backup is the other node, also for a client that has come here before its home. */
    private Map<String, String> forClients(
            GroupHomes group, GroupHomes.Home home, String host, boolean dual) {
        return Map.of(
                "host", host,
                "virtual", Boolean.toString(!home.address().isEmpty()),
                "backup", told.otherAddress().orElse(""),
                "port", Integer.toString(settings.port()),
                "dual", Boolean.toString(dual),
                "relogin-least", Long.toString(group.reloginLeastMillis()),
                "relogin-most", Long.toString(group.reloginMostMillis()));
    }

    /** The users of a home that moves go ahead to the other node's own address. */
    private void markLeaving(Set<String> leaving) throws IOException, InterruptedException {
        if (!sentAhead.containsAll(leaving) && isLinked()) {
            String other = told.otherAddress().orElse("");
            mark(leaving.stream().filter(home -> !sentAhead.contains(home)), home -> other, false);
        }
        sentAhead = leaving;
    }

    /** The users of a home that is served here stay: their address would bring them back. */
    private void markWished(Booked booked, List<String> serves)
            throws IOException, InterruptedException {
        Map<String, String> elsewhere =
                booked.group().homes().stream()
                        .filter(one -> !serves.contains(one.name()))
                        .collect(
                                Collectors.toMap(
                                        GroupHomes.Home::name,
                                        one -> hostOf(one, serves, Optional.of(booked))));
        Optional<List<String>> drained =
                Optional.of(serves).filter(any -> booked.wishes().drained());
        boolean drain = drained.isPresent() && !drained.equals(drainedWhile);
        if (drain || sentHome.orElse(booked.wishes().sentHome()) != booked.wishes().sentHome()) {
            mark(elsewhere.keySet().stream(), elsewhere::get, drain);
        }
        drainedWhile = drained;
        sentHome = OptionalLong.of(booked.wishes().sentHome());
    }

    /** Redirects the users of these homes who are connected to this node's own address. */
    private void markStrays(GroupHomes group, List<String> homes)
            throws IOException, InterruptedException {
        Map<String, Object> to = new HashMap<>();
        for (GroupHomes.Home home : group.homes()) {
            if (homes.contains(home.name()) && !home.address().isEmpty()) {
                to.put(home.name(), Map.of("host", home.address(), "port", settings.port()));
            }
        }
        if (!to.isEmpty()) {
            List<String> virtual =
                    group.homes().stream().flatMap(one -> one.addresses().stream()).toList();
            going =
                    server.order("markStrays", Map.of("to", to, "addresses", virtual), Going.class)
                            .going();
        }
    }

    private void mark(Stream<String> homes, UnaryOperator<String> address, boolean inactiveToo)
            throws IOException, InterruptedException {
        Map<String, Object> to = new HashMap<>();
        homes.filter(home -> !address.apply(home).isEmpty())
                .forEach(
                        home ->
                                to.put(
                                        home,
                                        Map.of(
                                                "host",
                                                address.apply(home),
                                                "port",
                                                settings.port())));
        going =
                server.order("mark", Map.of("to", to, "inactive", inactiveToo), Going.class)
                        .going();
    }
}
