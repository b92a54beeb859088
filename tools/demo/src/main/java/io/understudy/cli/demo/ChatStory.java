package io.understudy.cli.demo;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** Runs {@code demo --presence}: two users keep chatting, whatever is killed meanwhile. */
final class ChatStory {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final long PAUSE_MILLIS = 250;
    private static final int ROUNDS_PER_REPORT = 20;

    private final Demo demo;
    private final ChatLayout layout;
    private final Console console;
    private final Consumer<String> output;
    private final List<ChatUser> users = new ArrayList<>();

    /**
     * @param output takes the progress lines
     */
    ChatStory(Demo demo, Console console, Consumer<String> output) {
        this.demo = demo;
        this.layout = new ChatLayout(demo.layout());
        this.console = console;
        this.output = output;
    }

    /** Creates the users, prints how to connect, and starts the conversation. */
    void start() throws IOException, InterruptedException {
        String run = UUID.randomUUID().toString();
        for (String name : ChatLayout.USERS) {
            create(name);
            users.add(new ChatUser(layout, name, run));
        }
        console.out()
                .println(
                        String.join(
                                " ",
                                "XMPP",
                                demo.layout().serviceAddress(),
                                Integer.toString(layout.port()),
                                ChatLayout.DOMAIN,
                                layout.authority().toString()));
        ChatLayout.USERS.forEach(
                name -> console.out().println("CHATUSER " + name + " " + layout.password(name)));
        console.say(
                "demo.presence.page",
                demo.layout().url(DemoLayout.NODES.get(0)) + "/presence/presence.html");
        console.out().flush();
        Threads.start("demo-chat", this::chat);
    }

    /** The service creates its tables at its first start, so this may have to wait. */
    private void create(String name) throws IOException, InterruptedException {
        Map<String, String> user =
                Map.of("password", Files.readString(layout.password(name)).strip());
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            try {
                NodeClient node = demo.client();
                if (!node.get("/api/v1/presence/users?text=" + name)
                        .findValuesAsText("name")
                        .contains(name)) {
                    node.post("/api/v1/presence/users/" + name, user);
                }
                return;
            } catch (Failure notYet) {
                if (System.nanoTime() - deadline > 0) {
                    throw console.failure(
                            ExitCode.FAILED, "demo.presence.failed", notYet.getMessage());
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }

    private void chat() {
        try {
            long lastOnline = System.nanoTime();
            boolean interrupted = false;
            for (int round = 1; ; round++) {
                int turn = round % users.size();
                if (users.get(0).connect() && users.get(1).connect()) {
                    if (interrupted) {
                        String seconds =
                                String.format(
                                        Locale.ROOT,
                                        "%.1f",
                                        (System.nanoTime() - lastOnline) / 1e9);
                        output.accept(
                                console.messages().text("demo.presence.reconnected", seconds));
                    }
                    interrupted = false;
                    lastOnline = System.nanoTime();
                    users.get(turn).sendTo(ChatLayout.USERS.get(1 - turn));
                } else {
                    interrupted = true;
                }
                Thread.sleep(PAUSE_MILLIS);
                if (round % ROUNDS_PER_REPORT == 0) {
                    output.accept(line());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the counts so far. */
    String line() {
        return console.messages()
                .text(
                        "demo.presence.count",
                        sum(ChatUser::acknowledged),
                        sum(ChatUser::received),
                        sum(ChatUser::duplicates));
    }

    private String sum(ToLongFunction<ChatUser> count) {
        return Long.toString(users.stream().mapToLong(count).sum());
    }
}
