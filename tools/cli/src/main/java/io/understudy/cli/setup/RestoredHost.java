package io.understudy.cli.setup;

import io.understudy.backup.archive.RestoreRecord;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cluster.join.HostFile;
import io.understudy.cluster.join.Joining;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.SavedText;
import io.understudy.core.join.OpenSeat;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The steps of {@code setup} and {@code join} for a cluster that is restored from an archive. */
public record RestoredHost(Console console, Path nodeFile) {

    /** Marks the share of a pair without a witness, and tests the arbiter. */
    public static void prepareArbiter(Console console, NodeConfiguration self) {
        ArbiterSetup arbiter = new ArbiterSetup(console, self);
        if (arbiter.uses(Arbiter.GATEWAY)) {
            arbiter.warnOfGateway();
        } else if (!arbiter.uses(Arbiter.FENCE)) {
            // A fence agent cannot be tested yet: its options are still in the archive.
            arbiter.prepare(arbiter.uses(Arbiter.SHARE) ? "archive.share" : "archive.arbiter");
        }
    }

    /** Has systemd start the node, or shows the command; returns whether it was started. */
    public boolean start(boolean wanted) {
        return new HostFiles(console, nodeFile.getParent())
                .start(NodeConfiguration.Role.PRIMARY, nodeFile, wanted);
    }

    /** Starts the restored node, and shows the code with which the other members join. */
    public void startAndInvite(boolean start, boolean wait)
            throws IOException, InterruptedException {
        boolean started = start(start);
        NodeSetup setup = NodeSetup.read(nodeFile, null, console);
        new ArbiterSetup(console, setup.node()).showDrill(nodeFile);
        if (!wait) {
            console.say("archive.invite", ShellWord.of(setup.file()));
            return;
        }
        List<OpenSeat> seats =
                RestoreRecord.read(setup.data()).orElseThrow().members().stream()
                        .map(RestoreRecord.Member::seat)
                        .toList();
        byte[] secret = SavedText.secret(Files.readAllBytes(setup.secret()));
        Welcoming.run(console, setup.node(), seats, new String(secret, StandardCharsets.UTF_8));
        if (started && !Meeting.await(setup.url())) {
            throw console.failure(ExitCode.IN_PROGRESS, "setup.not-met");
        }
        console.say("setup.all", "understudy status");
    }

    /**
     * Writes the files that a joining member has received from a restored node.
     *
     * @return false if the member must restore databases before it starts
     */
    static boolean receive(Console console, Joining.Membership told, Path data) {
        if (told.files().isEmpty()) {
            return true;
        }
        // A surviving member's registers could override the restored ones.
        if (Files.exists(data.resolve("member")) || Files.exists(data.resolve("ledger"))) {
            throw console.failure(ExitCode.FAILED, "archive.old-data", data);
        }
        try {
            for (HostFile file : told.files()) {
                file.install(data);
            }
            if (RestoreRecord.read(data).orElseThrow().databases().isEmpty()) {
                return true;
            }
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "setup.unwritable", data, e);
        }
        console.say("archive.restore-here");
        return false;
    }
}
