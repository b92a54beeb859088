package io.understudy.cli.publish;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.address.IpAddress;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Has BIRD and FRR parse the examples. {@code SubnetsGuideIT} runs those for IPv4. */
@Tag("full")
class RouterConfigurationTest {

    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({
        "192.0.2.254, 198.51.100.10, 198.51.100.11",
        "2001:db8::fe, 2001:db8:1::a, 2001:db8:1::b"
    })
    void bothDaemonsAcceptTheExample(String neighbor, String first, String second)
            throws IOException {
        RouterConfiguration example =
                new RouterConfiguration(
                        List.of(address(first), address(second)),
                        address("192.0.2.1"),
                        4_200_000_001L,
                        address(neighbor),
                        65_000);
        assertAccepted("/usr/sbin/bird", "-p", "-c", save(example.bird()));
        assertAccepted("vtysh", "--dryrun", "-f", save(example.frr()));
    }

    private static IpAddress address(String text) {
        return IpAddress.parse(text).orElseThrow();
    }

    private String save(String text) throws IOException {
        return Files.writeString(directory.resolve("example.conf"), text).toString();
    }

    private static void assertAccepted(String... command) throws IOException {
        CommandResult result = Command.of(command).run(Duration.ofSeconds(60));
        assertTrue(result.succeeded(), result.output());
    }
}
