package io.understudy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeJarsTest {

    /** A reproducible build gives every entry the same time. */
    private static final long BUILT = 1_767_225_600_000L;

    @TempDir private Path directory;

    private List<String> takeOut(String... entries) throws IOException {
        Path whole = directory.resolve("whole.war");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(whole))) {
            for (String name : entries) {
                ZipEntry entry = new ZipEntry(name);
                entry.setTime(BUILT);
                zip.putNextEntry(entry);
                zip.write(name.getBytes(StandardCharsets.UTF_8));
            }
        }
        return NodeJars.takeOut(whole, directory.resolve("rest.war"), directory.resolve("node"));
    }

    @Test
    void pagesAndJarsWithBeansStayInTheWarAndTheOtherJarsLieBesideIt() throws IOException {
        List<String> names =
                takeOut(
                        "index.html",
                        "WEB-INF/lib/xz-1.jar",
                        "WEB-INF/lib/understudy-ejb-1.jar",
                        "WEB-INF/lib/understudy-core-1.jar",
                        "WEB-INF/lib/understudy-batch-1.jar");

        assertEquals(List.of("understudy-core-1.jar", "xz-1.jar"), names);
        assertEquals("WEB-INF/lib/xz-1.jar", Files.readString(directory.resolve("node/xz-1.jar")));
        try (ZipFile rest = new ZipFile(directory.resolve("rest.war").toFile())) {
            assertEquals(
                    List.of(
                            "index.html",
                            "WEB-INF/lib/understudy-ejb-1.jar",
                            "WEB-INF/lib/understudy-batch-1.jar"),
                    rest.stream().map(ZipEntry::getName).toList());
        }
    }

    @Test
    void theEarOfAPackageHoldsTheWholeWarAgain() throws IOException {
        List<String> entries =
                List.of("index.html", "WEB-INF/lib/understudy-ejb-1.jar", "WEB-INF/lib/xz-1.jar");
        takeOut(entries.toArray(String[]::new));
        Distribution parts = new Distribution(directory.resolve("home"));
        Files.createDirectories(parts.earDescriptor().getParent());
        Files.writeString(parts.earDescriptor(), "<application/>");
        NodeJars.takeOut(
                directory.resolve("whole.war"), parts.war(), parts.lib(NodeJars.DIRECTORY));
        Path ear = directory.resolve("a.ear");

        NodeJars.assembleEar(parts, ear);

        Path war = directory.resolve("inner.war");
        try (ZipFile outer = new ZipFile(ear.toFile())) {
            assertEquals(
                    List.of("META-INF/application.xml", "understudy.war"),
                    outer.stream().map(ZipEntry::getName).toList());
            Files.copy(outer.getInputStream(outer.getEntry("understudy.war")), war);
        }
        try (ZipFile inner = new ZipFile(war.toFile())) {
            assertEquals(entries.size(), inner.size());
            for (String name : entries) {
                assertEquals(
                        name,
                        new String(
                                inner.getInputStream(inner.getEntry(name)).readAllBytes(),
                                StandardCharsets.UTF_8));
            }
        }
    }

    @Test
    void aNewBuildLeavesNoJarOfTheLastOneAndNoTimeThatItsClassArchiveWouldFit() throws IOException {
        takeOut("WEB-INF/lib/xz-1.jar");
        takeOut("WEB-INF/lib/xz-2.jar");

        assertFalse(Files.exists(directory.resolve("node/xz-1.jar")));
        assertNotEquals(
                BUILT, Files.getLastModifiedTime(directory.resolve("node/xz-2.jar")).toMillis());
    }
}
