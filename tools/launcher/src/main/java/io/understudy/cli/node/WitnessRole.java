package io.understudy.cli.node;

import io.understudy.cli.Console;
import io.understudy.cli.archive.ClassArchive;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.host.guard.Registry;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.ProcessId;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The witness as a supervised process. */
record WitnessRole(
        NodeSetup setup,
        Distribution distribution,
        DataDirectory data,
        Registry registry,
        ClassArchive archive,
        Console console,
        LastError lastError)
        implements Supervisor.Role {

    WitnessRole(
            NodeSetup setup,
            Distribution distribution,
            DataDirectory data,
            Registry registry,
            ClassArchive archive,
            Console console) {
        this(setup, distribution, data, registry, archive, console, new LastError(log(data)));
    }

    private static Path log(DataDirectory data) {
        return data.logs().resolve("witness.log");
    }

    @Override
    public Process start() throws IOException {
        DurableFile.removeTree(data.run().resolve("tmp"));
        ServerCommand parts = new ServerCommand(setup, distribution);
        ProcessBuilder.Redirect output = Output.to(log(data));
        lastError.mark();
        return new ProcessBuilder(parts.witness(data.run(), archive))
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectOutput(output)
                .start();
    }

    @Override
    public void started(Process process) {
        ProcessId.of(process.pid()).ifPresent(registry::jvm);
        console.say("witness.started", setup.node().name(), process.pid());
    }

    @Override
    public void ended(int status) {}

    @Override
    public void waiting(int status, Duration wait) {
        lastError.show(setup.node().name().value(), status, console);
        console.say("node.restarting", setup.node().name(), status, wait.toSeconds(), log(data));
    }

    @Override
    public void stop(Process process) {
        console.say("node.stopping", setup.node().name());
    }
}
