package io.understudy.aaa.tunnel;

import io.understudy.os.process.Account;
import io.understudy.os.process.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The unprivileged user, with its primary group, as which a root process runs FreeRADIUS. */
record ChildAccount(String name, String groupId) {

    /** Debian's user, that of RPM systems, and one for a FreeRADIUS built from source. */
    private static final List<String> USERS = List.of("freerad", "radiusd", "nobody");

    private static final long PROBE_SECONDS = 10;

    /**
     * Returns this host's account; empty if this process is not root.
     *
     * @throws IOException if it is root and there is no user to switch to
     */
    static Optional<ChildAccount> ofHost() throws IOException {
        return "root".equals(System.getProperty("user.name"))
                ? Optional.of(find(name -> output(List.of("id", "-g", name))))
                : Optional.empty();
    }

    /**
     * @param groupOf returns a user's primary group; empty if there is no such user
     */
    static ChildAccount find(Function<String, Optional<String>> groupOf) throws IOException {
        for (String name : USERS) {
            Optional<String> group = groupOf.apply(name);
            if (group.isPresent()) {
                return new ChildAccount(name, group.get());
            }
        }
        throw new IOException(
                "FreeRADIUS must not run as root, and none of the users "
                        + USERS
                        + " exists: run 'useradd --system radiusd'");
    }

    /** Returns the short output of a command; empty if it fails. */
    static Optional<String> output(List<String> command) {
        return Command.of(command).ignoreErrors().output(Duration.ofSeconds(PROBE_SECONDS));
    }

    Account account() {
        return new Account(name, groupId);
    }
}
