package io.understudy.devices.template;

import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.push.PushWarning;
import io.understudy.devices.template.TemplateFile.Interfaces;
import io.understudy.devices.template.TemplateFile.Servers;
import io.understudy.devices.template.TemplateFile.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the VRF in which a device reaches our servers, and the address that it sends from. */
final class ServerRouting {

    private static final Interfaces NO_INTERFACES = new Interfaces(null, null, null, null, null);

    private final TemplateFile file;
    private final KnownServers known;
    private final ConfigurationQuery query;
    private final List<WantedList> lists;
    private final Interfaces interfaces;
    private final String scheme;
    private final String deviceAddress;

    /** The interface with the address that we connect to. */
    private final Optional<String> management;

    /** A server that has a source of its own, in the device's words. */
    private record ServerSource(String server, String source) {}

    ServerRouting(
            TemplateFile file,
            KnownServers known,
            ConfigurationQuery query,
            List<WantedList> lists,
            String scheme,
            String deviceAddress) {
        this.file = file;
        this.known = known;
        this.query = query;
        this.lists = lists;
        this.scheme = scheme;
        this.deviceAddress = deviceAddress;
        interfaces = file.interfaces() == null ? NO_INTERFACES : file.interfaces();
        management =
                query.first(interfaces.byAddress(), Map.of("address", deviceAddress), "interface");
    }

    /**
     * Returns the VRF for our entries in a list; empty for the global table. The evidence, best
     * first: our addresses in this list, in another list, in the lines of other features, the
     * interface that we connect to, and the list's other entries.
     */
    String vrfOf(WantedList wanted) {
        Servers list = wanted.list();
        String inherited = known.sectionVrf(list);
        boolean sectionIsFree =
                file.sectionVrf(list).isPresent() && inherited.isEmpty() && known.isEmpty(list);
        if (!list.hasVrfPerEntry() && !sectionIsFree) {
            return inherited;
        }
        String vrf =
                vrfOfOurs(Stream.of(wanted))
                        .or(
                                () ->
                                        wanted.isOf(Subject.ACCOUNTING_SERVER)
                                                ? loginVrf()
                                                : Optional.empty())
                        .or(() -> vrfOfOurs(lists.stream()))
                        .or(() -> choose(vrfsIn(interfaces.toServer(), wanted).toList()))
                        .or(() -> management.map(this::vrfOfInterface))
                        .orElseGet(() -> commonVrf(wanted));
        // An entry cannot leave its section's VRF for the global table.
        return vrf.isEmpty() ? inherited : vrf;
    }

    /** Returns the VRF of the login servers; nothing if the intent is not about them. */
    Optional<String> loginVrf() {
        return loginList().map(this::vrfOf);
    }

    private Optional<WantedList> loginList() {
        return lists.stream().filter(one -> one.isOf(Subject.LOGIN_SERVER)).findFirst();
    }

    private Optional<String> vrfOfOurs(Stream<WantedList> where) {
        return choose(where.flatMap(this::vrfsOfOurs).toList());
    }

    private Stream<String> vrfsOfOurs(WantedList wanted) {
        return Stream.concat(
                entries(wanted)
                        .filter(entry -> wanted.addresses().contains(entry.address()))
                        .map(ServerEntry::vrf),
                vrfsIn(wanted.list().related(), wanted));
    }

    /** Returns the VRFs that a query finds for our addresses. */
    private Stream<String> vrfsIn(List<List<Step>> chains, WantedList wanted) {
        return wanted.addresses().stream()
                .flatMap(address -> query.all(chains, Map.of("address", address)).stream())
                .map(found -> file.vrfName(found.getOrDefault("vrf", "")));
    }

    /** Of several VRFs a named one wins: an entry without one is more often the mistake. */
    private Optional<String> choose(List<String> vrfs) {
        return management
                .map(this::vrfOfInterface)
                .filter(vrfs::contains)
                .or(() -> vrfs.stream().max(Comparator.naturalOrder()));
    }

    private String commonVrf(WantedList wanted) {
        List<String> vrfs = entries(wanted).map(ServerEntry::vrf).distinct().toList();
        return vrfs.size() == 1 ? vrfs.get(0) : "";
    }

    private Stream<ServerEntry> entries(WantedList wanted) {
        return Stream.concat(
                known.in(wanted.list(), wanted.port()).stream(),
                known.others(wanted.list(), wanted.port()).stream());
    }

    private String vrfOfInterface(String name) {
        return file.vrfName(
                query.first(interfaces.vrf(), Map.of("interface", name), "vrf").orElse(""));
    }

    private Optional<String> addressOfInterface(String name) {
        return query.first(interfaces.address(), Map.of("interface", name), "address");
    }

    /**
     * Returns the source to write on our entries in a list; empty unless the device sets one per
     * server. Accounting uses that of logins, which is the registered client address.
     */
    String entrySource(WantedList wanted) {
        return loginList()
                .filter(logins -> wanted.list().subject().isOfLogins())
                .flatMap(this::serverSource)
                .map(ServerSource::source)
                .orElse("");
    }

    /** Returns the first source of a server in our VRF; our servers count before others. */
    private Optional<ServerSource> serverSource(WantedList wanted) {
        String vrf = vrfOf(wanted);
        List<ServerEntry> entries =
                entries(wanted).filter(entry -> entry.vrf().equals(vrf)).toList();
        return Stream.concat(
                        wanted.addresses().stream(), entries.stream().map(ServerEntry::address))
                .flatMap(server -> sourcesOf(server, wanted.list(), entries))
                .findFirst();
    }

    private Stream<ServerSource> sourcesOf(String server, Servers list, List<ServerEntry> entries) {
        return Stream.concat(
                        Stream.of(known.separateSource(list, server)),
                        entries.stream()
                                .filter(entry -> entry.address().equals(server))
                                .map(entry -> entry.group("source")))
                .filter(source -> !source.isEmpty())
                .map(source -> new ServerSource(server, source));
    }

    /** Returns the group {@code interface} or {@code address} of a list's source setting. */
    private Map<String, String> source(WantedList wanted) {
        String spelled =
                wanted.list().section() == null
                        ? scheme
                        : known.schemeAsPrinted(wanted.list().section());
        String server = serverSource(wanted).map(ServerSource::server).orElse("");
        return query
                .all(
                        wanted.list().source(),
                        Map.of("scheme", spelled, "vrf", vrfOf(wanted), "server", server))
                .stream()
                .findFirst()
                .orElse(Map.of());
    }

    /** Returns the source address of RADIUS requests, unless it is the one that we connect to. */
    Optional<String> loginSource() {
        Map<String, String> source = loginList().map(this::source).orElse(Map.of());
        return Optional.ofNullable(source.get("address"))
                .or(
                        () ->
                                Optional.ofNullable(source.get("interface"))
                                        .flatMap(this::addressOfInterface))
                .filter(address -> !address.equals(deviceAddress));
    }

    /** Warns of each source or management interface that is in another VRF than our entries. */
    List<PushWarning> warnings() {
        List<PushWarning> warnings = new ArrayList<>();
        for (WantedList wanted : lists) {
            String vrf = vrfOf(wanted);
            Optional<String> source =
                    Optional.ofNullable(source(wanted).get("interface"))
                            .filter(
                                    name ->
                                            addressOfInterface(name).isPresent()
                                                    || !vrfOfInterface(name).isEmpty());
            source.or(() -> management)
                    .filter(name -> !vrfOfInterface(name).equals(vrf))
                    .ifPresent(
                            name ->
                                    warnings.add(
                                            PushWarning.otherVrf(vrf, name, vrfOfInterface(name))));
        }
        return warnings.stream().distinct().toList();
    }
}
