package io.understudy.cluster.member;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.node.NodeName;
import io.understudy.core.pairing.HostTraits;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Members tell one another of their hosts when a person compares them. */
public final class HostWords {

    private static final PeerEndpoint<Void, HostTraits> HOST =
            PeerEndpoint.memberCall("/member/host", Void.class, HostTraits.class);

    private HostWords() {}

    /**
     * A member's word.
     *
     * @param traits of its host
     * @param aheadMillis how far its clock is ahead of the asking one's, half of the way taken off
     */
    public record Word(HostTraits traits, long aheadMillis) {}

    /** Answers for this host from now on. */
    static void serve(PeerServer server, Path data, Clock clock) {
        server.handle(HOST, request -> own(data, clock));
    }

    /** Asks a member; fails if it does not answer within the limit. */
    public static CompletionStage<Word> ask(
            PeerClient client, NodeName member, Clock clock, Duration limit) {
        long asked = clock.millis();
        return client.call(member, HOST, null, limit)
                .thenApply(
                        traits ->
                                new Word(
                                        traits,
                                        traits.wallMillis() - (asked + clock.millis()) / 2));
    }

    /** Looks at this host. */
    public static HostTraits own(Path data, Clock clock) {
        return new HostTraits(
                clock.millis(),
                clock.getZone().getId(),
                Runtime.version().toString(),
                System.getProperty("os.name")
                        + " "
                        + System.getProperty("os.version")
                        + ", "
                        + System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors(),
                memory(),
                free(data));
    }

    private static long memory() {
        return ManagementFactory.getOperatingSystemMXBean()
                        instanceof com.sun.management.OperatingSystemMXBean host
                ? host.getTotalMemorySize()
                : 0;
    }

    private static long free(Path data) {
        try {
            return Files.getFileStore(data).getUsableSpace();
        } catch (IOException unknown) {
            return 0;
        }
    }
}
