package io.understudy.storage.snapshot.server;

import io.understudy.storage.postgresql.PostgresEngine;
import io.understudy.storage.postgresql.snapshot.PostgresSnapshots;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.storage.snapshot.SnapshotsContract;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A process that copies, swaps and goes back without end, until it is killed. */
public final class Restless {

    private Restless() {}

    /** Starts one and kills it so long after it has begun. */
    public static void killedAfter(Snapshots engine, Access access, Duration after)
            throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Restless.class.getName())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try (var input = process.outputWriter();
                var said = process.inputReader()) {
            for (String line :
                    List.of(
                            engine.getClass().getName(),
                            access.database(),
                            access.host(),
                            Integer.toString(access.port()),
                            access.user(),
                            access.password(),
                            access.scratch().toString())) {
                input.write(line + "\n");
            }
            input.flush();
            if (!"begun".equals(said.readLine())) {
                throw new AssertionError("it did not begin");
            }
            process.waitFor(after.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** Reads the engine's class and the access, a line each. */
    public static void main(String[] arguments) throws Exception {
        var in = new java.io.BufferedReader(new java.io.InputStreamReader(System.in));
        Class<?> type = Class.forName(in.readLine());
        Snapshots engine =
                type == PostgresSnapshots.class
                        ? new PostgresEngine().snapshots()
                        : (Snapshots) type.getDeclaredConstructor().newInstance();
        Access access =
                new Access(
                        in.readLine(),
                        in.readLine(),
                        Integer.parseInt(in.readLine()),
                        in.readLine(),
                        in.readLine(),
                        Path.of(in.readLine()));
        engine.facts(access);
        System.out.println("begun");
        while (true) {
            engine.back(access, client -> {});
            SnapshotsContract.copy(engine, access, Beside.INCOMING);
            engine.swap(access, client -> {});
        }
    }
}
