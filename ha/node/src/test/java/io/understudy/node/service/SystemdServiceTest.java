package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.service.ManualStop;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.config.service.ServiceKind;
import io.understudy.core.config.service.StartMode;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.child.MarkedChildren;
import io.understudy.host.process.ControlGroup;
import io.understudy.host.process.Spawner;
import io.understudy.os.process.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A unit under a FAKE systemctl, written here, which is no systemd: it keeps its units' states in
 * files and runs one daemon per unit in a real control group. Only the words and the order of calls
 * are systemd's.
 */
@Tag("servers")
@Tag("full")
class SystemdServiceTest {

    private static final Epoch ONE = Epoch.NONE.next();
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static final String FAKE =
            """
            #!/bin/sh
            # FAKE systemctl of a test; not systemd.
            state=$(dirname "$0")
            while :; do case $1 in --no-*) shift ;; *) break ;; esac; done
            echo "$*" >> "$state/calls"
            verb=$1; shift
            for unit; do :; done
            case $verb in
            is-system-running) cat "$state/system" ;;
            daemon-reload)
                for file in "$state"/etc/*.conf "$state"/../runtime/web.service.d/*.conf; do
                    [ -e "$file" ] && echo "${file##*/} $file"
                done | LC_ALL=C sort | while read -r name file; do
                    sed -n 's/^Restart=//p' "$file"
                done | tail -n 1 > "$state/restart" ;;
            show)
                active=inactive; pid=0; group=
                if [ -e "$state/$unit.on" ]; then
                    group=/GROUP/$unit
                    pid=$(head -n 1 "MOUNT$group/cgroup.procs")
                    active=active; [ -n "$pid" ] || { active=failed; pid=0; }
                fi
                [ -e "$state/as" ] && [ $active = active ] && active=$(cat "$state/as")
                [ -e "$state/$unit.says" ] && { cat "$state/$unit.says"; exit; }
                [ -e "$state/exited" ] && [ -e "$state/$unit.on" ] && active=active
                [ -e "$state/exited" ] && echo SubState=exited
                cat "$state/more" 2>/dev/null
                echo "Restart=$(cat "$state/restart")"
                echo "LoadState=$(cat "$state/load")"
                echo "ActiveState=$active"; echo "MainPID=$pid"; echo "ControlGroup=$group"
                echo "UnitFileState=$(cat "$state/file")"; echo "Slice=GROUP.slice"
                echo "Result=success"; echo "NRestarts=0" ;;
            start)
                [ -e "$state/refuse" ] && { echo "Job for $unit failed." >&2; exit 1; }
                mkdir -p "MOUNT/GROUP/$unit"
                [ -e "$state/exited" ] ||
                    sh -c 'echo $$ > "MOUNT/GROUP/'$unit'/cgroup.procs"; setsid -f sleep 300'
                touch "$state/$unit.on" ;;
            stop|kill)
                [ -e "$state/stuck" ] && { sleep 300; exit 1; }
                [ $verb = kill ] || unit=web.service
                echo 1 > "MOUNT/GROUP/$unit/cgroup.kill"
                rm -f "$state/$unit.on" ;;
            esac
            """;

    @TempDir Path data;
    private final Spawner spawner = new Spawner();
    private Path fake;
    private Path mount;
    private String name;

    @BeforeEach
    void makeTheFake() throws Exception {
        Optional<Path> found = ControlGroup.mount();
        Assumptions.assumeTrue(
                found.filter(Files::isWritable).isPresent(), "needs root and cgroup v2");
        mount = found.get();
        name = "understudyfake" + System.nanoTime();
        fake = Files.createDirectory(data.resolve("fake")).resolve("systemctl");
        Files.writeString(fake, FAKE.replace("MOUNT", mount.toString()).replace("GROUP", name));
        Files.setPosixFilePermissions(fake, PosixFilePermissions.fromString("rwxr-xr-x"));
        say("system", "running");
        say("load", "loaded");
        say("file", "disabled");
        say("restart", "always");
        Files.createDirectory(data.resolve("fake/etc"));
    }

    private void say(String what, String word) throws IOException {
        Files.writeString(data.resolve("fake").resolve(what), word + "\n");
    }

    @AfterEach
    void close() throws Exception {
        if (mount != null) {
            ControlGroup group = new ControlGroup(mount.resolve(name).resolve("web.service"));
            group.kill(LIMIT);
            group.remove();
            Files.deleteIfExists(mount.resolve(name));
        }
        spawner.close();
    }

    private SystemdBody body() {
        Children children = MarkedChildren.of(data.resolve("run"), spawner, GuardLink.none());
        ServiceConfiguration service =
                new ServiceConfiguration(
                        "web",
                        ServiceKind.SYSTEMD,
                        Optional.of("web.service"),
                        Map.of(),
                        List.of(),
                        List.of(),
                        Map.of(),
                        new Probe.Alive(),
                        Optional.empty(),
                        true,
                        Duration.ofSeconds(1),
                        1,
                        Optional.empty(),
                        StartMode.AUTOMATIC,
                        ManualStop.STAY,
                        RunsOn.ACTIVE,
                        Optional.empty());
        return new SystemdBody(
                service,
                new ServiceCommands(
                        InstanceName.of("nms"), NodeName.of("alpha"), data, children, List::of),
                Timers.FAST,
                systemctl(),
                mount,
                new UnitGate(InstanceName.of("nms"), NodeName.of("alpha"), children, data));
    }

    private Systemctl systemctl() {
        Children children = MarkedChildren.of(data.resolve("run"), spawner, GuardLink.none());
        return new Systemctl(children, data, fake.toString(), data.resolve("runtime"));
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(data.resolve("fake/calls")).stream()
                .map(line -> line.split(" ")[0])
                .filter(verb -> !verb.equals("show"))
                .toList();
    }

    @Test
    void containerEngineIsFoundInTheStartCommand() throws Exception {
        say("more", "ExecStart={ path=docker ; argv[]=docker start -a web ; ignore_errors=no }");
        assertEquals(
                Optional.of("docker"),
                ContainerCommands.engine(systemctl().show("web.service", LIMIT).commandLines()));
    }

    @Test
    void startsLooksAtAndStopsAUnit() throws Exception {
        SystemdBody body = body();
        body.start(ONE);
        assertEquals(ProbeResult.GOOD, body.look(ONE, LIMIT));
        ProcessId main = ProcessId.of(body.processes().get(0)).orElseThrow();
        assertTrue(main.isAlive());
        Path setting = data.resolve("runtime/web.service.d/zzzz-understudy.conf");
        assertTrue(Files.readString(setting).contains("Restart=no"));
        body.stop(ONE, LIMIT);
        assertFalse(main.isAlive());
        assertFalse(Files.exists(setting));
        assertEquals(List.of("is-system-running", "daemon-reload", "start", "stop"), calls());
    }

    /** "systemctl edit" writes it so; of two files that with the later name holds. */
    @Test
    void anOperatorsDropInDoesNotHaveTheUnitStartedAgain() throws Exception {
        say("etc/override.conf", "[Service]\nRestart=always");
        SystemdBody body = body();
        body.start(ONE);
        assertEquals("no", Files.readString(data.resolve("fake/restart")).strip());
        body.stop(ONE, LIMIT);
    }

    @Test
    void aStrongerSettingIsNamedAndNothingIsStarted() throws Exception {
        say("etc/zzzzz.conf", "[Service]\nRestart=on-failure");
        say("more", "DropInPaths=/etc/systemd/system/web.service.d/zzzzz.conf");
        IOException e = assertThrows(IOException.class, () -> body().start(ONE));
        assertTrue(e.getMessage().contains("Restart=on-failure"), e::getMessage);
        assertTrue(e.getMessage().contains("web.service.d/zzzzz.conf"), e::getMessage);
        assertFalse(calls().contains("start"), () -> "started all the same");
    }

    @Test
    void aUnitThatReadsItsSettingsAgainServes() throws Exception {
        SystemdBody body = body();
        body.start(ONE);
        for (String state : List.of("reloading", "refreshing")) {
            say("as", state);
            assertEquals(ProbeResult.GOOD, body.look(ONE, LIMIT), state);
            assertEquals(Optional.empty(), body.ended(), state);
        }
        say("as", "deactivating");
        assertFalse(body.look(ONE, LIMIT).good());
    }

    /** As Debian's postgresql.service, which only has others started with it. */
    @Test
    void aUnitWithoutAProcessOfItsOwnIsRefusedAndTheRightOneNamed() throws Exception {
        say("more", "Type=oneshot\nConsistsOf=postgresql@15-main.service");
        IOException known = assertThrows(IOException.class, () -> body().start(ONE));
        assertTrue(
                known.getMessage().contains("write unit: postgresql@15-main.service"),
                known::getMessage);
        assertFalse(calls().contains("start"));

        say("more", "Type=oneshot");
        say("exited", "");
        IOException seen = assertThrows(IOException.class, () -> body().start(ONE));
        assertTrue(seen.getMessage().contains("that runs the server process"), seen::getMessage);
        assertEquals("stop", calls().get(calls().size() - 1), "it was left active");
    }

    @Test
    void whatStartsAUnitForItsSocketStopsWithIt() throws Exception {
        say("more", "TriggeredBy=web.socket");
        SystemdBody body = body();
        body.start(ONE);
        body.stop(ONE, LIMIT);
        List<String> all = Files.readAllLines(data.resolve("fake/calls"));
        assertTrue(all.contains("stop web.service web.socket"), all::toString);
    }

    @Test
    void aUnitThatDiesIsSeen() throws Exception {
        SystemdBody body = body();
        body.start(ONE);
        body.kill();
        ProbeResult result = body.look(ONE, LIMIT);
        assertTrue(
                result.problem().toString().contains("web.service is failed"),
                () -> String.valueOf(result.problem()));
        assertTrue(body.ended().isPresent());
    }

    @Test
    void aUnitThatIsNotThereOrMaskedIsNamed() throws Exception {
        say("load", "not-found");
        IOException missing = assertThrows(IOException.class, () -> body().start(ONE));
        assertTrue(missing.getMessage().contains("web.service is not on this host"));
        say("load", "masked");
        IOException masked = assertThrows(IOException.class, () -> body().start(ONE));
        assertTrue(masked.getMessage().contains("is masked"), masked::getMessage);
    }

    @Test
    void withoutSystemdItSaysSo() throws Exception {
        say("system", "offline");
        IOException e = assertThrows(IOException.class, () -> body().start(ONE));
        assertTrue(e.getMessage().contains("systemd is not running on this host"), e::getMessage);
    }

    @Test
    void aStartThatFailsIsToldWithItsWords() throws Exception {
        Files.createFile(data.resolve("fake/refuse"));
        IOException e = assertThrows(IOException.class, () -> body().start(ONE));
        assertTrue(e.getMessage().contains("Job for web.service failed."), e::getMessage);
    }

    @Test
    void aStopThatHangsEndsInAKillOfItsControlGroup() throws Exception {
        SystemdBody body = body();
        body.start(ONE);
        Files.createFile(data.resolve("fake/stuck"));
        ProcessId main = ProcessId.of(body.processes().get(0)).orElseThrow();
        body.stop(ONE, Duration.ofMillis(500));
        assertFalse(main.isAlive());
    }

    @Test
    void slicesNestAsSystemdNestsThem() {
        assertEquals("/system.slice/web.service", groupIn(Map.of()));
        assertEquals("/a.slice/a-b.slice/web.service", groupIn(Map.of("Slice", "a-b.slice")));
        assertEquals("/web.service", groupIn(Map.of("Slice", "-.slice")));
    }

    private static String groupIn(Map<String, String> properties) {
        return new SystemdUnit("web.service", properties).group();
    }
}
