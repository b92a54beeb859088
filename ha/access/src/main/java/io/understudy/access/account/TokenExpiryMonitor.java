package io.understudy.access.account;

import io.understudy.access.account.model.AccountRegistry;
import io.understudy.access.account.model.ApiToken;
import io.understudy.node.face.RefusedException;
import io.understudy.node.task.ClusterJobs;
import io.understudy.node.task.JobHandle;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Warns once per cluster about each API token that expires soon. */
record TokenExpiryMonitor(
        AccountRegistryRepository repository,
        ClusterJobs lock,
        Clock wall,
        BiConsumer<String, Map<String, String>> events) {

    private static final System.Logger LOG = System.getLogger(TokenExpiryMonitor.class.getName());

    /** Checks the tokens. The lock keeps two nodes from competing for the same registry change. */
    void check() {
        if (anyIsDue(wall.instant())) {
            JobHandle permit = lock.takeTurn("token-ends");
            try (permit) {
                remind();
            }
        }
    }

    private boolean anyIsDue(Instant now) {
        return repository.registry().tokens().stream()
                .anyMatch(token -> token.needsExpiryWarning(now));
    }

    private void remind() {
        Instant now = wall.instant();
        if (!anyIsDue(now)) {
            return;
        }
        List<ApiToken> due = new ArrayList<>();
        try {
            repository.change("understudy", registry -> markWarned(registry, now, due));
        } catch (RefusedException later) {
            LOG.log(System.Logger.Level.DEBUG, "token expiry alerts are postponed", later);
            return;
        }
        due.forEach(
                token ->
                        events.accept(
                                "TOKEN_ENDS",
                                Map.of("name", token.name(), "until", token.until())));
    }

    private static AccountRegistry markWarned(
            AccountRegistry registry, Instant now, List<ApiToken> due) {
        due.clear();
        registry.tokens().stream().filter(token -> token.needsExpiryWarning(now)).forEach(due::add);
        return registry.withTokens(
                registry.tokens().stream()
                        .map(t -> due.contains(t) ? t.withExpiryWarning() : t)
                        .toList());
    }
}
