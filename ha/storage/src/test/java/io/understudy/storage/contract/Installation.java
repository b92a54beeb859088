package io.understudy.storage.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.DatabaseConfiguration.Engine;
import io.understudy.host.Wait;
import io.understudy.os.process.Account;
import io.understudy.os.process.ProcessId;
import io.understudy.storage.adoption.ServerKind;
import io.understudy.storage.data.CopyProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** A database server as a site has it before its adoption, in a directory of the test. */
abstract class Installation {

    final Path home;
    final int port;

    Installation(Path home, int port) {
        this.home = home;
        this.port = port;
    }

    abstract Engine engine();

    /** The operating system's account of the server, if the test runs as root. */
    abstract String owner();

    abstract Path programs();

    abstract Path configFile();

    /** Creates the configuration, and the data with a database and an account "app". */
    abstract void create() throws Exception;

    /** Starts the server as its distribution would, and returns when it accepts connections. */
    abstract void start() throws Exception;

    /** Runs SQL as the local administrator in the database "app". */
    abstract String admin(String sql) throws Exception;

    /** Dumps the whole server with its accounts, but not the table that {@link Writers} fill. */
    abstract void dump(Path file) throws Exception;

    /** Loads such a dump as the manual describes it. */
    abstract void restore(Path file) throws Exception;

    abstract ServerKind checks();

    /** Sets up the engine's own synchronous replication, as its manual describes it. */
    abstract void replicateTo(Installation standby, String address) throws Exception;

    /** Stops the server that {@link #start} has started. */
    void stop() throws Exception {
        CopyProcesses.serversIn(data()).forEach(ProcessId::terminate);
        Wait.until(
                "the server's end",
                EnginePair.LIMIT,
                () -> CopyProcesses.serversIn(data()).isEmpty());
    }

    void configure(String lines) throws IOException {
        Files.writeString(configFile(), lines, StandardOpenOption.APPEND);
    }

    Path data() {
        return home.resolve("data");
    }

    Adoption adoption() {
        return new Adoption(
                data().toString(),
                Optional.of(configFile().toString()),
                Optional.of(programs().toString()),
                Optional.empty());
    }

    void prepareHome() throws IOException {
        Files.createDirectories(configFile().getParent());
        for (Path path = home; path.getNameCount() > 1; path = path.getParent()) {
            path.toFile().setExecutable(true, false);
        }
        if (Account.isRoot()) {
            new Account(owner(), owner()).own(home);
        }
    }

    ProcessBuilder asOwner(Object... command) throws IOException {
        Optional<Account> account =
                Optional.of(new Account(owner(), owner())).filter(one -> Account.isRoot());
        List<String> words = new ArrayList<>();
        account.ifPresent(
                one ->
                        words.addAll(
                                List.of(
                                        "setpriv",
                                        "--reuid=" + one.user(),
                                        "--regid=" + one.group(),
                                        "--clear-groups")));
        Stream.of(command).map(Object::toString).forEach(words::add);
        return new ProcessBuilder(words).directory(home.toFile()).redirectErrorStream(true);
    }

    static String run(ProcessBuilder command) throws Exception {
        Path file = Files.createTempFile("understudy-output", ".txt");
        try {
            Process process =
                    command.redirectErrorStream(true).redirectOutput(file.toFile()).start();
            // A commit waits for ever if the synchronous standby is gone.
            boolean ended = process.waitFor(3, TimeUnit.MINUTES);
            String output = new String(Files.readAllBytes(file), UTF_8);
            if (!ended) {
                process.destroyForcibly();
                throw new TimeoutException(command.command() + " hung: " + output);
            }
            if (process.exitValue() != 0) {
                throw new IOException(command.command() + " failed: " + output);
            }
            return output.strip();
        } finally {
            Files.delete(file);
        }
    }

    /** Creates a key and its certificate in one file. */
    Path certificate() throws Exception {
        Path file = home.resolve("server.pem");
        run(
                asOwner(
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "rsa:2048",
                        "-nodes",
                        "-subj",
                        "/CN=test",
                        "-keyout",
                        file,
                        "-out",
                        file));
        return file;
    }
}
