package io.understudy.access.https;

import io.understudy.core.https.ConsoleNames;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Finds the local host name, and the reverse DNS name of the node's address. */
final class LocalHostNames {

    private static final System.Logger LOG = System.getLogger(LocalHostNames.class.getName());
    private static final Path NAME = Path.of("/proc/sys/kernel/hostname");

    private LocalHostNames() {}

    /** Returns the names that resolve within the time limit. */
    static List<String> find(String address, Duration limit) throws InterruptedException {
        List<String> names = new ArrayList<>();
        try {
            names.add(Files.readString(NAME).strip());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the kernel does not tell this host's name", e);
        }
        FutureTask<String> answer =
                new FutureTask<>(() -> InetAddress.getByName(address).getCanonicalHostName());
        Threads.start("understudy-own-name", answer);
        try {
            names.add(answer.get(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "no name server knows " + address, e);
        }
        return ConsoleNames.valid(names);
    }
}
