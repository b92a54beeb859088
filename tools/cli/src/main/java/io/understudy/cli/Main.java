package io.understudy.cli;

import io.understudy.cli.help.UsageErrors;
import io.understudy.cli.show.StatusCommand;
import io.understudy.cli.text.CommandTexts;
import io.understudy.host.process.JavaRuntime;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Begins here. */
public final class Main {

    private static final String LANGUAGE = "--lang";

    private Main() {}

    /** Runs the command and ends the process with its exit code. */
    public static void main(String[] arguments) {
        JavaRuntime.launchWithoutHelper();
        // Otherwise picocli searches every jar for Groovy, and loads types that no option has.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
        System.setProperty(
                "java.util.logging.SimpleFormatter.format", "%1$tF %1$tT %4$s %5$s%6$s%n");
        // MariaDB's driver is loaded for any URL. It would print warnings about SLF4J, and each
        // error besides throwing it.
        System.setProperty("mariadb.logging.disable", "true");
        Preloader.startFor(arguments);
        System.exit(run(arguments, console(arguments)));
    }

    /** Runs the command in this process; returns its exit code. */
    public static int run(String[] arguments, Console console) {
        if (arguments.length == 1 && arguments[0].equals("status")) {
            return plainStatus(console);
        }
        return commandLine(arguments, console).execute(arguments);
    }

    /** The most frequent command line has nothing to parse, and picocli is slow to start. */
    private static int plainStatus(Console console) {
        try {
            return new StatusCommand(console).call();
        } catch (RuntimeException e) {
            return failed(e, console);
        }
    }

    static CommandLine commandLine(String[] arguments, Console console) {
        CommandLine line = CommandTree.build(console, arguments);
        line.setOut(writer(console.out()));
        line.setErr(writer(console.err()));
        line.setUsageHelpWidth(80);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setParameterExceptionHandler((e, args) -> wrongUsage(e, console));
        line.setExecutionExceptionHandler((e, command, result) -> failed(e, console));
        return line;
    }

    private static int wrongUsage(ParameterException e, Console console) {
        String command = e.getCommandLine().getCommandSpec().qualifiedName();
        console.show(
                new Failure(
                        ExitCode.USAGE,
                        UsageErrors.text(e, () -> CommandTree.build(console), console.messages()),
                        console.messages().text("usage.next", command)));
        return e.getCommandLine().getCommandSpec().exitCodeOnInvalidInput();
    }

    private static <E extends Exception> int failed(E e, Console console) throws E {
        if (e instanceof Failure failure) {
            console.show(failure);
            return failure.exitCode();
        }
        if (e instanceof InvalidPathException) {
            console.show(console.failure(ExitCode.FAILED, "failure.path", e));
            return ExitCode.FAILED;
        }
        throw e;
    }

    private static Console console(String[] arguments) {
        Charset charset = charset();
        return new Console(
                new PrintStream(new FileOutputStream(FileDescriptor.out), false, charset),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, charset),
                CommandTexts.of(locale(arguments)),
                System.getenv(),
                System.console() != null);
    }

    private static Locale locale(String[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i].startsWith(LANGUAGE + "=")) {
                return CommandTexts.locale(arguments[i].substring(LANGUAGE.length() + 1));
            }
            if (arguments[i].equals(LANGUAGE) && i + 1 < arguments.length) {
                return CommandTexts.locale(arguments[i + 1]);
            }
            if (arguments[i].equals("--")) {
                break;
            }
        }
        return Locale.getDefault();
    }

    /**
     * The terminal's; where the locale says nothing (C, POSIX) UTF-8 rather than question marks.
     */
    private static Charset charset() {
        Charset host = Charset.forName(System.getProperty("native.encoding", "UTF-8"));
        return host.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : host;
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, Charset.defaultCharset()), true);
    }
}
