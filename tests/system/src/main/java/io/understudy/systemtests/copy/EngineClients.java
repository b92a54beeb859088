package io.understudy.systemtests.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An engine's own client programs, as an operator uses them by hand.
 *
 * @param user as whom they connect
 */
record EngineClients(EnginePair pair, String user) {

    private static final Duration LIMIT = Duration.ofMinutes(30);

    /** Returns a program that is to connect to the server of {@code node}. */
    ProcessBuilder at(String node, String program, String... arguments) throws IOException {
        boolean postgres = pair.kind() == EnginePair.Kind.POSTGRESQL;
        List<String> words = new ArrayList<>();
        words.add(postgres ? DebianPostgres.program(program).toString() : program);
        words.add("--host=" + pair.at(node).host());
        words.add("--port=" + pair.port());
        words.add((postgres ? "--username=" : "--user=") + user);
        words.addAll(Arrays.asList(arguments));
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().put(postgres ? "PGPASSWORD" : "MYSQL_PWD", pair.password(user));
        return builder;
    }

    /**
     * Runs programs to their end, each reading what the one before it writes.
     *
     * @throws IOException with what they said if one fails
     */
    static void pipe(ProcessBuilder... programs) throws IOException {
        Path said = Files.createTempFile("understudy-programs-", ".txt");
        List<ProcessBuilder> all = List.of(programs);
        all.forEach(p -> p.redirectError(ProcessBuilder.Redirect.appendTo(said.toFile())));
        all.get(all.size() - 1).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        List<Process> running = ProcessBuilder.startPipeline(all);
        try {
            for (Process program : running) {
                boolean ended = program.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
                if (!ended || program.exitValue() != 0) {
                    throw new IOException(
                            all.get(running.indexOf(program)).command().get(0)
                                    + (ended ? " fails: " : " hangs: ")
                                    + Files.readString(said).strip());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            running.forEach(Process::destroyForcibly);
            Files.delete(said);
        }
    }
}
