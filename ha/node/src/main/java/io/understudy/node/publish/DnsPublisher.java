package io.understudy.node.publish;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.node.publish.NameServer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Points a name at this node on one name server. A TXT record beside it holds the owner and the
 * epoch. Each update requires the TXT value that was just read, and a higher epoch is never
 * replaced, so a late update from the former active node fails.
 */
record DnsPublisher(
        NameServer server, String cluster, InstanceName instance, List<IpAddress> targets)
        implements Publisher {

    private static final Pattern OWNER = Pattern.compile("\"(.*) epoch=([0-9]{1,18})\"");

    @Override
    public String method() {
        return "dns";
    }

    @Override
    public String target() {
        return name() + " @" + server.address();
    }

    /**
     * Deletes records that cannot exist: the server checks the key's rights, and changes nothing.
     */
    @Override
    public void checkPrerequisites() throws IOException {
        epochIn(read());
        server.update(
                List.of(
                        "update delete " + name() + ". A 0.0.0.0",
                        "update delete " + name() + ". AAAA ::",
                        "update delete " + marker() + ". TXT \"check\""));
    }

    @Override
    public void publish(Epoch epoch) throws IOException {
        List<Entry> found = read();
        Optional<Epoch> written = epochIn(found);
        if (written.filter(epoch::isBefore).isPresent()) {
            throw new PublishException(
                    "publish.dns-newer", marker(), written.get(), epoch, deleteMarker());
        }
        server.update(replacement(written, epoch));
        if (!isPublished(epoch)) {
            throw new PublishException("publish.dns-unchanged", server.address(), name());
        }
    }

    /**
     * Returns the update that succeeds only while the TXT record has the {@code expected} epoch.
     */
    List<String> replacement(Optional<Epoch> expected, Epoch epoch) {
        long ttl = server.dns().ttl().toSeconds();
        List<String> lines = new ArrayList<>();
        lines.add(
                expected.map(old -> "prereq yxrrset " + marker() + ". TXT " + text(old))
                        .orElse("prereq nxrrset " + marker() + ". TXT"));
        lines.add("update delete " + name() + ". A");
        lines.add("update delete " + name() + ". AAAA");
        for (IpAddress target : targets) {
            String type = target.isV6() ? "AAAA" : "A";
            lines.add("update add " + name() + ". " + ttl + " " + type + " " + target);
        }
        lines.add("update delete " + marker() + ". TXT");
        lines.add("update add " + marker() + ". " + ttl + " TXT " + text(epoch));
        return lines;
    }

    @Override
    public boolean isPublished(Epoch epoch) throws IOException {
        List<Entry> found = read();
        Set<IpAddress> addresses =
                found.stream()
                        .filter(entry -> entry.type().startsWith("A"))
                        .flatMap(entry -> IpAddress.parse(entry.data()).stream())
                        .collect(Collectors.toSet());
        return epochIn(found).equals(Optional.of(epoch))
                && addresses.equals(Set.copyOf(targets))
                && found.stream().allMatch(entry -> entry.ttl() == server.dns().ttl().toSeconds());
    }

    private List<Entry> read() throws IOException {
        List<Entry> found =
                server.query(List.of(name() + " A", name() + " AAAA", marker() + " TXT"));
        for (Entry entry : found) {
            // A server silently ignores addresses that are added to an alias.
            if (entry.type().equals("CNAME")) {
                throw new PublishException("publish.dns-alias", entry.name());
            }
        }
        return found;
    }

    /**
     * Returns the epoch in the TXT record; empty if there is no record.
     *
     * @throws PublishException if the record is another instance's
     */
    private Optional<Epoch> epochIn(List<Entry> found) throws PublishException {
        // A zone's wildcard may answer for the name with texts of its own.
        List<String> texts =
                found.stream()
                        .filter(entry -> entry.type().equals("TXT"))
                        .map(Entry::data)
                        .filter(data -> OWNER.matcher(data).matches())
                        .toList();
        if (texts.isEmpty()) {
            return Optional.empty();
        }
        Matcher owner = OWNER.matcher(texts.get(0));
        if (texts.size() > 1 || !owner.matches() || !owner.group(1).equals(owner())) {
            throw new PublishException(
                    "publish.dns-foreign", name(), String.join(", ", texts), deleteMarker());
        }
        return Optional.of(new Epoch(Long.parseLong(owner.group(2))));
    }

    private String deleteMarker() {
        return server.command("update delete " + marker() + ". TXT");
    }

    private String name() {
        return server.dns().name();
    }

    private String marker() {
        return "_understudy." + name();
    }

    private String owner() {
        return "cluster=" + cluster + " instance=" + instance;
    }

    private String text(Epoch epoch) {
        return "\"" + owner() + " epoch=" + epoch.value() + "\"";
    }
}
