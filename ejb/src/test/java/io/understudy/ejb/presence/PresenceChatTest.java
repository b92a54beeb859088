package io.understudy.ejb.presence;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** What chat clients expect, on the distribution's ejabberd. */
@Tag("servers")
@Tag("full")
class PresenceChatTest implements DeliveryScenarios, RoomScenarios, AccountScenarios {

    @TempDir private static Path directory;
    private static ChatPair pair;

    @BeforeAll
    static void start() throws Exception {
        pair = new ChatPair(directory, "");
    }

    @AfterAll
    static void stop() throws Exception {
        if (pair != null) {
            pair.close();
        }
    }

    @BeforeEach
    void reset() throws Exception {
        pair.reset();
    }

    @Override
    public ChatPair pair() {
        return pair;
    }
}
