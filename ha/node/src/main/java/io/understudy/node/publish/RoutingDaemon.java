package io.understudy.node.publish;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.core.config.address.IpAddress;
import io.understudy.json.Json;
import io.understudy.os.process.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a routing daemon of this host, through its own client program. Changes nothing. */
enum RoutingDaemon {
    BIRD("birdc show protocols") {
        @Override
        Optional<List<String>> establishedSessions() throws IOException {
            return birdc("show protocols")
                    .map(
                            table ->
                                    ESTABLISHED
                                            .matcher(table)
                                            .results()
                                            .map(row -> row.group(1))
                                            .toList());
        }

        @Override
        boolean announces(IpAddress address, List<String> sessions) throws IOException {
            for (String session : sessions) {
                if (birdc("show route " + prefix(address) + " export '" + session + "'")
                        .filter(routes -> routes.contains("unicast"))
                        .isPresent()) {
                    return true;
                }
            }
            return false;
        }

        @Override
        Optional<Duration> holdTime(String session) throws IOException {
            Matcher details =
                    HOLD_TIMER.matcher(birdc("show protocols all '" + session + "'").orElse(""));
            if (!details.find()
                    || birdc("show bfd sessions")
                            .orElse("")
                            .lines()
                            .anyMatch(
                                    line ->
                                            line.startsWith(details.group(1) + " ")
                                                    && line.contains(" Up "))) {
                return Optional.empty();
            }
            return Optional.of(Duration.ofSeconds(Long.parseLong(details.group(2))));
        }
    },

    FRR("vtysh -c 'show bgp summary'") {
        @Override
        Optional<List<String>> establishedSessions() throws IOException {
            return vtysh("show bgp summary json")
                    .map(
                            summary ->
                                    summary.findValues("peers").stream()
                                            .flatMap(peers -> peers.properties().stream())
                                            .filter(
                                                    peer ->
                                                            peer.getValue()
                                                                    .path("state")
                                                                    .asText()
                                                                    .equals("Established"))
                                            .map(peer -> peer.getKey())
                                            .toList());
        }

        @Override
        boolean announces(IpAddress address, List<String> sessions) throws IOException {
            String family = address.isV6() ? "ipv6" : "ipv4";
            return vtysh("show bgp " + family + " unicast " + prefix(address) + " json")
                    .filter(route -> !route.findPath("advertisedTo").isEmpty())
                    .isPresent();
        }

        @Override
        Optional<Duration> holdTime(String session) throws IOException {
            return vtysh("show bgp neighbors " + session + " json")
                    .filter(
                            peer ->
                                    !peer.findPath("peerBfdInfo")
                                            .path("status")
                                            .asText()
                                            .equals("Up"))
                    .map(peer -> peer.findValue("bgpTimerHoldTimeMsecs"))
                    .map(millis -> Duration.ofMillis(millis.asLong()));
        }
    };

    private static final Pattern HOLD_TIMER =
            Pattern.compile("(?s)Neighbor address:\\s+([^\\s%]+).*Hold timer:\\s+\\S*/(\\d+)");

    private static final Pattern ESTABLISHED =
            Pattern.compile("(?m)^(\\S+)\\s+BGP\\s.*\\bEstablished\\b");

    private final String statusCommand;

    RoutingDaemon(String statusCommand) {
        this.statusCommand = statusCommand;
    }

    /** Returns the command with which an administrator sees the sessions. */
    String statusCommand() {
        return statusCommand;
    }

    /** Returns its BGP sessions that are up; empty if it is not installed or does not answer. */
    abstract Optional<List<String>> establishedSessions() throws IOException;

    /** Returns whether a route to the address is exported to any of the sessions. */
    abstract boolean announces(IpAddress address, List<String> sessions) throws IOException;

    /** Returns the negotiated hold time; empty if BFD watches the session. */
    abstract Optional<Duration> holdTime(String session) throws IOException;

    private static String prefix(IpAddress address) {
        return address + "/" + address.bits();
    }

    private static Optional<String> birdc(String command) throws IOException {
        return output("birdc", List.of("-r", command));
    }

    private static Optional<JsonNode> vtysh(String command) throws IOException {
        Optional<String> output =
                output("vtysh", List.of("-d", "bgpd", "-c", command))
                        .filter(text -> text.contains("{"));
        try {
            // Warnings about its configuration file may come first.
            return output.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            Json.STRICT.readTree(
                                    output.get().substring(output.get().indexOf('{'))));
        } catch (JsonProcessingException e) {
            throw new PublishException("publish.daemon-unreadable", "FRR", e.getOriginalMessage());
        }
    }

    private static Optional<String> output(String program, List<String> arguments)
            throws IOException {
        return Programs.run(program, arguments, "")
                .filter(CommandResult::succeeded)
                .map(CommandResult::output);
    }
}
