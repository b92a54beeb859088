package io.understudy.access.account.model;

import io.understudy.access.role.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * All accounts and tokens of a cluster, replicated as one JSON document.
 *
 * @param accounts local accounts, sorted by name
 * @param tokens API tokens
 * @param ended sessions that were signed out before they expired
 * @param sources LDAP and OpenID Connect settings
 */
public record AccountRegistry(
        List<LocalAccount> accounts,
        List<ApiToken> tokens,
        List<Ended> ended,
        SignInSources sources) {

    /** The registry of a new cluster. */
    public static final AccountRegistry EMPTY =
            new AccountRegistry(List.of(), List.of(), List.of(), SignInSources.NONE);

    /** Maximum number of accounts, bounded by the document size. */
    public static final int MAX_ACCOUNTS = 400;

    /** Beyond this many revoked sessions, signing out ends all sessions of the account instead. */
    private static final int MAX_ENDED = 200;

    /**
     * A revoked session.
     *
     * @param session its ID
     * @param until its expiry, in epoch seconds
     */
    public record Ended(String session, long until) {}

    /** Treats fields that a stored registry lacks as empty. */
    public AccountRegistry {
        accounts = accounts == null ? List.of() : List.copyOf(accounts);
        tokens = tokens == null ? List.of() : List.copyOf(tokens);
        ended = ended == null ? List.of() : List.copyOf(ended);
        sources = sources == null ? SignInSources.NONE : sources;
    }

    /** Finds an account by its normalised name. */
    public Optional<LocalAccount> account(String name) {
        String key = AccountName.key(name);
        return accounts.stream().filter(a -> AccountName.key(a.name()).equals(key)).findFirst();
    }

    /** Returns how many administrators there are. */
    public long administrators() {
        return accounts.stream().filter(a -> a.role() == Role.ADMINISTRATOR).count();
    }

    /** Returns whether a session was revoked, alone or with all sessions of its user. */
    public boolean hasEnded(SessionTicket session) {
        String all = allOf(session);
        return ended.stream()
                .anyMatch(
                        one ->
                                one.session().equals(session.id())
                                        || one.session().equals(all)
                                                && session.end().getEpochSecond() <= one.until());
    }

    /** Returns the key for all sessions of an external user. It never equals a session ID. */
    private static String allOf(SessionTicket session) {
        return session.granted() == null ? "" : session.granted().by().nameOf(session.account());
    }

    /** Returns a copy with the account added. */
    public AccountRegistry plus(LocalAccount account) {
        List<LocalAccount> all = new ArrayList<>(accounts);
        all.add(account);
        all.sort(Comparator.comparing(a -> AccountName.key(a.name())));
        return new AccountRegistry(all, tokens, ended, sources);
    }

    /** Returns a copy with those accounts added whose names are not taken. */
    public AccountRegistry withMissing(List<LocalAccount> others) {
        AccountRegistry all = this;
        for (LocalAccount one : others) {
            all = all.account(one.name()).isPresent() ? all : all.plus(one);
        }
        return all;
    }

    /** Returns a copy without the account and its tokens. */
    public AccountRegistry without(LocalAccount account) {
        return new AccountRegistry(
                accounts.stream().filter(a -> !a.equals(account)).toList(),
                tokens.stream().filter(t -> !t.by().equals(account.name())).toList(),
                ended,
                sources);
    }

    /** Returns a copy with the account changed. */
    public AccountRegistry with(LocalAccount account, UnaryOperator<LocalAccount> change) {
        return new AccountRegistry(
                accounts.stream().map(a -> a.equals(account) ? change.apply(a) : a).toList(),
                tokens,
                ended,
                sources);
    }

    /** Returns a copy with the tokens replaced. */
    public AccountRegistry withTokens(List<ApiToken> others) {
        return new AccountRegistry(accounts, others, ended, sources);
    }

    /** Returns a copy with the LDAP and OpenID Connect settings replaced. */
    public AccountRegistry with(SignInSources others) {
        return new AccountRegistry(accounts, tokens, ended, others);
    }

    /** Returns a copy in which all sessions of this session's user are revoked. */
    public AccountRegistry withoutAll(SessionTicket session, Instant now) {
        Optional<LocalAccount> owner = owner(session);
        return owner.isPresent()
                ? with(owner.get(), LocalAccount::signedOut)
                : ending(
                        session.granted() == null ? session.id() : allOf(session),
                        now.plus(SessionTicket.LONGEST),
                        now);
    }

    private Optional<LocalAccount> owner(SessionTicket session) {
        return session.ofRoot() || session.granted() != null
                ? Optional.empty()
                : account(session.account());
    }

    /** Returns a copy in which the session is revoked. */
    public AccountRegistry without(SessionTicket session, Instant now) {
        Optional<LocalAccount> owner = owner(session);
        return unexpired(now).size() >= MAX_ENDED && owner.isPresent()
                ? with(owner.get(), LocalAccount::signedOut)
                : ending(session.id(), session.end(), now);
    }

    private List<Ended> unexpired(Instant now) {
        return ended.stream().filter(e -> e.until() > now.getEpochSecond()).toList();
    }

    private AccountRegistry ending(String session, Instant until, Instant now) {
        List<Ended> still = new ArrayList<>(unexpired(now));
        still.removeIf(e -> e.session().equals(session));
        still.add(new Ended(session, until.getEpochSecond()));
        return new AccountRegistry(accounts, tokens, still, sources);
    }
}
