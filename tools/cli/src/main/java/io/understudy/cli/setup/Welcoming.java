package io.understudy.cli.setup;

import io.understudy.backup.archive.RestoreRecord;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cluster.join.Invitation;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.join.JoinCode;
import io.understudy.core.join.JoinDoor;
import io.understudy.core.join.OpenSeat;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Shows the code, and waits beside the door until all that were invited have come. */
final class Welcoming {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final int RANDOM_BYTES = 16;

    private Welcoming() {}

    /**
     * Waits for the seats to be taken.
     *
     * @param secret the cluster's, as it stands in its file
     * @throws io.understudy.cli.Failure if somebody has not come within the hour
     */
    static void run(Console console, NodeConfiguration self, List<OpenSeat> seats, String secret) {
        run(console, self, seats, secret, "");
    }

    /** As above; {@code options} are added to the command that is shown. */
    static void run(
            Console console,
            NodeConfiguration self,
            List<OpenSeat> seats,
            String secret,
            String options) {
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        IpAddress address = IpAddress.parse(self.address()).orElseThrow();
        JoinCode code = JoinCode.of(address, random);
        Path data = Path.of(self.dataDirectory());
        Optional<RestoreRecord> restore = restoreRecord(console, data);
        int port = JoinDoor.port(self.clusterPort());
        try (Invitation invitation =
                new Invitation(
                        new InetSocketAddress(self.address(), port),
                        code,
                        self.name(),
                        self.clusterName(),
                        seats.stream()
                                .map(seat -> restore.map(r -> r.restored(seat)).orElse(seat))
                                .toList(),
                        secret,
                        System::nanoTime)) {
            restore.ifPresent(record -> invitation.offerFiles(record::filesFor));
            console.say("setup.code", names(seats), JoinDoor.line(code, self) + options);
            List<OpenSeat> left =
                    invitation.await(
                            HOUR,
                            seat -> {
                                restore.ifPresent(record -> forget(console, data, seat));
                                console.say("setup.joined", seat.name());
                            });
            if (!left.isEmpty()) {
                throw console.failure(ExitCode.IN_PROGRESS, "setup.late", names(left));
            }
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "setup.door", self.address(), port, e);
        }
    }

    /** A restore writes the data directory as an absolute path. */
    private static Optional<RestoreRecord> restoreRecord(Console console, Path data) {
        try {
            return data.isAbsolute() ? RestoreRecord.read(data) : Optional.empty();
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "data.unusable", data, e);
        }
    }

    private static void forget(Console console, Path data, OpenSeat seat) {
        try {
            RestoreRecord.joined(data, seat.name());
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "data.unusable", data, e);
        }
    }

    private static String names(List<OpenSeat> seats) {
        return seats.stream()
                .map(s -> s.name() + " (" + s.address() + ")")
                .collect(Collectors.joining(", "));
    }
}
