package io.understudy.cli.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cli.node.Distribution;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives of a real virtual machine, which has a class of these tests to load. */
class ArchiveMakerTest {

    @TempDir private Path directory;
    private ClassArchive archive;
    private ArchiveMaker.Job job;

    /** Says where it was loaded from. */
    static final class Loaded {
        private Loaded() {}

        /** Begins here. */
        public static void main(String[] arguments) {
            System.out.print("loaded");
        }
    }

    @BeforeEach
    void make() throws IOException {
        Path jar = directory.resolve("some.jar");
        String name = Loaded.class.getName().replace('.', '/');
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                var code = Loaded.class.getResourceAsStream("/" + name + ".class")) {
            out.putNextEntry(new JarEntry(name + ".class"));
            code.transferTo(out);
        }
        List<String> program = List.of("-cp", jar.toString());
        archive = new ClassArchive(directory.resolve("cache"), "some", program, List.of(jar));
        Path list =
                Files.writeString(directory.resolve("list"), "java/lang/Object\n" + name + "\nja");
        job = new ArchiveMaker.Job(archive, ClassLists.noted(list), 1);
    }

    private ArchiveMaker maker() {
        return new ArchiveMaker(Distribution.java(), () -> true, List.of(job));
    }

    private String said(String... options) throws IOException, InterruptedException {
        List<String> command =
                Stream.of(
                                Stream.of(Distribution.java()),
                                Stream.of(options),
                                archive.program().stream(),
                                Stream.of(Loaded.class.getName()))
                        .flatMap(words -> words)
                        .toList();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), "UTF-8");
        assertEquals(0, process.waitFor(), said);
        return said;
    }

    @Test
    void whatIsMadeIsMappedAndDamageIsHarmless() throws Exception {
        maker().make(job);
        assertTrue(archive.fits());
        String use = archive.options().get(0);
        String loads = said(use, "-Xlog:class+load");
        assertTrue(loads.contains(Loaded.class.getName() + " source: shared objects file"), loads);
        try (Stream<Path> files = Files.list(archive.directory())) {
            assertEquals(3, files.count(), "archive, stamp and lock");
        }

        try (FileChannel file = FileChannel.open(archive.file(), StandardOpenOption.READ)) {
            Path half = directory.resolve("half");
            try (FileChannel out =
                    FileChannel.open(
                            half, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                file.transferTo(0, file.size() / 2, out);
            }
            assertEquals("loaded", said("-XX:SharedArchiveFile=" + half, "-Xlog:cds*=off"));
        }
        assertEquals(
                "loaded",
                said("-XX:SharedArchiveFile=" + directory.resolve("none"), "-Xlog:cds*=off"));
    }

    @Test
    void whoIsNotTheFirstLeavesItToTheOther() throws Exception {
        Files.createDirectories(archive.directory());
        Path lock = archive.directory().resolve("some.lock");
        try (FileChannel other =
                        FileChannel.open(
                                lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var held = other.lock()) {
            assertTrue(held.isValid());
            maker().make(job);
        }
        assertFalse(archive.fits());
    }

    @Test
    void aDirectoryThatCannotBeMadeLeavesTheMemberAlone() throws Exception {
        Files.writeString(archive.directory(), "a file");
        maker().start().close();
        assertEquals(List.of(), archive.options());
    }
}
