package io.understudy.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.understudy.cli.Terminal;
import io.understudy.cli.node.Distribution;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.service.Probe;
import io.understudy.core.config.service.RunsOn;
import io.understudy.core.config.service.ServiceConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the demo writes is what a node accepts. */
class DemoLayoutTest {

    @TempDir private Path directory;
    private Distribution distribution;
    private DemoLayout layout;

    @BeforeEach
    void open() throws IOException {
        distribution = new Distribution(directory.resolve("dist"));
        Files.createDirectories(distribution.home().resolve("lib").resolve("cli"));
        layout = new DemoLayout(directory, "127.84.3", 22000, false);
    }

    @Test
    void nodeFilesAndGroupFileAreGood() throws IOException {
        layout.write(distribution, List.of(), false, false, false);
        NodeSetup alpha = setup("alpha");
        assertEquals("http://127.84.3.1:22080", alpha.url());
        assertEquals(layout.data("alpha"), alpha.data());
        assertEquals(directory.resolve("secret"), alpha.secret());
        setup("beta");
        setup("witness");
        ServiceConfiguration service = service(alpha);
        assertEquals(new Probe.Http("http://127.84.3.100:22088/health"), service.probe());
    }

    @Test
    void theUsersCommandRunsAsItIs() throws IOException {
        List<String> command = List.of("sh", "-c", "echo \"a: b\" 'c' \\ #d; sleep 100");
        layout.write(distribution, command, false, false, false);
        ServiceConfiguration service = service(setup("beta"));
        assertEquals(command, service.start());
        assertEquals(new Probe.Alive(), service.probe());
    }

    @Test
    void aColdDemoCopiesAFileOfItsOwn() throws IOException {
        layout.write(distribution, List.of(), true, false, false);
        InstanceConfiguration instance = instance(setup("alpha"));
        assertEquals(List.of(), instance.databases());
        assertEquals(
                List.of(ColdDatabase.Engine.H2, ColdDatabase.Engine.UNDERSTUDY),
                instance.copies().orElseThrow().databases().stream()
                        .map(ColdDatabase::engine)
                        .toList());
    }

    @Test
    void bothNodesAnswerRadiusWhereThatIsAskedFor() throws IOException {
        layout.write(distribution, List.of(), false, true, false);
        ServiceConfiguration radius = instance(setup("alpha")).services().get(1);
        assertEquals("radius", radius.name());
        assertEquals(RunsOn.BOTH, radius.runs());
        String key = Files.readString(layout.radius("key"));
        layout.write(distribution, List.of(), false, true, false);
        assertEquals(key, Files.readString(layout.radius("key")));
    }

    @Test
    void aKeptDemoKeepsItsSecret() throws IOException {
        layout.write(distribution, List.of(), false, false, false);
        String secret = Files.readString(directory.resolve("secret"));
        layout.write(distribution, List.of(), false, false, false);
        assertEquals(secret, Files.readString(directory.resolve("secret")));
    }

    private NodeSetup setup(String member) {
        return NodeSetup.read(
                layout.nodeFile(member), null, new Terminal(Map.of(), Locale.ROOT).console());
    }

    private ServiceConfiguration service(NodeSetup node) throws IOException {
        return instance(node).services().get(0);
    }

    private InstanceConfiguration instance(NodeSetup node) throws IOException {
        Object tree = new YAMLMapper().readValue(layout.groupFile().toFile(), Object.class);
        Checked<List<GroupConfiguration>> groups =
                GroupFile.read(tree, ValidationContext.of(node.node(), List.of()));
        assertTrue(groups.isGood(), groups.problems().toString());
        return groups.orThrow().get(0).instances().get(0);
    }

    @Test
    void aRestoredPairGetsItsShareAgain() throws IOException {
        DemoLayout pair = new DemoLayout(directory, "127.84.3", 22000, true);
        Files.createFile(pair.nodeFile("alpha"));
        pair.write(distribution, List.of(), false, false, false);
        assertEquals("demo\n", Files.readString(directory.resolve("share/understudy-cluster")));
    }
}
