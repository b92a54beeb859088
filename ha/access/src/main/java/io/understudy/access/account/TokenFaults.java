package io.understudy.access.account;

import io.understudy.access.account.model.ApiToken;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.text.ShellWord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Finds the API tokens that expire soon or have just expired. */
public final class TokenFaults {

    private TokenFaults() {}

    public static List<Fault> find(AccountRegistryRepository repository, Instant now) {
        return of(repository.registry().tokens(), now);
    }

    /** Viewers read the faults, so they hold only a token's name and expiry. */
    static List<Fault> of(List<ApiToken> tokens, Instant now) {
        return tokens.stream()
                .filter(token -> needsReplacing(token, now))
                .map(
                        token ->
                                Fault.of(
                                                "TOKEN_ENDS",
                                                Severity.WARNING,
                                                token.name(),
                                                token.until(),
                                                ShellWord.of(token.name()))
                                        .about(token.name()))
                .toList();
    }

    /** A token that was created for a few days is meant to expire. */
    private static boolean needsReplacing(ApiToken token, Instant now) {
        Instant until = Instant.parse(token.until());
        return Duration.between(Instant.parse(token.since()), until).toDays()
                        > ApiToken.NOTICE.toDays()
                && Duration.between(now, until).abs().compareTo(ApiToken.NOTICE) <= 0;
    }
}
