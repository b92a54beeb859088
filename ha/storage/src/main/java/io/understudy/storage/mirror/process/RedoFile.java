package io.understudy.storage.mirror.process;

import io.understudy.os.files.DurableFile;
import io.understudy.storage.mirror.block.Layout;
import io.understudy.storage.mirror.block.Message;
import io.understudy.storage.mirror.block.RedoLog;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A redo log in a file, which a rename commits. */
final class RedoFile implements RedoLog {

    /** Keeps the last sync short, and the page cache small. */
    private static final long SYNC_EVERY = 16 << 20;

    private static final long SPARE_BYTES = 256 << 20;
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path collected;
    private final Path committed;
    private final Consumer<IOException> failed;
    private final byte[] scratch = new byte[Layout.STANDARD.chunk()];
    private final ByteBuffer data = Layout.buffer(scratch.length);
    private FileOutputStream file;
    private DataOutputStream out;
    private long unsynced;

    /**
     * @param failed is told first of a failure that may leave a log half applied
     */
    RedoFile(Path directory, Consumer<IOException> failed) {
        collected = directory.resolve("catch-up.part");
        committed = directory.resolve("catch-up");
        this.failed = failed;
    }

    @Override
    public boolean hasRoom(long bytes) throws IOException {
        return Files.getFileStore(collected.getParent()).getUsableSpace() > bytes + SPARE_BYTES;
    }

    @Override
    public void append(Message message) throws IOException {
        if (file == null) {
            file = new FileOutputStream(collected.toFile());
            out = new DataOutputStream(new BufferedOutputStream(file, BUFFER_BYTES));
        }
        message.write(out, scratch);
        unsynced += message.data().limit();
        if (unsynced >= SYNC_EVERY || message.type() == Message.Type.CHECKPOINT) {
            out.flush();
            file.getFD().sync();
            unsynced = 0;
        }
    }

    @Override
    public void commit() throws IOException {
        closeFile();
        try {
            DurableFile.rename(collected, committed);
        } catch (IOException e) {
            failed.accept(e);
            throw e;
        }
    }

    private void closeFile() throws IOException {
        FileOutputStream open = file;
        file = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void discard() throws IOException {
        closeFile();
        Files.deleteIfExists(collected);
        DurableFile.syncDirectory(collected.getParent());
    }

    @Override
    public void replay(Reader reader) throws IOException {
        if (!Files.exists(committed)) {
            return;
        }
        try (DataInputStream in =
                new DataInputStream(
                        new BufferedInputStream(Files.newInputStream(committed), BUFFER_BYTES))) {
            Message message;
            do {
                message = Message.read(in, scratch, data);
                reader.accept(message);
            } while (message.type() != Message.Type.CHECKPOINT);
            Files.delete(committed);
            DurableFile.syncDirectory(committed.getParent());
        } catch (IOException e) {
            failed.accept(e);
            throw e;
        }
    }
}
