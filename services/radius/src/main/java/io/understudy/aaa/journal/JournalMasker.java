package io.understudy.aaa.journal;

import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.part.secret.CommandMask;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Masks the secrets that earlier releases left in the journal's command records.
 *
 * <p>A masked record is padded to its former length, so every position stays valid. A segment is
 * replaced by an atomic rename, so a crash loses nothing and a reader may have it open.
 */
public final class JournalMasker {

    private static final System.Logger LOG = System.getLogger(JournalMasker.class.getName());

    private final Journal journal;
    private final Path progress;
    private final String prefix;
    private boolean done;

    public JournalMasker(Journal journal) {
        this.journal = journal;
        this.progress = journal.directory().resolve("masked");
        this.prefix = journal.id() + " " + CommandMask.VERSION + " ";
    }

    /** Masks the segments that no earlier start has checked. Does nothing once it has succeeded. */
    public void run() {
        if (done) {
            return;
        }
        try {
            long checked = checkedUpTo();
            List<Segment> segments = Segment.in(journal.directory());
            // The last segment is being written, by this release.
            for (int i = 0; i + 1 < segments.size(); i++) {
                if (segments.get(i).start() >= checked) {
                    mask(segments.get(i).file());
                    Files.writeString(
                            PrivateFiles.file(progress), prefix + segments.get(i + 1).start());
                }
            }
            done = true;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "old commands in {0} may still contain secrets; masking will be retried: {1}",
                    journal.directory(),
                    e);
        }
    }

    private long checkedUpTo() throws IOException {
        String text = Files.exists(progress) ? Files.readString(progress) : "";
        String position = text.startsWith(prefix) ? text.substring(prefix.length()) : "";
        return position.matches("\\d{1,18}") ? Long.parseLong(position) : 0;
    }

    private void mask(Path file) throws IOException {
        Path copy = file.resolveSibling("masking.tmp");
        try {
            Files.deleteIfExists(copy);
            if (scan(file, (position, record) -> {})) {
                replace(file, copy);
            }
        } catch (NoSuchFileException e) {
            LOG.log(System.Logger.Level.DEBUG, "the segment has expired meanwhile", e);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private static void replace(Path file, Path copy) throws IOException {
        Files.copy(file, copy);
        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        try (FileChannel out = FileChannel.open(copy, StandardOpenOption.WRITE)) {
            scan(
                    file,
                    (position, record) -> {
                        while (record.hasRemaining()) {
                            out.write(record, position + record.position());
                        }
                    });
            // A segment expires by this time.
            Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
            out.force(true);
        }
        DurableFile.rename(copy, file);
    }

    /** Receives a masked record, with its header, and its offset in the segment. */
    private interface Replacements {
        void put(long position, ByteBuffer record) throws IOException;
    }

    /** Returns whether any record needs masking. Stops at a torn record, as the reader does. */
    private static boolean scan(Path file, Replacements replacements) throws IOException {
        boolean any = false;
        long size = Files.size(file);
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            long position = 0;
            while (position + Journal.HEADER <= size) {
                int length = in.readInt();
                int sum = in.readInt();
                if (length < 0 || length > Journal.LONGEST_RECORD) {
                    break;
                }
                byte[] record = in.readNBytes(length);
                if (record.length < length || checksum(record) != sum) {
                    break;
                }
                Optional<byte[]> masked = masked(record);
                if (masked.isPresent()) {
                    any = true;
                    ByteBuffer framed = ByteBuffer.allocate(Journal.HEADER + length);
                    framed.putInt(length).putInt(checksum(masked.get())).put(masked.get());
                    replacements.put(position, framed.flip());
                }
                position += Journal.HEADER + length;
            }
        }
        return any;
    }

    /** Returns the masked record in the same length; empty if there is nothing to change. */
    private static Optional<byte[]> masked(byte[] record) {
        Optional<CommandRecord> command = CommandRecord.read(record);
        if (command.isEmpty()) {
            return Optional.empty();
        }
        String text = CommandMask.apply(command.get().command());
        byte[] bytes = command.get().withCommand(text).bytes();
        while (bytes.length > record.length) {
            // The secret was shorter than the mask.
            int star = text.lastIndexOf('*');
            text = text.substring(0, star) + text.substring(star + 1);
            bytes = command.get().withCommand(text).bytes();
        }
        byte[] padded = Arrays.copyOf(bytes, record.length);
        return Arrays.equals(padded, record) ? Optional.empty() : Optional.of(padded);
    }

    private static int checksum(byte[] record) {
        CRC32C sum = new CRC32C();
        sum.update(record);
        return (int) sum.getValue();
    }
}
