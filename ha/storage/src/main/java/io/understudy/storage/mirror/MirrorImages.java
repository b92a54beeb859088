package io.understudy.storage.mirror;

import io.understudy.cluster.trouble.Trouble;
import io.understudy.host.packages.Packages;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Command;
import io.understudy.storage.data.Retention;
import io.understudy.storage.mirror.block.CopyState;
import io.understudy.storage.mirror.block.Layout;
import io.understudy.storage.mirror.process.DirectFile;
import io.understudy.storage.mirror.process.MirrorMain;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Creates a mirror's first image, and decides on its size. */
public final class MirrorImages {

    private static final long LEAST_SIZE = 1L << 30;

    /** What a growing image leaves free on the host's disk. */
    private static final long SPARE_BYTES = 256L << 20;

    /** As mke2fs makes them by default. */
    private static final long BYTES_PER_INODE = 16 << 10;

    private static final Duration LIMIT = Duration.ofHours(1);

    private MirrorImages() {}

    /** Returns the size of an image that these directories fill by half at most. */
    public static long sizeFor(Collection<Path> directories) throws IOException {
        return rounded(Math.max(LEAST_SIZE, 2 * bytesOf(directories)));
    }

    /**
     * Returns what these directories take in an image, by their size or by their number of files.
     */
    public static long bytesOf(Collection<Path> directories) throws IOException {
        long bytes = 0;
        for (Path directory : directories) {
            bytes +=
                    Math.max(
                            usage(directory, "--block-size=1"),
                            BYTES_PER_INODE * usage(directory, "--inodes"));
        }
        return bytes;
    }

    private static long usage(Path directory, String unit) throws IOException {
        // Files that vanish meanwhile make it fail, but it still has a sum.
        String line =
                Command.of("du", "-sx", unit, directory + "/.")
                        .ignoreErrors()
                        .run(LIMIT)
                        .lastLine();
        return line.matches("\\d+\\s.*") ? Long.parseLong(line.split("\\s", 2)[0]) : 0;
    }

    static long rounded(long bytes) {
        long region = Layout.STANDARD.region();
        return (bytes + region - 1) / region * region;
    }

    /** Returns the next size of an image that is nearly full: twice its size, or all that fits. */
    static long grown(long size, long freeOnHost) {
        long region = Layout.STANDARD.region();
        return Math.min(
                CopyState.MAX_SIZE,
                size + Math.min(size, Math.max(0, freeOnHost - SPARE_BYTES) / region * region));
    }

    /** Makes an empty file system the copy, whole or not at all. */
    static void create(MirrorPlace place, long size) throws IOException {
        if (size > CopyState.MAX_SIZE) {
            throw new PhrasedIOException("mirror.too-large", CopyState.MAX_SIZE >> 40);
        }
        Path incoming = place.copies().freshIncoming();
        Path file = incoming.resolve(MirrorMain.IMAGE);
        try (DirectFile image = new DirectFile(file, thrownToo -> {})) {
            image.allocate(size);
            MountedImage.run(
                    LIMIT,
                    "mke2fs",
                    "-qF",
                    "-t",
                    "ext4",
                    "-b",
                    "4096",
                    "-i",
                    Long.toString(BYTES_PER_INODE),
                    "-I",
                    "256",
                    "-m",
                    "0",
                    // The other host may have an older kernel, so its defaults do not apply.
                    "-O",
                    "none,has_journal,extent,huge_file,flex_bg,metadata_csum,64bit,dir_nlink,extra_isize,sparse_super,large_file,filetype,resize_inode,dir_index,ext_attr",
                    "-E",
                    "nodiscard,lazy_itable_init=0,lazy_journal_init=0",
                    file.toString());
            // It writes zeros by punching holes.
            image.allocate(size);
        }
        ByteBuffer state = ByteBuffer.allocate(2 * CopyState.BYTES);
        CopyState.first(new SecureRandom().nextLong() | 1, size).write(0, state);
        DurableFile.replace(incoming.resolve(MirrorMain.STATE), state.array());
        place.copies().install(Retention.NONE);
        place.copies().prune();
    }

    /** Returns why this host cannot have a mirror. */
    public static Optional<Phrase> obstacle(Path data) {
        for (String device : List.of("/dev/fuse", "/dev/loop-control")) {
            if (!"root".equals(System.getProperty("user.name"))
                    || !Files.isWritable(Path.of(device))) {
                return Optional.of(Phrase.of("mirror.no-device", device));
            }
        }
        if (Command.of(
                        "sh",
                        "-c",
                        "command -v mke2fs && command -v resize2fs && command -v losetup")
                .output(Duration.ofSeconds(20))
                .isEmpty()) {
            return Optional.of(
                    Phrase.of("mirror.no-tools", Packages.installCommand("e2fsprogs", "")));
        }
        try {
            Path trial = Files.createTempFile(data, "mirror", ".trial");
            try (DirectFile file = new DirectFile(trial, thrownToo -> {})) {
                file.allocate(Layout.PAGE);
                file.write(0, Layout.buffer(Layout.PAGE));
            } finally {
                Files.delete(trial);
            }
            return Optional.empty();
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.of(Phrase.of("mirror.no-direct-io", data, Trouble.describe(e)));
        }
    }
}
