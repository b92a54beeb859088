package io.understudy.systemtests.chat;

import io.understudy.presence.bench.ChatSite;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.PartServices;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Users by the thousand, half at each home, with ten contacts each; {@code crowd.mjs} plays them.
 */
public final class ChatCrowd implements AutoCloseable {

    private final List<ScriptedClient> halves = new ArrayList<>();

    /**
     * Makes the users with the password of one that is there, and lets them log in.
     *
     * @param homes the addresses of the two homes, by name
     * @param mode {@code dual} or {@code single}
     */
    public ChatCrowd(
            Layout layout,
            ChatSite site,
            Map<String, String> homes,
            int port,
            int users,
            String mode)
            throws IOException, InterruptedException {
        int half = users / 2;
        PartServices.query(
                layout,
                "DELETE FROM understudy_presence_user WHERE name LIKE 'crowd-%'; DELETE FROM rosterusers WHERE username LIKE 'crowd-%'");
        for (String home : homes.keySet()) {
            PartServices.query(
                    layout,
                    """
                    INSERT INTO understudy_presence_user (name, scram, home, pinned)
                        SELECT 'crowd-%1$s-' || n, (SELECT max(scram) FROM understudy_presence_user), '%1$s', true FROM generate_series(1, %2$d) n;
                    INSERT INTO rosterusers (username, jid, nick, subscription, ask, askmessage, server, subscribe)
                        SELECT 'crowd-%1$s-' || n, 'crowd-' || h || '-' || (n + d + %2$d - 1) %% %2$d + 1 || '@%3$s', '', 'B', 'N', '', 'N', ''
                        FROM generate_series(1, %2$d) n, generate_series(-3, 3) d, unnest('{%4$s}'::text[]) h
                        WHERE CASE WHEN h = '%1$s' THEN abs(d) IN (1, 2) ELSE d <> 0 END;
                    ANALYZE understudy_presence_user, rosterusers"""
                            .formatted(
                                    home, half, ChatSite.DOMAIN, String.join(",", homes.keySet())));
        }
        for (Map.Entry<String, String> home : homes.entrySet()) {
            halves.add(
                    new ScriptedClient(
                            site,
                            "crowd.mjs",
                            home.getValue(),
                            port,
                            "crowd-" + home.getKey() + "-",
                            Integer.toString(half),
                            mode));
        }
    }

    /** Returns how many are served now. */
    public int served() {
        return sum(0);
    }

    /** Returns how many hold an inactive session. */
    public int inactive() {
        return sum(1);
    }

    /** Returns how often one was served anew. */
    public int again() {
        return sum(2);
    }

    private int sum(int column) {
        return halves.stream()
                .map(one -> one.lines.peekLast())
                .filter(Objects::nonNull)
                .mapToInt(line -> Integer.parseInt(line.split(" ", -1)[column]))
                .sum();
    }

    @Override
    public String toString() {
        return "served, inactive, anew: "
                + halves.stream().map(one -> one.lines.peekLast()).toList();
    }

    @Override
    public void close() {
        halves.forEach(ScriptedClient::close);
    }
}
