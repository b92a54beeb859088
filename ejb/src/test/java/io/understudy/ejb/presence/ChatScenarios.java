package io.understudy.ejb.presence;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs all chat scenarios on one pair of servers. A subclass chooses the ejabberd version. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ChatScenarios
        implements DeliveryScenarios,
                RoomScenarios,
                AccountScenarios,
                ContactScenarios,
                InputScenarios,
                LogScenarios {

    private final String settings;
    private ChatPair pair;

    ChatScenarios(String settings) {
        this.settings = settings;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        pair = new ChatPair(directory, settings);
    }

    @AfterAll
    void stop() throws Exception {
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
