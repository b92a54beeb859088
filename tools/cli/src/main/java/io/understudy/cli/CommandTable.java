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
import io.understudy.cli.backup.CompareCommand;
import io.understudy.cli.backup.CoverageCommand;
import io.understudy.cli.backup.CreateBackupCommand;
import io.understudy.cli.backup.DiscardCommand;
import io.understudy.cli.backup.ExportDatabaseCommand;
import io.understudy.cli.backup.RecoverCommand;
import io.understudy.cli.backup.ReplaceLiveCommand;
import io.understudy.cli.backup.RestoreClusterCommand;
import io.understudy.cli.backup.RestoreDatabaseCommand;
import io.understudy.cli.backup.ScheduleBackupCommand;
import io.understudy.cli.backup.VerifyBackupCommand;
import io.understudy.cli.certificate.CertificateCommands;
import io.understudy.cli.config.ConfigCommands;
import io.understudy.cli.copy.BackupRunCommand;
import io.understudy.cli.copy.CopiesCommand;
import io.understudy.cli.copy.DrillCommand;
import io.understudy.cli.copy.ImportCommand;
import io.understudy.cli.copy.PreflightCommand;
import io.understudy.cli.copy.RestoreBackCommand;
import io.understudy.cli.copy.RestoreRunCommand;
import io.understudy.cli.copy.SetsCommand;
import io.understudy.cli.copy.StopCommand;
import io.understudy.cli.daemon.Daemon;
import io.understudy.cli.daemon.DaemonCommand;
import io.understudy.cli.database.DatabaseDumpCommand;
import io.understudy.cli.database.DatabaseShellCommand;
import io.understudy.cli.demo.DemoCommand;
import io.understudy.cli.demo.DemoWriterCommand;
import io.understudy.cli.devices.DevicesCommand;
import io.understudy.cli.explain.ExplainCommand;
import io.understudy.cli.explain.ReplayCommand;
import io.understudy.cli.freeradius.FreeRadiusImportCommand;
import io.understudy.cli.keepalived.KeepalivedImportCommand;
import io.understudy.cli.licences.LicencesCommand;
import io.understudy.cli.node.ClearCommand;
import io.understudy.cli.node.NodeCommand;
import io.understudy.cli.node.NodeStopCommand;
import io.understudy.cli.node.StandInCommand;
import io.understudy.cli.node.WitnessCommand;
import io.understudy.cli.notice.NoticeCommands;
import io.understudy.cli.people.PeopleCommands;
import io.understudy.cli.presence.UserCommands;
import io.understudy.cli.procedure.RehearseCommands;
import io.understudy.cli.procedure.TasksCommand;
import io.understudy.cli.procedure.UpgradeCommand;
import io.understudy.cli.protect.DatabaseRestartCommand;
import io.understudy.cli.protect.ProtectCommand;
import io.understudy.cli.protect.RecoverFilesCommand;
import io.understudy.cli.protect.UnprotectCommand;
import io.understudy.cli.publish.PublishCheckCommand;
import io.understudy.cli.services.DisableCommand;
import io.understudy.cli.services.EnableCommand;
import io.understudy.cli.services.ListCommand;
import io.understudy.cli.services.ServiceCaCommand;
import io.understudy.cli.services.SettingsCommand;
import io.understudy.cli.services.TestCommand;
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
import io.understudy.cli.show.NodeListCommand;
import io.understudy.cli.show.StatusCommand;
import io.understudy.cli.show.StatusScreen;
import io.understudy.cli.split.SplitCommands;
import io.understudy.cli.support.SupportCommand;
import io.understudy.cli.witness.WitnessCommands;
import io.understudy.core.view.SavedInfos;
import java.util.List;
import java.util.function.Function;

/** Every command with its path and its released spellings, in the order of the help. */
final class CommandTable {
    private static final Function<Console, Object> GROUP = console -> new CommandGroup();

    private CommandTable() {}

    static void declare(CommandTree tree) {
        tree.section("monitoring");
        tree.add("status", StatusCommand::new);
        tree.add("alarms", AlarmsCommand::create);
        tree.add("alarms check", CheckCommand::new, "check");
        if (tree.hasInvokedCommand()) {
            // Monitoring systems repeat these. Even linking the references below would delay them.
            return;
        }
        tree.add("explain", ExplainCommand::new);
        tree.add("events", EventsCommand::new);
        tree.add("alerts", NoticeCommands::new, "notices");
        failover(tree);
        setup(tree);
        administration(tree);
        data(tree);
        services(tree);
        hidden(tree);
    }

    private static void failover(CommandTree tree) {
        tree.section("failover");
        tree.add("switchover", c -> new MoveCommand(c, "switchover"));
        tree.add("failover", FailoverCommand::new);
        tree.add("failback", c -> new MoveCommand(c, "fallback"), "fallback");
        tree.add("instance", GROUP, "files");
        tree.add("instance recover", c -> new ActionCommand(c, "recover"), "recover");
        tree.add("instance maintenance", GROUP);
        tree.add("instance maintenance on", HoldCommand::new, "hold");
        tree.add("instance maintenance off", ReleaseCommand::new, "release");
        tree.add("instance history", MovesCommand::new, "moves");
        tree.add("instance rehearse", RehearseCommands::create, "rehearse");
        tree.add("instance publish", PublishCheckCommand::group, "publish");
        tree.add("instance split", SplitCommands::new, "split");
        tree.add("instance replay", ReplayCommand::new, "replay");
        tree.add("instance sync-files", FileSyncCommand::new, "files sync");
        tree.add("instance recover-files", RecoverFilesCommand::new, "files recover");
        tree.add("instance unprotect", UnprotectCommand::new);
    }

    private static void setup(CommandTree tree) {
        tree.section("setup");
        tree.add("demo", c -> new DemoCommand(c, StatusScreen::lines));
        tree.add("setup", c -> new SetupCommand(c, System.in));
        tree.add("join", JoinCommand::new);
        tree.add("protect", ProtectCommand::new);
        tree.add("config", ConfigCommands::create);
        tree.add("config apply", ApplyCommand::new, "apply");
        tree.add("config import", GROUP);
        tree.add("config import dbman", ImportCommand::new, "import");
        tree.add("config import keepalived", KeepalivedImportCommand::new, "import keepalived");
    }

    private static void administration(CommandTree tree) {
        tree.section("administration");
        tree.add("cluster", GROUP);
        tree.add("cluster invite", InviteCommand::new, "invite");
        tree.add("cluster pair", PairCommand::new, "pair");
        tree.add("cluster unpair", UnpairCommand::new, "unpair");
        tree.add("cluster witness", GROUP);
        tree.add("cluster witness add", WitnessCommands.Add::new, "witness add");
        tree.add("cluster witness remove", WitnessCommands.Remove::new, "witness remove");
        tree.add("cluster witness status", WitnessCommands.Show::new, "witness status");
        tree.add("cluster arbiter", ArbiterCommands::create, "arbiter");
        tree.add("cluster upgrade", UpgradeCommand::create, "upgrade");
        tree.add("cluster support", SupportCommand::new, "support");
        tree.add("cluster info", c -> new InfoCommand(c, "ha-info", SavedInfos::ha), "ha-info");
        tree.add("cluster tasks", TasksCommand::new);
        tree.add("node", NodeCommand::group);
        tree.add("node list", NodeListCommand::new);
        tree.add("node stop", NodeStopCommand::new);
        tree.add("node remove", RemoveCommand::new);
        tree.add("node admit", AdmitCommand::new);
        tree.add("node clear", ClearCommand::new);
        tree.add(
                "node info",
                c -> new InfoCommand(c, "server-info", SavedInfos::server),
                "server-info");
        tree.add("node repair-vote", ReadmitCommand::new, "readmit");
        tree.add("node run", NodeCommand::new);
        tree.add("node run-witness", WitnessCommand::new, "witness");
        tree.add("access", GROUP);
        tree.add("access users", PeopleCommands::users, "people");
        tree.add("access tokens", PeopleCommands::tokens, "people token");
        tree.add("access ldap", PeopleCommands::ldap, "people directory");
        tree.add("access oidc", PeopleCommands::oidc, "people provider");
        tree.add("access certificates", CertificateCommands::new, "certificates");
        tree.add("access ca", AuthorityCommand::new, "authority");
        tree.add("access trust", LoginCommand::new, "login");
        tree.add("access audit", AuditCommand::new, "audit");
    }

    private static void data(CommandTree tree) {
        tree.section("data");
        tree.add("db", GROUP);
        tree.add("db status", DatabaseStatusCommand::new);
        tree.add("db shell", c -> new DatabaseShellCommand(c, System.in));
        tree.add("db dump", DatabaseDumpCommand::new);
        tree.add("db restart", DatabaseRestartCommand::new);
        tree.add("db resync", c -> new ActionCommand(c, "resync"));
        tree.add("db set-aside", SetAsideListCommand::new);
        tree.add("db drop-set-aside", SetAsideDropCommand::new);
        tree.add("db compare", CompareCommand::new);
        tree.add("db release", DatabaseReleaseCommand::new);
        tree.add("backup", GROUP, "cluster-backup");
        tree.add("backup status", CopiesCommand::new);
        tree.add("backup coverage", CoverageCommand::new, "cluster-backup coverage");
        tree.add("backup schedule", ScheduleBackupCommand::new, "cluster-backup schedule");
        tree.add("backup run", BackupRunCommand::new, "cluster-backup run");
        tree.add("backup list", SetsCommand::new, "cluster-backup list");
        tree.add("backup drill", DrillCommand::new, "cluster-backup drill");
        tree.add("backup restore", RecoverCommand::new, "cluster-backup recover");
        tree.add("backup replace-live", ReplaceLiveCommand::new, "cluster-backup replace-live");
        tree.add("backup discard", DiscardCommand::new, "cluster-backup discard");
        tree.add("backup create", CreateBackupCommand::new, "cluster-backup create");
        tree.add("backup verify", VerifyBackupCommand::new, "cluster-backup verify");
        tree.add("backup export", ExportDatabaseCommand::new, "cluster-backup export");
        tree.add("backup open", RestoreDatabaseCommand::new, "cluster-backup restore-database");
        tree.add("backup restore-cluster", RestoreClusterCommand::new, "cluster-backup restore");
        tree.add("backup standby", GROUP, "restore");
        tree.add("backup standby restore", RestoreRunCommand::new, "restore run");
        tree.add("backup standby undo", RestoreBackCommand::new, "restore back");
        tree.add("backup standby check", PreflightCommand::new, "preflight");
        tree.add("backup stop", StopCommand::new);
    }

    private static void services(CommandTree tree) {
        tree.section("services");
        tree.add("service", GROUP);
        tree.add("service list", ListCommand::new, "services");
        tree.add("service enable", EnableCommand::new, "enable");
        tree.add("service disable", DisableCommand::new, "disable");
        tree.add("service settings", SettingsCommand::new, "services settings");
        tree.add("service test", TestCommand::new, "services test");
        tree.add("service ca", ServiceCaCommand::new, "services authority");
        tree.add("service start", c -> new ServiceActCommand(c, "start", "RUNNING"));
        tree.add("service stop", c -> new ServiceActCommand(c, "stop", "STOPPED"));
        tree.add("service restart", c -> new ServiceActCommand(c, "restart", "RUNNING"));
        tree.add("service pull", ServicePullCommand::new);
        tree.add("service log", LogCommand::new, "log");
        tree.add("service run", GROUP);
        tree.add("service run radius", c -> new DaemonCommand(c, Daemon.RADIUS));
        tree.add("service run devices", c -> new DaemonCommand(c, Daemon.DEVICES));
        tree.add("service run licences", c -> new DaemonCommand(c, Daemon.LICENCES));
        tree.add("service run presence", c -> new DaemonCommand(c, Daemon.PRESENCE), "presence");
        tree.add("radius", AaaCommands::create, "aaa");
        tree.add("radius import", FreeRadiusImportCommand::new, "import freeradius");
        tree.add("devices", DevicesCommand::new);
        tree.add("licences", LicencesCommand::create);
        tree.add("chat", UserCommands::servers);
        tree.add("chat users", UserCommands::users);
    }

    private static void hidden(CommandTree tree) {
        tree.addHidden("demo-writer", DemoWriterCommand::new);
        tree.addHidden("stand-in", StandInCommand::new);
        tree.addHidden("store", GROUP);
        tree.addHidden("store reset", StoreResetCommand::new);
        // Its verbs are methods, which picocli cannot move to another parent.
        tree.addHidden("users", UserCommands::released);
        tree.renamed("users", "chat");
        tree.renamed("users send-home", "chat failback");
        for (String verb : List.of("list", "add", "password", "home", "remove")) {
            tree.renamed("users " + verb, "chat users " + verb);
        }
    }
}
