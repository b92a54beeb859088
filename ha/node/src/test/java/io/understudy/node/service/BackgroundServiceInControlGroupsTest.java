package io.understudy.node.service;

import org.junit.jupiter.api.Tag;

/** The same cases with control groups, which need root. */
@Tag("full")
class BackgroundServiceInControlGroupsTest extends BackgroundServiceTest {

    @Override
    boolean usesControlGroups() {
        return true;
    }
}
