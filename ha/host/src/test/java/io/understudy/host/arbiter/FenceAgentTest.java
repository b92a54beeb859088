package io.understudy.host.arbiter;

import static io.understudy.host.arbiter.ShareTest.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FenceAgentTest {
    private static final Duration TIME = Duration.ofSeconds(10);

    @TempDir Path directory;

    private String script(String body) throws IOException {
        Path file = Files.writeString(directory.resolve("agent"), "#!/bin/sh\n" + body + "\n");
        assertTrue(file.toFile().setExecutable(true));
        return file.toString();
    }

    @Test
    @Tag("full")
    void debianAgentPowersItsTargetOff() throws Exception {
        Path power = Files.writeString(directory.resolve("power"), "on");
        FenceAgent agent =
                new FenceAgent("fence_dummy", Map.of("status_file", power.toString()), TIME);
        agent.requireOn();
        agent.power(false);
        assertEquals("off", Files.readString(power));
        assertFails("fence-wrong", agent::requireOn);
    }

    @Test
    void missingHangingAndIneffectiveAgentsFail() throws Exception {
        assertFails("fence-missing", new FenceAgent(directory + "/none", Map.of(), TIME)::isOn);
        assertFails(
                "fence-no-effect",
                () -> new FenceAgent(script("exit 0"), Map.of(), TIME).power(false));
        assertFails(
                "fence-hangs",
                new FenceAgent(script("exec sleep 60"), Map.of(), TIME, Duration.ofMillis(200))
                        ::isOn);
    }

    @Test
    void aDrillPassesOnlyIfTheDeviceFitsTheFenceTime() throws Exception {
        Path plug = Files.createFile(directory.resolve("plug"));
        String device =
                script(
                        """
                        cd "${0%/*}" && eval "$(cat)"
                        case $action in
                            on) : >plug ;;
                            off) sleep 0.3; rm plug ;;
                            status) [ -e plug ] || exit 2 ;;
                        esac""");
        FenceAgent hurried = new FenceAgent(device, Map.of(), Duration.ofMillis(100));
        FenceAgent patient = new FenceAgent(device, Map.of(), Duration.ofMinutes(1));
        FenceDrill drill = new FenceDrill(directory);

        assertFails("drill-slow", () -> drill.run(hurried, () -> Files.exists(plug), () -> {}));
        assertTrue(Files.exists(plug), "the power is back");
        drill.requireNotFailed(hurried);
        assertFails("drill-missing", () -> drill.requirePassed(hurried));

        drill.run(patient, () -> Files.exists(plug), () -> {});
        drill.requirePassed(patient);
        assertFails("drill-missing", () -> drill.requirePassed(hurried));
    }

    @Test
    void passwordIsOnlyOnStandardInputAndMaskedInErrors() throws Exception {
        FenceAgent agent =
                new FenceAgent(
                        script(
                                "echo arguments=$# environment=$(env | grep -c hunter2) $(cat); exit 1"),
                        Map.of("password", "hunter2"),
                        TIME);
        String message = assertThrows(PhrasedIOException.class, agent::isOn).getMessage();
        assertTrue(
                message.contains("arguments=0 environment=0 action=status password=***"), message);
    }
}
