package io.understudy.web.presence;

import io.understudy.presence.view.PresenceServer;
import io.understudy.presence.view.PresenceState;
import io.understudy.presence.view.PresenceUser;
import io.understudy.presence.view.PresenceUsers;
import io.understudy.presence.view.ServerReport;
import io.understudy.presence.view.SessionCount;
import io.understudy.presence.view.UserHome;
import io.understudy.web.part.FakePart;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The presence service in the middle of a bad night, as the console finds it. */
public final class FakePresence extends FakePart {

    /**
     * @param run where the console looks for parts
     */
    public FakePresence(Path run) throws IOException {
        super(run, "presence");
    }

    @Override
    protected Object answer(String method, String path) {
        if (path.startsWith("/users")) {
            return new PresenceUsers(
                    List.of(
                            new PresenceUser("研发部.night-shift", "chat-a", true, true, 1000),
                            new PresenceUser("new", "", false, false, 0)),
                    15_001,
                    "new");
        }
        SessionCount all =
                new SessionCount(14_200, 310, 2_150, Map.of("chat-a", 6_700, "chat-b", 7_500));
        String trouble = "ejabberd has ended with status 1; see the service's log";
        return path.startsWith("/imports")
                ? List.of()
                : new PresenceState(
                        "chat.example.org",
                        5222,
                        22_001,
                        "BALANCED",
                        true,
                        1,
                        1_204,
                        List.of(
                                new UserHome("chat-a", "alpha", "10.77.0.101", 7_500),
                                new UserHome("chat-b", "beta", "10.77.0.102", 7_500)),
                        List.of(
                                new PresenceServer(
                                        "alpha",
                                        false,
                                        true,
                                        false,
                                        trouble,
                                        new ServerReport(
                                                ServerReport.State.BROKEN,
                                                "",
                                                trouble,
                                                false,
                                                List.of(),
                                                SessionCount.NONE),
                                        SessionCount.NONE.counters()),
                                new PresenceServer(
                                        "beta",
                                        false,
                                        false,
                                        false,
                                        "",
                                        new ServerReport(
                                                ServerReport.State.READY,
                                                "23.01-1",
                                                "",
                                                false,
                                                List.of("chat-a", "chat-b"),
                                                all),
                                        all.counters())));
    }
}
