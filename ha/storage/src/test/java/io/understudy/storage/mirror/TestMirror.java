package io.understudy.storage.mirror;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.process.Spawner;
import io.understudy.host.process.StopMode;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.storage.replica.StopResult;
import io.understudy.storage.replica.Upstream;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** One copy of a mirror, on a host that is a directory of this machine. */
final class TestMirror {

    static final Duration LIMIT = Duration.ofMinutes(5);
    static final String DATA = "/srv/data";

    private final int port;
    final String address;
    final MirrorPlace place;
    final Children children;
    List<String> paths = List.of(DATA);
    String beforeMove = ":";
    long size;
    MirrorReplica replica;

    TestMirror(
            Spawner spawner, Path directory, int port, String name, String address, String accounts)
            throws Exception {
        this.address = address;
        this.port = port;
        Path data = Files.createDirectories(directory.resolve(name).resolve("data"));
        place =
                new MirrorPlace(
                        InstanceName.of("app"), NodeName.of(name), data, directory.resolve(name));
        children = Children.of(place.node(), data, spawner, GuardLink.none());
        run(
                "mkdir -p etc srv/data srv/more; printf '"
                        + accounts
                        + "' | tee etc/passwd >etc/group");
        restart();
    }

    static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            return free.getLocalPort();
        }
    }

    void restart() throws DatabaseException {
        Optional.ofNullable(replica).ifPresent(MirrorReplica::close);
        replica =
                new MirrorReplica(
                        place,
                        new MirrorReplica.Context(
                                children,
                                "0123",
                                List.of(address),
                                () -> new MirrorConfiguration(paths, size, port),
                                () -> Duration.ofSeconds(30),
                                () -> run(beforeMove),
                                Clock.systemUTC()));
    }

    CommandResult attempt(String script) throws IOException {
        return Command.of("sh", "-ec", "cd \"$0\"; " + script, place.hostRoot().toString())
                .run(LIMIT);
    }

    String run(String script) throws IOException {
        CommandResult result = attempt(script);
        assertTrue(result.succeeded(), result::output);
        return result.output().strip();
    }

    void lead(long epoch) throws Exception {
        replica.primary(new Epoch(epoch), ReplicationMode.ASYNCHRONOUS, false, LIMIT);
    }

    StandbyResult follow(TestMirror other, long epoch, long loss) throws Exception {
        Upstream upstream =
                new Upstream(
                        other.place.node(),
                        List.of(other.address),
                        port,
                        Optional.of(new Epoch(loss)));
        StandbyResult result =
                replica.standby(new Epoch(epoch), upstream, LIMIT, Progress.ignored());
        other.await(facts -> facts.standbyAttached());
        other.replica.replicate(new Epoch(epoch), ReplicationMode.SYNCHRONOUS, LIMIT);
        return result;
    }

    void await(Predicate<DatabaseFacts> wanted) throws InterruptedException {
        while (!wanted.test(replica.observe())) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    StopResult stop(long epoch, StopMode mode) throws Exception {
        return replica.stop(new Epoch(epoch), mode, LIMIT);
    }

    void signal(String name) throws IOException {
        long pid =
                ProcessHandle.current()
                        .children()
                        .filter(
                                child ->
                                        child.info()
                                                .commandLine()
                                                .orElse("")
                                                .contains(place.copies().data().toString()))
                        .findFirst()
                        .orElseThrow()
                        .pid();
        run("kill -" + name + " " + pid);
    }

    Path image() {
        return place.copies().data().resolve("image");
    }
}
