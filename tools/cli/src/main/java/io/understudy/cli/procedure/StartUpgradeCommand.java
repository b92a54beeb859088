package io.understudy.cli.procedure;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.backup.ClusterBackupCommands;
import io.understudy.cli.remote.NodeClient;
import io.understudy.core.time.DurationText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy cluster upgrade}: checks, backs up, starts the upgrade and follows it. */
@Command(synopsisSubcommandLabel = "[COMMAND]")
final class StartUpgradeCommand extends UpgradeCommand {

    @Option(names = "--soak", paramLabel = "DURATION", descriptionKey = "upgrade.option.soak")
    private String soak;

    @Option(names = "--no-failback", descriptionKey = "upgrade.option.no-failback")
    private boolean noFailback;

    @Option(names = "--no-backup", descriptionKey = "upgrade.option.no-backup")
    private boolean noBackup;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            descriptionKey = "upgrade.option.passphrase")
    private Path passphraseFile;

    @Option(names = "--yes", descriptionKey = "yes")
    private boolean yes;

    StartUpgradeCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (soak != null && DurationText.parse(soak.strip()).isEmpty()) {
            throw console.failure(ExitCode.USAGE, "act.bad-wait", soak);
        }
        NodeClient client = node.client(console);
        plan(client, !noFailback);
        if (!noBackup
                && passphraseFile == null
                && !client.get(ClusterBackupCommands.PATH + "/schedule")
                        .path("passphraseSet")
                        .asBoolean()) {
            throw console.failure(ExitCode.USAGE, "upgrade.no-passphrase");
        }
        new OperatorConsent(console).require(yes, "upgrade.start");
        Map<String, Object> request =
                new HashMap<>(Map.of("failback", !noFailback, "withoutBackup", noBackup));
        request.put("soak", soak);
        if (!noBackup) {
            String archive =
                    ClusterBackupCommands.createAndVerify(
                            console, client, Optional.ofNullable(passphraseFile));
            request.put("archive", archive);
            if (!node.json()) {
                console.say("upgrade.backed-up", archive);
            }
        }
        return follow(client, client.waiting(CHECK_LIMIT).post(PATH, request), false);
    }
}
