package io.understudy.access.account;

import io.understudy.access.account.model.AccountRegistry;
import io.understudy.access.account.model.LocalAccount;
import io.understudy.access.account.model.SessionTicket;
import io.understudy.node.face.RefusedException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Records the day on which each account was last used, with one write per account and day. */
final class LastLoginRecorder {

    private static final System.Logger LOG = System.getLogger(LastLoginRecorder.class.getName());

    private final AccountRegistryRepository repository;
    private final Map<String, String> days = new ConcurrentHashMap<>();

    LastLoginRecorder(AccountRegistryRepository repository) {
        this.repository = repository;
    }

    /** Notes activity in a session. Never blocks. */
    void note(LocalAccount account, SessionTicket session) {
        String day =
                Instant.ofEpochSecond(session.active())
                        .atZone(ZoneOffset.UTC)
                        .toLocalDate()
                        .toString();
        if (isLater(day, account)) {
            days.merge(account.name(), day, (one, other) -> one.compareTo(other) > 0 ? one : other);
        }
    }

    private static boolean isLater(String day, LocalAccount account) {
        return account.here() == null || day.compareTo(account.here()) > 0;
    }

    /** Writes the noted days to the registry. Without a quorum they are kept for the next call. */
    void flush() {
        Map<String, String> noted = Map.copyOf(days);
        if (noted.isEmpty()) {
            return;
        }
        try {
            repository.change("understudy", registry -> seen(registry, noted));
            noted.forEach(days::remove);
        } catch (RefusedException later) {
            LOG.log(System.Logger.Level.DEBUG, "recording last sign-ins is postponed", later);
        }
    }

    private static AccountRegistry seen(AccountRegistry registry, Map<String, String> noted) {
        AccountRegistry after = registry;
        for (LocalAccount account : registry.accounts()) {
            String day = noted.get(account.name());
            if (day != null && isLater(day, account)) {
                after = after.with(account, one -> one.seen(day));
            }
        }
        return after;
    }
}
