package io.understudy.ejb.presence;

import org.junit.jupiter.api.Tag;

/** What chat clients expect, on the distribution's ejabberd. */
@Tag("servers")
@Tag("full")
class PresenceChatTest extends ChatScenarios {

    PresenceChatTest() {
        super("");
    }
}
