package io.understudy.presence.ejabberd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.understudy.json.Json;
import io.understudy.os.threads.Threads;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The process of ejabberd, and the orders that {@code understudy_orders.erl} takes. For one thread
 * at a time.
 */
public final class Ejabberd implements Closeable {

    private static final System.Logger LOG = System.getLogger(Ejabberd.class.getName());
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    /** A server that is silent for so long hangs. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

    private static final Duration END_LIMIT = Duration.ofSeconds(5);

    private final Process process;
    private final BlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>(16);
    private final String version;
    private long asked;

    /**
     * Starts it, and returns when it takes orders. The calling thread must outlive it: the kernel
     * ends it with that thread.
     *
     * @throws IOException if it ends before, or is too slow
     */
    public Ejabberd(ProcessBuilder command) throws IOException, InterruptedException {
        process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        Threads.start("presence-answers", this::read);
        try {
            version = answer(START_LIMIT).path("version").asText();
        } catch (IOException | InterruptedException e) {
            close();
            throw e;
        }
    }

    private void read() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("{\"")) {
                    answers.add(Json.LENIENT.readTree(line));
                } else {
                    LOG.log(System.Logger.Level.WARNING, "ejabberd says: {0}", line);
                }
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "ejabberd is read no more", e);
        }
        answers.add(MissingNode.getInstance());
    }

    public String version() {
        return version;
    }

    /** Returns whether the process is there. */
    public boolean lives() {
        return process.isAlive();
    }

    /**
     * Gives an order and waits for its answer.
     *
     * @throws IOException if the server has ended or hangs; it is of no use afterwards
     */
    public <T> T order(String order, Object with, Class<T> answer)
            throws IOException, InterruptedException {
        try {
            OutputStream orders = process.getOutputStream();
            orders.write(
                    Json.LENIENT.writeValueAsBytes(
                            Map.of("id", ++asked, "order", order, "with", with)));
            orders.write('\n');
            orders.flush();
        } catch (IOException e) {
            throw ended();
        }
        return Json.LENIENT.treeToValue(answer(ANSWER_LIMIT), answer);
    }

    private JsonNode answer(Duration limit) throws IOException, InterruptedException {
        JsonNode answer = answers.poll(limit.toMillis(), TimeUnit.MILLISECONDS);
        if (answer == null) {
            throw new IOException(
                    "ejabberd has not answered for "
                            + limit.toSeconds()
                            + " s; see the service's log");
        }
        if (answer.path("id").asLong(-1) != asked) {
            throw ended();
        }
        return answer;
    }

    private IOException ended() throws InterruptedException {
        boolean gone = process.waitFor(1, TimeUnit.SECONDS);
        return new IOException(
                "ejabberd has ended"
                        + (gone ? " with status " + process.exitValue() : "")
                        + "; see the service's log");
    }

    /** Kills it, which loses nothing: what it has acknowledged is in the database. */
    @Override
    public void close() {
        try {
            process.destroyForcibly().waitFor(END_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
