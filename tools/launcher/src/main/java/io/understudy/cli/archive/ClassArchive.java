package io.understudy.cli.archive;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/**
 * The archive of one kind of process. It fits one build of the JDK and the same jars in the same
 * place; a stamp beside it says which, and what its bytes add up to: the virtual machine looks at
 * sizes and times, but takes damaged content for good and dies of it.
 *
 * @param directory where it is kept
 * @param kind names it
 * @param program how the process names its jars to the virtual machine: {@code -cp} or {@code -jar}
 * @param jars all that it loads from
 */
public record ClassArchive(Path directory, String kind, List<String> program, List<Path> jars) {

    private static final System.Logger LOG = System.getLogger(ClassArchive.class.getName());

    /**
     * An archive that does not fit is passed over without a word: the command works all the same.
     */
    private static final String SILENT =
            Runtime.version().feature() < 25 ? "-Xlog:cds*=off" : "-Xlog:cds*=off,aot*=off";

    /** Returns the file; {@code bin/understudy} knows the name too. */
    public Path file() {
        return directory.resolve(kind + "-" + System.getProperty("java.version") + ".jsa");
    }

    private Path stamp() {
        return file().resolveSibling(file().getFileName() + ".stamp");
    }

    /** Returns the options by which a virtual machine uses it; none if it does not fit. */
    public List<String> options() {
        return fits() ? List.of("-XX:SharedArchiveFile=" + file(), SILENT) : List.of();
    }

    /**
     * Returns {@link #options()}, or those by which a virtual machine notes what one must hold.
     *
     * @param classes the file for that
     */
    public List<String> options(Path classes) {
        List<String> options = options();
        return options.isEmpty() ? List.of("-XX:DumpLoadedClassList=" + classes) : options;
    }

    /** Returns whether it is there, whole, and for this JDK and these jars. */
    public boolean fits() {
        try {
            return Files.isRegularFile(stamp())
                    && Files.readString(stamp()).equals(fingerprint() + sum(file()));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "no use is made of " + file(), e);
            return false;
        }
    }

    /**
     * Puts a new one in its place. Its content is on the disk before its name and its stamp are: a
     * power cut leaves none rather than half of one.
     */
    void replaceBy(Path fresh) throws IOException {
        String text = fingerprint() + sum(fresh);
        try (FileChannel channel = FileChannel.open(fresh, StandardOpenOption.READ)) {
            channel.force(true);
        }
        Files.deleteIfExists(stamp());
        DurableFile.swap(fresh, file());
        DurableFile.replace(stamp(), text.getBytes(StandardCharsets.UTF_8), DurableFile.READABLE);
    }

    private String fingerprint() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String key : new String[] {"java.home", "java.vm.vendor", "java.vm.version"}) {
            lines.add(System.getProperty(key));
        }
        lines.addAll(program);
        for (Path jar : jars) {
            lines.add(jar + " " + Files.size(jar) + " " + Files.getLastModifiedTime(jar));
        }
        return String.join("\n", lines) + "\n";
    }

    private static long sum(Path file) throws IOException {
        CRC32 sum = new CRC32();
        byte[] buffer = new byte[1 << 18];
        try (InputStream in = Files.newInputStream(file)) {
            for (int read; (read = in.read(buffer)) >= 0; ) {
                sum.update(buffer, 0, read);
            }
        }
        return sum.getValue();
    }
}
