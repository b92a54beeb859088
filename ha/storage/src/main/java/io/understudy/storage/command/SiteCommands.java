package io.understudy.storage.command;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Scratch;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Runs the site's commands for one database, as the account that the group file names. */
record SiteCommands(ColdDatabase.Commands commands, Access access) {
    /** The exit status by which the backup command says that there is no database yet. */
    private static final int NO_DATABASE = 3;

    private static final Duration LIMIT = Duration.ofHours(24);

    /** Writes a backup into a new file; returns false if there is no database. */
    boolean backUp(Path file) throws EngineException, IOException {
        try (Scratch scratch = Scratch.in(file.getParent())) {
            Path written = scratch.file("backup");
            own(written.getParent());
            CommandResult result = run("backup", commands.backup(), written);
            if (!result.timedOut() && result.status() == NO_DATABASE) {
                return false;
            }
            require("backup", result);
            if (!Files.isRegularFile(written, LinkOption.NOFOLLOW_LINKS)
                    || Files.size(written) == 0) {
                throw new EngineException(
                        Phrase.of("command.no-file", access.database()),
                        Phrase.of("command.correct", "backup"));
            }
            keep(written, file);
            return true;
        }
    }

    /** Renames a file once its content is on disk. */
    static void keep(Path file, Path name) throws IOException {
        try (FileChannel content =
                FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            content.force(true);
        }
        DurableFile.rename(file, name);
    }

    void restore(Path file) throws EngineException {
        require("restore", run("restore", commands.restore(), file));
    }

    void verify(Path file) throws EngineException {
        require("verify", run("verify", commands.verify(), file));
    }

    /** Throws unless each command's program is installed. */
    void requirePrograms() throws EngineException {
        for (List<String> command :
                List.of(commands.backup(), commands.restore(), commands.verify())) {
            String program = command.get(0);
            if (program.contains("/")
                    ? !Files.isExecutable(Path.of(program))
                    : ProgramSearch.ofPath().all(program).isEmpty()) {
                throw new EngineException(
                        Phrase.of("heard.copy-no-program", program), Phrase.of("command.install"));
            }
        }
    }

    void own(Path path) throws IOException {
        if (!access.user().isEmpty()) {
            Files.getFileAttributeView(
                            path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setOwner(
                            path.getFileSystem()
                                    .getUserPrincipalLookupService()
                                    .lookupPrincipalByName(access.user()));
        }
    }

    private CommandResult run(String key, List<String> words, Path file) throws EngineException {
        List<String> all = new ArrayList<>(List.of("env", "--chdir=/"));
        if (!access.user().isEmpty()) {
            all.addAll(List.of("runuser", "-u", access.user(), "--"));
        }
        all.addAll(words);
        Command command = Command.of(all);
        command.environment().keySet().retainAll(Set.of("PATH", "HOME", "LANG"));
        command.environment().put("UNDERSTUDY_BACKUP_FILE", file.toString());
        command.environment().put("UNDERSTUDY_DATABASE_NAME", access.database());
        try {
            return command.run(LIMIT);
        } catch (IOException e) {
            throw failed(key, Phrase.cause(e), e);
        }
    }

    private void require(String key, CommandResult result) throws EngineException {
        if (result.timedOut()) {
            throw failed(key, Phrase.of("storage.took-too-long", LIMIT.toMinutes()), null);
        }
        if (!result.succeeded()) {
            throw failed(
                    key, Phrase.of("command.status", result.status(), result.lastLine()), null);
        }
    }

    private EngineException failed(String key, Phrase why, Exception cause) {
        return new EngineException(
                Phrase.of("command.failed", key, access.database(), why),
                Phrase.of("command.correct", key),
                cause);
    }
}
