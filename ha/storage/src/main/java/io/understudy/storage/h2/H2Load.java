package io.understudy.storage.h2;

import io.understudy.os.io.ResourceStack;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Scratch;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * A script that comes in, and is run when it is there. It is run with all rights, also on this
 * host's files: whoever calls has made sure where it is from.
 */
final class H2Load implements LoadingDump {

    private final Access access;
    private final H2Files files;
    private final Path target;
    private final Scratch scratch;
    private final Path script;
    private final OutputStream content;

    /**
     * Begins one; the script takes its room in the scratch directory.
     *
     * @param target no file yet
     */
    H2Load(Access access, H2Files files, Path target) throws EngineException {
        this.access = access;
        this.files = files;
        this.target = target;
        this.scratch = Scratch.in(access.scratch());
        this.script = scratch.file("script.sql");
        try {
            this.content = Files.newOutputStream(script);
        } catch (IOException e) {
            scratch.close();
            throw H2Trouble.of(script, e);
        }
    }

    @Override
    public OutputStream content() {
        return content;
    }

    @Override
    public void finish() throws EngineException {
        try {
            content.close();
            if (!whole()) {
                throw new EngineException(
                        Phrase.of("heard.copy-cut", target), Phrase.of("heard.do-other-set"));
            }
            Connection session = H2Sessions.created(access, target);
            try (PreparedStatement run =
                    session.prepareStatement("RUNSCRIPT FROM ? CHARSET 'UTF-8'")) {
                run.setString(1, script.toString());
                run.execute();
            } finally {
                H2Sessions.close(target, session);
            }
            try (FileChannel written = FileChannel.open(target, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            files.adopt(target);
        } catch (SQLException e) {
            throw H2Trouble.of(target, e);
        } catch (IOException e) {
            throw H2Trouble.of(target, e);
        }
    }

    @Override
    public void close() {
        ResourceStack.closeQuietly(content);
        scratch.close();
    }

    private boolean whole() throws IOException {
        byte[] end = H2Dump.END.getBytes(StandardCharsets.UTF_8);
        try (RandomAccessFile file = new RandomAccessFile(script.toFile(), "r")) {
            if (file.length() < end.length) {
                return false;
            }
            byte[] last = new byte[end.length];
            file.seek(file.length() - end.length);
            file.readFully(last);
            return java.util.Arrays.equals(last, end);
        }
    }
}
