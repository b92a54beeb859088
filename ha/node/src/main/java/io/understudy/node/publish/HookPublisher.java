package io.understudy.node.publish;

import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.publish.Publication;
import io.understudy.core.lease.Epoch;
import io.understudy.host.process.ChildKind;
import io.understudy.node.hook.HookRunner;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the site's program. Except for {@code withdraw}, it is killed or frozen with the lease. */
record HookPublisher(InstanceConfiguration instance, Publication.Command hook, HookRunner runner)
        implements Publisher {

    @Override
    public String method() {
        return "hook";
    }

    @Override
    public String target() {
        return hook.run().get(0);
    }

    @Override
    public void checkPrerequisites() throws PublishException {
        Path program = Path.of(target());
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            throw new PublishException("publish.hook-missing", program);
        }
    }

    @Override
    public void publish(Epoch epoch) throws IOException, InterruptedException {
        for (String action : List.of("publish", "check")) {
            Optional<Phrase> failure = run(action, ChildKind.LEASED, epoch);
            if (failure.isPresent()) {
                throw new PublishException("publish.hook-failed", target(), action, failure.get());
            }
        }
    }

    @Override
    public boolean isPublished(Epoch epoch) throws InterruptedException {
        return run("check", ChildKind.LEASED, epoch).isEmpty();
    }

    @Override
    public void withdraw(Epoch epoch) throws InterruptedException {
        run("withdraw", ChildKind.BOUND, epoch)
                .ifPresent(why -> runner.listener().failed(instance, "withdraw", why));
    }

    private Optional<Phrase> run(String action, ChildKind kind, Epoch epoch)
            throws InterruptedException {
        List<String> command = new ArrayList<>(hook.run());
        command.add(action);
        return runner.runCommand(instance, action, command, kind, hook.limit(), epoch);
    }
}
