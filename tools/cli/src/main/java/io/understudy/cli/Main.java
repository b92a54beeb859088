package io.understudy.cli;

import io.understudy.cli.aaa.AaaCommands;
import io.understudy.cli.act.ActionCommand;
import io.understudy.cli.act.AdmitCommand;
import io.understudy.cli.act.ApplyCommand;
import io.understudy.cli.act.DatabaseReleaseCommand;
import io.understudy.cli.act.FailoverCommand;
import io.understudy.cli.act.FileSyncCommand;
import io.understudy.cli.act.HoldCommand;
import io.understudy.cli.act.LoginCommand;
import io.understudy.cli.act.MoveCommand;
import io.understudy.cli.act.PairCommand;
import io.understudy.cli.act.ReadmitCommand;
import io.understudy.cli.act.ReleaseCommand;
import io.understudy.cli.act.RemoveCommand;
import io.understudy.cli.act.ServiceActCommand;
import io.understudy.cli.act.ServicePullCommand;
import io.understudy.cli.act.SetAsideDropCommand;
import io.understudy.cli.act.SetAsideListCommand;
import io.understudy.cli.act.StoreResetCommand;
import io.understudy.cli.act.UnpairCommand;
import io.understudy.cli.alarm.AlarmsCommand;
import io.understudy.cli.alarm.CheckCommand;
import io.understudy.cli.arbiter.ArbiterCommands;
import io.understudy.cli.backup.ClusterBackupCommands;
import io.understudy.cli.backup.CompareCommand;
import io.understudy.cli.certificate.CertificateCommands;
import io.understudy.cli.config.ConfigCommands;
import io.understudy.cli.copy.CopyCommands;
import io.understudy.cli.database.DatabaseDumpCommand;
import io.understudy.cli.database.DatabaseShellCommand;
import io.understudy.cli.demo.DemoCommand;
import io.understudy.cli.demo.DemoWriterCommand;
import io.understudy.cli.devices.DevicesCommand;
import io.understudy.cli.explain.ExplainCommand;
import io.understudy.cli.explain.ReplayCommand;
import io.understudy.cli.help.CommandList;
import io.understudy.cli.help.CompletionCommand;
import io.understudy.cli.help.HelpCommand;
import io.understudy.cli.help.ManualCommand;
import io.understudy.cli.help.UsageErrors;
import io.understudy.cli.licences.LicencesCommand;
import io.understudy.cli.node.ClearCommand;
import io.understudy.cli.node.NodeCommand;
import io.understudy.cli.node.NodeStopCommand;
import io.understudy.cli.node.StandInCommand;
import io.understudy.cli.node.WitnessCommand;
import io.understudy.cli.notice.NoticeCommands;
import io.understudy.cli.people.PeopleCommands;
import io.understudy.cli.presence.PresenceCommand;
import io.understudy.cli.presence.UserCommands;
import io.understudy.cli.procedure.RehearseCommands;
import io.understudy.cli.procedure.UpgradeCommand;
import io.understudy.cli.publish.PublishCheckCommand;
import io.understudy.cli.radius.RadiusCommand;
import io.understudy.cli.services.ServiceCommands;
import io.understudy.cli.setup.InviteCommand;
import io.understudy.cli.setup.JoinCommand;
import io.understudy.cli.setup.SetupCommand;
import io.understudy.cli.show.AuditCommand;
import io.understudy.cli.show.AuthorityCommand;
import io.understudy.cli.show.DatabaseStatusCommand;
import io.understudy.cli.show.EventsCommand;
import io.understudy.cli.show.InfoCommand;
import io.understudy.cli.show.LogCommand;
import io.understudy.cli.show.MovesCommand;
import io.understudy.cli.show.StatusCommand;
import io.understudy.cli.split.SplitCommands;
import io.understudy.cli.support.SupportCommand;
import io.understudy.cli.text.CommandTexts;
import io.understudy.cli.witness.WitnessCommands;
import io.understudy.core.view.SavedInfos;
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
import java.util.function.Predicate;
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
        CommandLine line = commandsFor(arguments.length > 0 ? arguments[0] : "", console);
        line.setResourceBundle(console.messages().bundle());
        line.setOut(writer(console.out()));
        line.setErr(writer(console.err()));
        line.setUsageHelpWidth(80);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setParameterExceptionHandler((e, args) -> wrongUsage(e, console));
        line.setExecutionExceptionHandler((e, command, result) -> failed(e, console));
        return line;
    }

    /** Builds only what the first argument needs: building every command doubles the start time. */
    private static CommandLine commandsFor(String first, Console console) {
        CommandLine line = commands(console, first::equals);
        if (!line.getSubcommands().containsKey(first)) {
            line = commands(console, name -> true);
            line.addSubcommand(new HelpCommand());
            line.addSubcommand(new CompletionCommand(console));
            line.addSubcommand(new ManualCommand(console));
            CommandList.install(line, console.messages());
        }
        return line;
    }

    /** Returns the commands whose name is {@code needed}. */
    private static CommandLine commands(Console console, Predicate<String> needed) {
        CommandTree tree = new CommandTree(new CommandLine(new Understudy()), console, needed);
        tree.add("status", StatusCommand::new);
        tree.add("alarms", AlarmsCommand::create);
        tree.add("check", CheckCommand::new);
        if (tree.root().getSubcommands().size() == 1) {
            // One of these is being run. Even linking the references below would delay it.
            return tree.root();
        }
        tree.add("demo", DemoCommand::new);
        tree.add("demo-writer", DemoWriterCommand::new);
        tree.add("node", Main::nodeCommands);
        tree.add("witness", c -> WitnessCommands.addTo(new CommandLine(new WitnessCommand(c)), c));
        tree.addAll(ArbiterCommands::add, "arbiter");
        tree.add("publish", PublishCheckCommand::group);
        tree.add("radius", RadiusCommand::new);
        tree.add("devices", DevicesCommand::new);
        tree.add("licences", LicencesCommand::create);
        tree.add("presence", PresenceCommand::new);
        tree.add("setup", c -> new SetupCommand(c, System.in));
        tree.add("invite", InviteCommand::new);
        tree.add("join", JoinCommand::new);
        tree.add("apply", ApplyCommand::new);
        tree.add("config", ConfigCommands::create);
        tree.add("ha-info", c -> new InfoCommand(c, "ha-info", SavedInfos::ha));
        tree.add("server-info", c -> new InfoCommand(c, "server-info", SavedInfos::server));
        tree.add("authority", AuthorityCommand::new);
        tree.add("login", LoginCommand::new);
        tree.add("events", EventsCommand::new);
        tree.add("audit", AuditCommand::new);
        tree.add("support", SupportCommand::new);
        tree.add("moves", MovesCommand::new);
        tree.add("explain", ExplainCommand::new);
        tree.add("replay", ReplayCommand::new);
        tree.add("switchover", c -> new MoveCommand(c, "switchover"));
        tree.add("failover", FailoverCommand::new);
        tree.add("failback", c -> new MoveCommand(c, "fallback"));
        tree.add("fallback", c -> hidden(new MoveCommand(c, "fallback")));
        tree.add("recover", c -> new ActionCommand(c, "recover"));
        tree.add("rehearse", RehearseCommands::create);
        tree.add("upgrade", UpgradeCommand::create);
        tree.add("hold", HoldCommand::new);
        tree.add("release", ReleaseCommand::new);
        tree.add("pair", PairCommand::new);
        tree.add("unpair", UnpairCommand::new);
        tree.add("db", Main::databaseCommands);
        tree.add(
                "files",
                c -> new CommandLine(new CommandGroup()).addSubcommand(new FileSyncCommand(c)));
        tree.addAll(SplitCommands::add, "split");
        tree.addAll(ClusterBackupCommands::add, "cluster-backup");
        tree.addAll(CopyCommands::add, "backup", "restore", "preflight", "import");
        tree.add("service", Main::serviceCommands);
        tree.addAll(ServiceCommands::add, "services", "enable", "disable");
        tree.add("log", LogCommand::new);
        tree.add("stand-in", c -> hidden(new StandInCommand(c)));
        tree.add("readmit", ReadmitCommand::new);
        tree.add("store", c -> hidden(new CommandGroup()).addSubcommand(new StoreResetCommand(c)));
        tree.addAll(PeopleCommands::add, "people");
        tree.addAll(CertificateCommands::add, "certificates");
        tree.addAll(NoticeCommands::add, "notices");
        tree.addAll(UserCommands::addTo, "users");
        tree.addAll(AaaCommands::addTo, "aaa");
        return tree.root();
    }

    private static CommandLine nodeCommands(Console console) {
        CommandLine nodes = new CommandLine(new NodeCommand(console));
        nodes.addSubcommand(new RemoveCommand(console));
        nodes.addSubcommand(new AdmitCommand(console));
        nodes.addSubcommand(new ClearCommand(console));
        nodes.addSubcommand(new NodeStopCommand(console));
        return nodes;
    }

    private static CommandLine databaseCommands(Console console) {
        CommandLine databases = new CommandLine(new CommandGroup());
        databases.addSubcommand(new DatabaseStatusCommand(console));
        databases.addSubcommand(new DatabaseShellCommand(console, System.in));
        databases.addSubcommand(new DatabaseDumpCommand(console));
        databases.addSubcommand("resync", new ActionCommand(console, "resync"));
        databases.addSubcommand(new SetAsideListCommand(console));
        databases.addSubcommand(new SetAsideDropCommand(console));
        databases.addSubcommand(new CompareCommand(console));
        databases.addSubcommand(new DatabaseReleaseCommand(console));
        return databases;
    }

    private static CommandLine serviceCommands(Console console) {
        CommandLine services = new CommandLine(new CommandGroup());
        services.addSubcommand("start", new ServiceActCommand(console, "start", "RUNNING"));
        services.addSubcommand("stop", new ServiceActCommand(console, "stop", "STOPPED"));
        services.addSubcommand("restart", new ServiceActCommand(console, "restart", "RUNNING"));
        services.addSubcommand("pull", new ServicePullCommand(console));
        return services.addSubcommand(new LogCommand(console));
    }

    /** Returns a command that is kept for old scripts: it works, but no help lists it. */
    private static CommandLine hidden(Object command) {
        CommandLine line = new CommandLine(command);
        line.getCommandSpec().usageMessage().hidden(true);
        return line;
    }

    private static int wrongUsage(ParameterException e, Console console) {
        String command = e.getCommandLine().getCommandSpec().qualifiedName();
        console.show(
                new Failure(
                        ExitCode.USAGE,
                        UsageErrors.text(e, console.messages()),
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
