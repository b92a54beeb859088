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
import io.understudy.cli.backup.RestoreFilesCommand;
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
import io.understudy.cli.node.WitnessCommand;
import io.understudy.cli.notice.NoticeCommands;
import io.understudy.cli.people.PeopleCommands;
import io.understudy.cli.presence.UserCommands;
import io.understudy.cli.procedure.CheckConfigurationCommand;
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
import java.util.function.Function;

/** Every command with its path, in the order of the help. */
final class CommandTable {
    private static final Function<Console, Object> GROUP = console -> new CommandGroup();

    private CommandTable() {}

    static void declare(CommandTree tree) {
        tree.section("monitoring");
        tree.add("status", StatusCommand::new);
        tree.add("alarms", AlarmsCommand::create);
        tree.add("alarms check", CheckCommand::new);
        if (tree.hasInvokedCommand()) {
            // Monitoring systems repeat these. Even linking the references below would delay them.
            return;
        }
        tree.add("explain", ExplainCommand::new);
        tree.add("events", EventsCommand::new);
        tree.add("alerts", NoticeCommands::new);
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
        tree.add("failback", c -> new MoveCommand(c, "fallback"));
        tree.add("instance", GROUP);
        tree.add("instance recover", c -> new ActionCommand(c, "recover"));
        tree.add("instance maintenance", GROUP);
        tree.add("instance maintenance on", HoldCommand::new);
        tree.add("instance maintenance off", ReleaseCommand::new);
        tree.add("instance history", MovesCommand::new);
        tree.add("instance rehearse", RehearseCommands::create);
        tree.add("instance publish", PublishCheckCommand::group);
        tree.add("instance split", SplitCommands::new);
        tree.add("instance replay", ReplayCommand::new);
        tree.add("instance sync-files", FileSyncCommand::new);
        tree.add("instance recover-files", RecoverFilesCommand::new);
        tree.add("instance unprotect", UnprotectCommand::new);
    }

    private static void setup(CommandTree tree) {
        tree.section("setup");
        tree.add("demo", c -> new DemoCommand(c, StatusScreen::lines));
        tree.add("setup", c -> new SetupCommand(c, System.in));
        tree.add("join", JoinCommand::new);
        tree.add("protect", ProtectCommand::new);
        tree.add("config", ConfigCommands::create);
        tree.add("config apply", ApplyCommand::new);
        tree.add("config import", GROUP);
        tree.add("config import dbman", ImportCommand::new);
        tree.add("config import keepalived", KeepalivedImportCommand::new);
    }

    private static void administration(CommandTree tree) {
        tree.section("administration");
        tree.add("cluster", GROUP);
        tree.add("cluster invite", InviteCommand::new);
        tree.add("cluster pair", PairCommand::new);
        tree.add("cluster unpair", UnpairCommand::new);
        tree.add("cluster witness", GROUP);
        tree.add("cluster witness add", WitnessCommands.Add::new);
        tree.add("cluster witness remove", WitnessCommands.Remove::new);
        tree.add("cluster witness status", WitnessCommands.Show::new);
        tree.add("cluster arbiter", ArbiterCommands::create);
        tree.add("cluster upgrade", UpgradeCommand::create);
        tree.add("cluster support", SupportCommand::new);
        tree.add("cluster info", c -> new InfoCommand(c, "ha-info", SavedInfos::ha));
        tree.add("cluster tasks", TasksCommand::new);
        tree.add("node", NodeCommand::group);
        tree.add("node list", NodeListCommand::new);
        tree.add("node stop", NodeStopCommand::new);
        tree.add("node remove", RemoveCommand::new);
        tree.add("node admit", AdmitCommand::new);
        tree.add("node clear", ClearCommand::new);
        tree.add("node info", c -> new InfoCommand(c, "server-info", SavedInfos::server));
        tree.add("node repair-vote", ReadmitCommand::new);
        tree.add("node run", NodeCommand::new);
        tree.add("node run-witness", WitnessCommand::new);
        tree.add("access", GROUP);
        tree.add("access users", PeopleCommands::users);
        tree.add("access tokens", PeopleCommands::tokens);
        tree.add("access ldap", PeopleCommands::ldap);
        tree.add("access oidc", PeopleCommands::oidc);
        tree.add("access certificates", CertificateCommands::new);
        tree.add("access ca", AuthorityCommand::new);
        tree.add("access trust", LoginCommand::new);
        tree.add("access audit", AuditCommand::new);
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
        tree.add("backup", GROUP);
        tree.add("backup status", CopiesCommand::new);
        tree.add("backup coverage", CoverageCommand::new);
        tree.add("backup schedule", ScheduleBackupCommand::new);
        tree.add("backup run", BackupRunCommand::new);
        tree.add("backup list", SetsCommand::new);
        tree.add("backup drill", DrillCommand::new);
        tree.add("backup restore", RecoverCommand::new);
        tree.add("backup replace-live", ReplaceLiveCommand::new);
        tree.add("backup discard", DiscardCommand::new);
        tree.add("backup create", CreateBackupCommand::new);
        tree.add("backup verify", VerifyBackupCommand::new);
        tree.add("backup export", ExportDatabaseCommand::new);
        tree.add("backup restore-files", RestoreFilesCommand::new);
        tree.add("backup open", RestoreDatabaseCommand::new);
        tree.add("backup restore-cluster", RestoreClusterCommand::new);
        tree.add("backup standby", GROUP);
        tree.add("backup standby restore", RestoreRunCommand::new);
        tree.add("backup standby undo", RestoreBackCommand::new);
        tree.add("backup standby check", PreflightCommand::new);
        tree.add("backup stop", StopCommand::new);
    }

    private static void services(CommandTree tree) {
        tree.section("services");
        tree.add("service", GROUP);
        tree.add("service list", ListCommand::new);
        tree.add("service enable", EnableCommand::new);
        tree.add("service disable", DisableCommand::new);
        tree.add("service settings", SettingsCommand::new);
        tree.add("service test", TestCommand::new);
        tree.add("service ca", ServiceCaCommand::new);
        tree.add("service start", c -> new ServiceActCommand(c, "start", "RUNNING"));
        tree.add("service stop", c -> new ServiceActCommand(c, "stop", "STOPPED"));
        tree.add("service restart", c -> new ServiceActCommand(c, "restart", "RUNNING"));
        tree.add("service pull", ServicePullCommand::new);
        tree.add("service log", LogCommand::new);
        tree.add("service run", GROUP);
        tree.add("service run radius", c -> new DaemonCommand(c, Daemon.RADIUS));
        tree.add("service run devices", c -> new DaemonCommand(c, Daemon.DEVICES));
        tree.add("service run licences", c -> new DaemonCommand(c, Daemon.LICENCES));
        tree.add("service run presence", c -> new DaemonCommand(c, Daemon.PRESENCE));
        tree.add("radius", AaaCommands::create);
        tree.add("radius import", FreeRadiusImportCommand::new);
        tree.add("devices", DevicesCommand::new);
        tree.add("licences", LicencesCommand::create);
        tree.add("chat", UserCommands::servers);
        tree.add("chat users", UserCommands::users);
    }

    private static void hidden(CommandTree tree) {
        tree.addHidden("demo-writer", "demo-writer", DemoWriterCommand::new);
        // Units and group files start daemons as NAME --config FILE. The other daemons share their
        // name with a listed command; see NodeCommand.group and DaemonGroup.
        tree.addHidden("witness", "--config", WitnessCommand::new);
        tree.addHidden("presence", "--config", c -> new DaemonCommand(c, Daemon.PRESENCE));
        // A node of 1.1 runs this on the build that it upgrades to. Remove it in 1.3.
        tree.addHidden("upgrade", "check-configuration", GROUP);
        tree.addHidden(
                "upgrade check-configuration",
                "check-configuration",
                c -> new CheckConfigurationCommand(c, System.in));
    }
}
