package io.understudy.access.account;

import io.understudy.access.account.model.AccountName;
import io.understudy.access.account.model.AccountRegistry;
import io.understudy.access.account.model.ApiToken;
import io.understudy.access.account.model.Identity;
import io.understudy.access.account.model.LocalAccount;
import io.understudy.access.account.model.StoredPassword;
import io.understudy.access.api.AdminAccounts;
import io.understudy.access.role.Role;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Creates, changes and removes local accounts and API tokens. */
public final class AdminAccountService implements AdminAccounts {

    private static final int TOKEN_BYTES = 32;
    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private final AccountRegistryRepository repository;
    private final PasswordHasher passwords;
    private final SecureRandom random;
    private final Clock wall;
    private final BiConsumer<String, Map<String, String>> events;

    /**
     * @param events writes an event for each change, from code and details
     */
    public AdminAccountService(
            AccountRegistryRepository repository,
            PasswordHasher passwords,
            SecureRandom random,
            Clock wall,
            BiConsumer<String, Map<String, String>> events) {
        this.repository = repository;
        this.passwords = passwords;
        this.random = random;
        this.wall = wall;
        this.events = events;
    }

    @Override
    public List<AccountView> accounts() {
        return repository.registry().accounts().stream().map(AdminAccountService::view).toList();
    }

    static AccountView view(LocalAccount account) {
        return new AccountView(
                account.name(),
                account.role().word(),
                Identity.of(account).created().toString(),
                account.here() == null ? "" : account.here(),
                account.count(),
                account.needsCode());
    }

    @Override
    public List<TokenView> tokens() {
        return repository.registry().tokens().stream().map(AdminAccountService::view).toList();
    }

    @Override
    public Optional<Identity> accountIdentity(String name) {
        return repository.registry().account(name).map(Identity::of);
    }

    @Override
    public Optional<Identity> tokenIdentity(String name) {
        String key = AccountName.key(name);
        return repository.registry().tokens().stream()
                .filter(token -> AccountName.key(token.name()).equals(key))
                .findFirst()
                .map(Identity::of);
    }

    private static TokenView view(ApiToken token) {
        return new TokenView(
                token.name(),
                token.role().word(),
                token.named(),
                token.by(),
                token.since(),
                token.until());
    }

    @Override
    public AccountView add(String typed, Role role, String password, String by)
            throws RefusedException {
        String name = readable(typed);
        requireFree(repository.registry(), name);
        StoredPassword stored = passwords.make(password);
        Instant since = now().plusNanos(random.nextInt(NANOS_PER_SECOND));
        LocalAccount fresh = new LocalAccount(name, role, stored, 1, since.toString(), null);
        repository.change(
                by,
                registry -> {
                    requireFree(registry, name);
                    if (registry.accounts().size() >= AccountRegistry.MAX_ACCOUNTS) {
                        throw new RefusedException(
                                ErrorCode.REFUSED,
                                Phrase.of(
                                        "there-are-accounts-already", AccountRegistry.MAX_ACCOUNTS),
                                Phrase.of("remove-one-that-nobody"));
                    }
                    return registry.plus(fresh);
                });
        writeEvent("PEOPLE_ADDED", name, by);
        return view(fresh);
    }

    private static String readable(String typed) throws RefusedException {
        return AccountName.read(typed)
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.MALFORMED_REQUEST,
                                        Phrase.of("cannot-be-name"),
                                        Phrase.of("use-account-name", AccountName.MOST)));
    }

    /** Tokens and accounts share one namespace in audit records. */
    private void requireFree(AccountRegistry registry, String name) throws RefusedException {
        String key = AccountName.key(name);
        if (unexpired(registry).stream()
                .anyMatch(token -> AccountName.key(token.name()).equals(key))) {
            throw new RefusedException(
                    ErrorCode.NAME_TAKEN, Phrase.of("there-token-already", name));
        }
        Optional<LocalAccount> other = registry.account(name);
        if (other.isPresent()) {
            throw new RefusedException(
                    ErrorCode.NAME_TAKEN, Phrase.of("there-account-already", other.get().name()));
        }
    }

    @Override
    public AccountView change(
            String name,
            Optional<Long> version,
            Optional<Role> role,
            Optional<String> password,
            String by)
            throws RefusedException {
        account(repository.registry(), name, version);
        Optional<StoredPassword> stored =
                password.isPresent()
                        ? Optional.of(passwords.make(password.get()))
                        : Optional.empty();
        AccountRegistry after =
                repository.change(
                        by,
                        registry -> {
                            LocalAccount before = account(registry, name, version);
                            if (role.isPresent() && role.get() != Role.ADMINISTRATOR) {
                                requireAnother(registry, before);
                            }
                            return registry.with(before, a -> changed(a, role, stored));
                        });
        LocalAccount present = account(after, name, Optional.empty());
        writeEvent("PEOPLE_CHANGED", present.name(), by);
        return view(present);
    }

    private void writeEvent(String code, String name, String by) {
        events.accept(code, Map.of("name", name, "by", by));
    }

    private static LocalAccount changed(
            LocalAccount before, Optional<Role> role, Optional<StoredPassword> password) {
        LocalAccount after = role.filter(r -> r != before.role()).map(before::with).orElse(before);
        return password.map(after::with).orElse(after.equals(before) ? before.signedOut() : after);
    }

    static LocalAccount account(AccountRegistry registry, String name, Optional<Long> version)
            throws RefusedException {
        LocalAccount account =
                registry.account(name)
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.UNKNOWN_ACCOUNT,
                                                Phrase.of("there-no-account", name)));
        if (version.isPresent() && version.get() != account.count()) {
            throw new RefusedException(
                    ErrorCode.ACCOUNT_CHANGED, Phrase.of("account-not-as-was", account.name()));
        }
        return account;
    }

    /** Refuses to remove or demote the last administrator. */
    private static void requireAnother(AccountRegistry registry, LocalAccount one)
            throws RefusedException {
        if (one.role() == Role.ADMINISTRATOR && registry.administrators() == 1) {
            throw new RefusedException(
                    ErrorCode.LAST_ADMINISTRATOR, Phrase.of("only-administrator", one.name()));
        }
    }

    @Override
    public void remove(String name, Optional<Long> version, String by) throws RefusedException {
        repository.change(
                by,
                registry -> {
                    LocalAccount account = account(registry, name, version);
                    requireAnother(registry, account);
                    return registry.without(account);
                });
        writeEvent("PEOPLE_REMOVED", name, by);
    }

    @Override
    public NewToken token(TokenSpec order, String by) throws RefusedException {
        String name = readable(order.name());
        if (order.lasts().isNegative()
                || order.lasts().isZero()
                || order.lasts().compareTo(ApiToken.LONGEST) > 0) {
            throw new RefusedException(
                    ErrorCode.MALFORMED_REQUEST,
                    Phrase.of("token-lasts-from-one", ApiToken.LONGEST.toDays()));
        }
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String secret =
                ApiToken.PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        Instant now = now();
        ApiToken token =
                new ApiToken(
                        name,
                        order.role(),
                        order.permissions().stream().sorted().toList(),
                        CookieSigner.hash(secret),
                        order.owner(),
                        now.toString(),
                        now.plus(order.lasts()).toString(),
                        false);
        repository.change(
                by,
                registry -> {
                    requireFree(registry, name);
                    List<ApiToken> all = new ArrayList<>(unexpired(registry));
                    if (all.size() >= ApiToken.MOST) {
                        throw new RefusedException(
                                ErrorCode.REFUSED,
                                Phrase.of("there-are-tokens-already", ApiToken.MOST),
                                Phrase.of("remove-one-that-no"));
                    }
                    all.add(token);
                    return registry.withTokens(all);
                });
        return new NewToken(secret, view(token));
    }

    /** Returns the tokens that have not expired. */
    private List<ApiToken> unexpired(AccountRegistry registry) {
        return registry.tokens().stream().filter(t -> !t.isOver(wall.instant())).toList();
    }

    @Override
    public void removeToken(String name, String by) throws RefusedException {
        String key = AccountName.key(name);
        repository.change(
                by,
                registry -> {
                    List<ApiToken> left =
                            registry.tokens().stream()
                                    .filter(t -> !AccountName.key(t.name()).equals(key))
                                    .toList();
                    if (left.size() == registry.tokens().size()) {
                        throw new RefusedException(
                                ErrorCode.UNKNOWN_ACCOUNT, Phrase.of("there-no-token", name));
                    }
                    return registry.withTokens(left);
                });
    }

    private Instant now() {
        return wall.instant().truncatedTo(ChronoUnit.SECONDS);
    }
}
