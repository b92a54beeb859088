package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The app server runs, and its application does not: nobody but the launcher would notice. */
@Tag("system")
@Order(15)
@Tag("full")
class DeadStartIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    private Cluster cluster;

    @BeforeEach
    void make() throws IOException {
        Assumptions.assumeTrue(Host.obstacle().isEmpty(), Host.obstacle());
        cluster = Cluster.make(NodeServer.PAYARA);
    }

    @AfterEach
    void nothingIsLeft() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aServerWithoutItsApplicationIsStartedAnewUntilItHasIt() throws IOException {
        Path good = cluster.distribution().home();
        Path home = Files.createDirectory(cluster.layout().directory().resolve("distribution"));
        try (Stream<Path> parts = Files.list(good)) {
            // Class archives fit one place only: those made here must not replace the good ones.
            for (Path part : parts.filter(p -> !p.endsWith("cache")).toList()) {
                Files.createSymbolicLink(home.resolve(part.getFileName()), part);
            }
        }
        Path war = home.resolve("understudy.war");
        Files.delete(war);
        writeWithoutBeans(war);

        Member alpha =
                new Member(
                        Layout.ALPHA,
                        cluster.layout(),
                        new BuiltDistribution(home, cluster.distribution().jdk()),
                        Optional.empty(),
                        Place.HERE);
        alpha.start();
        Await.until(
                "the launcher ends a server without its application",
                LIMIT,
                alpha::lastWords,
                () -> alpha.lastWords().contains("did not start within"));
        Files.delete(war);
        Files.createSymbolicLink(war, good.resolve("understudy.war"));
        Await.until(
                "the next server has it",
                LIMIT,
                alpha::lastWords,
                () -> cluster.status(Layout.ALPHA).isPresent());
        alpha.askToStop();
        assertEquals(Optional.of(0), alpha.awaitEnd(LIMIT), alpha::lastWords);
    }

    @Test
    void aDamagedJobRepositoryDoesNotKeepTheNodeDown() throws IOException {
        Path jobs = Files.createDirectories(cluster.layout().data(Layout.ALPHA).resolve("jobs"));
        Files.write(jobs.resolve("jobs.mv.db"), new byte[16_384]);
        Member alpha = cluster.member(Layout.ALPHA);

        alpha.start();

        Await.until(
                "the node answers",
                LIMIT.multipliedBy(2),
                alpha::lastWords,
                () -> cluster.status(Layout.ALPHA).isPresent());
        assertEquals(16_384, Files.size(jobs.resolve("jobs.mv.db.damaged")));
    }

    @Test
    void theLauncherShowsTheLastErrorOfAServerThatExits() throws IOException {
        Path good = cluster.distribution().home();
        Path home = cluster.layout().directory().resolve("distribution");
        Files.createDirectories(home.resolve("lib/witness"));
        for (String part : List.of("understudy.war", "config")) {
            Files.createSymbolicLink(home.resolve(part), good.resolve(part));
        }
        try (Stream<Path> libraries = Files.list(good.resolve("lib"))) {
            for (Path library : libraries.filter(one -> !one.endsWith("witness")).toList()) {
                Files.createSymbolicLink(
                        home.resolve("lib").resolve(library.getFileName()), library);
            }
        }
        // The witness lacks most of its jars.
        String jar = "lib/witness/understudy-cluster.jar";
        Files.createSymbolicLink(home.resolve(jar), good.resolve(jar));
        Member witness = cluster.member(Layout.WITNESS);
        witness.install(new BuiltDistribution(home, cluster.distribution().jdk()));

        witness.start();

        Pattern shown =
                Pattern.compile(
                        "last error in \\S+witness.log: .*(ClassNotFoundException|NoClassDefFoundError)");
        Await.until(
                "the launcher shows the error",
                LIMIT,
                witness::lastWords,
                () -> shown.matcher(witness.lastWords()).find());
    }

    private static void writeWithoutBeans(Path war) throws IOException {
        try (OutputStream file = Files.newOutputStream(war);
                ZipOutputStream zip = new ZipOutputStream(file)) {
            zip.putNextEntry(new ZipEntry("index.html"));
            zip.write("nothing here".getBytes(StandardCharsets.US_ASCII));
            zip.closeEntry();
        }
    }
}
