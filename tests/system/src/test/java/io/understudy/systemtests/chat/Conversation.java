package io.understudy.systemtests.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.presence.bench.ChatSite;
import io.understudy.systemtests.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Two users who keep writing to one another and to a room. Ann has a desk on slixmpp and a phone on
 * {@code @xmpp/client} over WebSocket. Bob has one of each library too, both over TCP.
 */
public final class Conversation implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String ROOM = "ops@conference." + ChatSite.DOMAIN;
    private static final long PAUSE_MILLIS = 150;

    private record Device(String user, String name, ScriptedClient client) {}

    private final List<Device> devices = new ArrayList<>();
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final Map<String, Device> senders = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private volatile boolean writing;

    /** Connects all devices; the addresses are those of the users' homes. */
    public Conversation(ChatSite site, String annsHome, String bobsHome)
            throws IOException, InterruptedException {
        try {
            add(site, "device.py", annsHome, 5222, "ann", "desk");
            add(site, "device.mjs", annsHome, 5443, "ann", "phone");
            add(site, "device.mjs", bobsHome, 5222, "bob", "desk");
            add(site, "device.py", bobsHome, 5222, "bob", "phone");
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
        timer.scheduleWithFixedDelay(this::writeNext, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void add(
            ChatSite site, String script, String host, int port, String user, String resource)
            throws IOException, InterruptedException {
        ScriptedClient client =
                new ScriptedClient(
                        site,
                        script,
                        host,
                        port,
                        user,
                        resource,
                        ROOM,
                        port == 5222 ? "tcp" : "websocket");
        devices.add(new Device(user, user + "/" + resource, client));
        Await.until(
                user + "/" + resource + " is online",
                LIMIT,
                client.lines::toString,
                () -> client.lines.contains("online"));
    }

    private synchronized void writeNext() {
        if (!writing) {
            return;
        }
        int number = sent.size();
        Device device = devices.get(number % devices.size());
        boolean toRoom = number / devices.size() % 2 == 0;
        String text = (toRoom ? "room-" : "direct-") + number;
        String other = (device.user().equals("ann") ? "bob@" : "ann@") + ChatSite.DOMAIN;
        senders.put(text, device);
        sent.add(text);
        try {
            device.client().say((toRoom ? ROOM : other) + " " + text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Keeps writing before, during and after a disturbance. Then every device must have every
     * message, each under one ID, which is the same on all devices.
     *
     * @return how many messages were sent so far
     */
    public int through(String name, Runnable disturbance) {
        writing = true;
        awaitMore();
        disturbance.run();
        awaitMore();
        synchronized (this) {
            writing = false;
        }
        Await.withoutRetry(
                () ->
                        Await.until(
                                "every device has every message after " + name,
                                LIMIT,
                                this::describe,
                                () ->
                                        devices.stream()
                                                .allMatch(device -> missing(device).isEmpty())));
        Set<String> entries = new TreeSet<>();
        devices.forEach(device -> entries.addAll(device.client().after("got")));
        assertEquals(
                sent.size(),
                entries.size(),
                () -> "after " + name + " a text has two IDs: " + entries);
        devices.forEach(
                device -> assertEquals(List.of(), device.client().after("refused"), device.name()));
        return sent.size();
    }

    private void awaitMore() {
        int wanted = sent.size() + 4 * devices.size();
        Await.until("more messages are sent", LIMIT, this::describe, () -> sent.size() >= wanted);
    }

    /** A device knows its own direct messages by their acknowledgement. */
    private List<String> missing(Device device) {
        Set<String> known = new HashSet<>();
        device.client().after("got").forEach(line -> known.add(line.split(" ", 2)[1]));
        device.client().after("acknowledged").stream()
                .filter(text -> text.startsWith("direct-"))
                .forEach(known::add);
        return sent.stream().filter(text -> !known.contains(text)).toList();
    }

    private String describe() {
        return devices.stream()
                .map(
                        device ->
                                device.name()
                                        + " misses "
                                        + missing(device).stream()
                                                .limit(10)
                                                .map(
                                                        text ->
                                                                text
                                                                        + " of "
                                                                        + senders.get(text).name())
                                                .toList()
                                        + ": "
                                        + device.client().lines.stream()
                                                .filter(
                                                        line ->
                                                                !line.matches(
                                                                        "(got|acknowledged) .*"))
                                                .toList())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        devices.forEach(device -> device.client().close());
    }
}
