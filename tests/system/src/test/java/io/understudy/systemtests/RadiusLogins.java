package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.testsupport.Timing;
import java.time.Duration;
import java.util.List;

/**
 * FreeRADIUS's radclient logs in again and again from the client's host. Like a switch, it knows
 * only the virtual IP address and retransmits each second, for 15 s.
 */
final class RadiusLogins {

    private static final String LOGIN =
            "echo 'User-Name=%s,User-Password=\"her password\",Message-Authenticator=0x00'"
                    + " | radclient -r 15 -t 1 %s auth 'its long shared secret'";

    private static final String LOOP =
            """
            rm -f logins.stop logins.done
            {
                until test -e logins.stop; do
                    began=$(date +%%s%%3N)
                    if %s >> radclient.log 2>&1; then result=accepted; else result=failed; fi
                    echo $result $(($(date +%%s%%3N) - began)) $(date +%%T)
                    sleep 0.2
                done
                touch logins.done
            } > logins 2>&1 &
            """;

    private final GuidePair pair;

    private RadiusLogins(GuidePair pair) {
        this.pair = pair;
    }

    /** Starts logging in as alice, and returns after the first result. */
    static RadiusLogins start(GuidePair pair) {
        pair.hosts()
                .type(BareHosts.CLIENT, LOOP.formatted(LOGIN.formatted("alice", "10.77.0.100")));
        pair.awaitOutput(BareHosts.CLIENT, "cat logins", "accepted|failed");
        return new RadiusLogins(pair);
    }

    /** Waits until the server at {@code address} accepts a user. */
    static void awaitAccepted(GuidePair pair, String user, String address) {
        pair.awaitOutput(
                BareHosts.CLIENT, LOGIN.formatted(user, address), "Received Access-Accept");
    }

    /** Stops, and returns each login's result, milliseconds and end time. */
    List<String> stop() {
        pair.awaitOutput(BareHosts.CLIENT, "touch logins.stop; ls", "logins.done");
        return pair.hosts().type(BareHosts.CLIENT, "cat logins").lines().toList();
    }

    /** Stops. Fails if a login has failed, and records the slowest as a benchmark figure. */
    void assertAllAccepted(String during, Duration aim) {
        List<String> logins = stop();
        System.out.println(
                "logins of a second or more: "
                        + logins.stream().filter(line -> line.matches("\\w+ \\d{4,} .*")).toList());
        assertEquals(
                List.of(),
                logins.stream().filter(l -> !l.startsWith("accepted ")).toList(),
                () ->
                        pair.hosts()
                                .at(Layout.ALPHA)
                                .type("understudy events | tail -n 60")
                                .output());
        long longest =
                logins.stream()
                        .mapToLong(line -> Long.parseLong(line.split(" ", 3)[1]))
                        .max()
                        .orElseThrow();
        Timing.record("the slowest login during " + during, Duration.ofMillis(longest), aim);
    }
}
