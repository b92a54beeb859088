package io.understudy.cli.database;

import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.storage.postgresql.tools.ClientTools;
import io.understudy.storage.postgresql.tools.DatabaseLogin;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy db shell}: opens psql, or the built-in shell, on a database's primary. */
@Command(name = "shell")
public final class DatabaseShellCommand extends RemoteCommand {

    private static final int SIGINT = 2;
    private static final long SIG_IGN = 1;

    private final InputStream input;

    @Parameters(arity = "0..1", paramLabel = "DATABASE", descriptionKey = "sql.option.database")
    private String database;

    @Option(
            names = {"-c", "--command"},
            paramLabel = "SQL",
            descriptionKey = "sql.option.command")
    private String command;

    public DatabaseShellCommand(Console console, InputStream input) {
        super(console);
        this.input = input;
    }

    @Override
    public Integer call() {
        if (node.json()) {
            throw console.failure(ExitCode.USAGE, "sql.no-json");
        }
        DatabaseLogin login = new DatabaseLocator(console, node).locate(database);
        Optional<ProcessBuilder> shell =
                new ClientTools(console.environment()).shell(login, Optional.ofNullable(command));
        try {
            return shell.isPresent() ? run(shell.get()) : runBuiltIn(login);
        } catch (CharacterCodingException e) {
            throw console.failure(ExitCode.FAILED, "sql.not-utf8");
        } catch (IOException | SQLException e) {
            throw console.failure(ExitCode.FAILED, "sql.session-failed", login, e.getMessage());
        }
    }

    private boolean isInteractive() {
        return command == null && console.terminal();
    }

    private int run(ProcessBuilder shell) throws IOException {
        Process process = shell.inheritIO().start();
        if (isInteractive()) {
            // Ctrl-C cancels a query in psql, and must not end this process under it.
            NativeLibrary.getInstance(Platform.C_LIBRARY_NAME)
                    .getFunction("signal")
                    .invokePointer(new Object[] {SIGINT, Pointer.createConstant(SIG_IGN)});
        }
        return process.onExit().join().exitValue() == 0 ? ExitCode.DONE : ExitCode.FAILED;
    }

    private int runBuiltIn(DatabaseLogin login) throws IOException, SQLException {
        try (Connection connection = login.connect()) {
            if (isInteractive()) {
                console.say("sql.welcome", login);
            }
            new SqlShell(console, connection, isInteractive()).run(new BufferedReader(source()));
        }
        return ExitCode.DONE;
    }

    /** Scripts are UTF-8, like dumps. Other bytes are refused instead of being stored garbled. */
    private Reader source() {
        if (command != null) {
            return new StringReader(command);
        }
        Charset charset =
                isInteractive() && System.console() != null
                        ? System.console().charset()
                        : StandardCharsets.UTF_8;
        return new InputStreamReader(input, charset.newDecoder());
    }
}
