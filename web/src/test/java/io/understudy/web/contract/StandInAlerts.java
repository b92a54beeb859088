package io.understudy.web.contract;

import io.understudy.alerts.api.Alerts;
import io.understudy.ejb.ConsoleNotices;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.face.RefusedException;
import io.understudy.web.notice.FakeNotices;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Alert settings with the test's mail server as their only destination. */
@Alternative
@Priority(1)
@ApplicationScoped
public class StandInAlerts implements ConsoleNotices {

    static final String MAIL_PORT = "contract.mail-port";

    @Override
    public Optional<Alerts> notices() {
        FakeNotices alerts = new FakeNotices();
        Map<String, Object> destination =
                Map.of(
                        "name",
                        "duty",
                        "kind",
                        "mail",
                        "address",
                        "127.0.0.1:" + Integer.getInteger(MAIL_PORT),
                        "security",
                        "none",
                        "sender",
                        "issuer@example.org",
                        "to",
                        List.of("duty@example.org"));
        try {
            alerts.change(Map.of("destinations", List.of(destination)), Optional.empty(), "test");
        } catch (InvalidConfigurationException | RefusedException e) {
            throw new IllegalStateException(e);
        }
        return Optional.of(alerts);
    }
}
