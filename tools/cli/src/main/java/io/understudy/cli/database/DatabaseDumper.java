package io.understudy.cli.database;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.core.database.PostgresRelease;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.postgresql.tools.ClientTools;
import io.understudy.storage.postgresql.tools.DatabaseLogin;
import io.understudy.storage.postgresql.tools.DumpFormat;
import io.understudy.storage.postgresql.tools.SqlDumpWriter;
import io.understudy.storage.postgresql.tools.UnsupportedObjectsException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Dumps a database with the host's pg_dump, or with {@link SqlDumpWriter} if it has none. */
public final class DatabaseDumper {

    private static final int BUFFER_BYTES = 64 * 1024;

    private final Console console;

    public DatabaseDumper(Console console) {
        this.console = console;
    }

    /**
     * Writes the dump to a file that only its owner can read. The file appears complete and durable
     * or not at all; an existing one is replaced only then.
     *
     * @throws Failure if the dump fails
     */
    public void dump(DatabaseLogin login, Path file, DumpFormat format) {
        Path target = file.toAbsolutePath();
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            throw console.failure(ExitCode.FAILED, "sql.output-not-a-file", file);
        }
        try {
            Path partial = Files.createTempFile(target.getParent(), ".understudy-dump-", ".part");
            partial.toFile().deleteOnExit();
            try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                write(login, format, Channels.newOutputStream(channel));
                channel.force(true);
                DurableFile.rename(partial, target);
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "sql.output-failed", file, e);
        }
    }

    /** Writes the dump to standard output. */
    void dumpToStandardOutput(DatabaseLogin login, DumpFormat format) {
        try {
            write(login, format, new CheckedOutput(console.out()));
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "sql.stdout-failed");
        }
    }

    private void write(DatabaseLogin login, DumpFormat format, OutputStream target)
            throws IOException {
        OutputStream out = new BufferedOutputStream(target, BUFFER_BYTES);
        Optional<ProcessBuilder> pgDump =
                new ClientTools(console.environment()).dump(login, format);
        if (pgDump.isPresent()) {
            run(pgDump.get(), login, out);
        } else if (format == DumpFormat.PLAIN) {
            writeScript(login, out);
        } else {
            throw console.failure(ExitCode.FAILED, "sql.needs-pg-dump", PostgresRelease.MAJOR);
        }
        out.flush();
    }

    private void writeScript(DatabaseLogin login, OutputStream out) throws IOException {
        try (Connection connection = login.connect()) {
            new SqlDumpWriter(connection, out).write();
        } catch (UnsupportedObjectsException e) {
            throw console.failure(
                    ExitCode.FAILED,
                    "sql.unsupported-objects",
                    login.database(),
                    e.getMessage(),
                    PostgresRelease.MAJOR);
        } catch (SQLException e) {
            throw console.failure(ExitCode.FAILED, "sql.dump-failed", login, e.getMessage());
        }
    }

    private void run(ProcessBuilder builder, DatabaseLogin login, OutputStream out)
            throws IOException {
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (InputStream dump = process.getInputStream()) {
            dump.transferTo(out);
            int exitCode = process.onExit().join().exitValue();
            if (exitCode != 0) {
                String cause =
                        console.messages()
                                .text("sql.exit-code", builder.command().get(0), exitCode);
                throw console.failure(ExitCode.FAILED, "sql.dump-failed", login, cause);
            }
        } finally {
            process.destroy();
        }
    }

    /** Throws the errors that a {@link PrintStream} only records. */
    private static final class CheckedOutput extends OutputStream {

        private final PrintStream out;

        CheckedOutput(PrintStream out) {
            this.out = out;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            if (out.checkError()) {
                throw new IOException("standard output is closed or full");
            }
        }
    }
}
