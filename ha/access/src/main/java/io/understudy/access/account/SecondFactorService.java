package io.understudy.access.account;

import io.understudy.access.account.model.AccountRegistry;
import io.understudy.access.account.model.LocalAccount;
import io.understudy.access.api.AdminAccounts;
import io.understudy.access.api.CodeRefusals;
import io.understudy.access.api.SecondFactors;
import io.understudy.cluster.peer.ClusterCipher;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.otp.OtpState;
import io.understudy.otp.OtpToken;
import io.understudy.otp.Totp;
import io.understudy.text.Phrase;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/**
 * Keeps TOTP tokens in the account registry. Its compare-and-set makes a code valid once on all
 * nodes, so a code cannot be accepted without a quorum.
 */
final class SecondFactorService implements SecondFactors {
    private static final int STATE_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    private final AccountRegistryRepository repository;
    private final ClusterCipher cipher;
    private final SecureRandom random;
    private final Clock wall;
    private final BiConsumer<String, Map<String, String>> events;

    /** The content of {@link StoredPassword#token}. */
    private record StoredToken(OtpState state, String encrypted) {
        static StoredToken of(LocalAccount account) {
            ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(account.password().token()));
            OtpState state =
                    new OtpState(bytes.getLong(), bytes.getInt(), bytes.getInt(), bytes.getLong());
            byte[] secrets = new byte[bytes.remaining()];
            bytes.get(secrets);
            return new StoredToken(state, Base64.getUrlEncoder().encodeToString(secrets));
        }

        String hex() {
            byte[] secrets = Base64.getUrlDecoder().decode(encrypted);
            return HexFormat.of()
                    .formatHex(
                            ByteBuffer.allocate(STATE_BYTES + secrets.length)
                                    .putLong(state.lastStep())
                                    .putInt(state.usedRecoveryCodes())
                                    .putInt(state.failures())
                                    .putLong(state.failedAt())
                                    .put(secrets)
                                    .array());
        }
    }

    SecondFactorService(
            AccountRegistryRepository repository,
            byte[] key,
            SecureRandom random,
            Clock wall,
            BiConsumer<String, Map<String, String>> events) {
        this.repository = repository;
        this.cipher = new ClusterCipher(key, random);
        this.random = random;
        this.wall = wall;
        this.events = events;
    }

    private static LocalAccount account(AccountRegistry registry, String name)
            throws RefusedException {
        return AdminAccountService.account(registry, name, Optional.empty());
    }

    @Override
    public TotpState status(String name) throws RefusedException {
        LocalAccount account = account(repository.registry(), name);
        return account.needsCode()
                ? new TotpState(true, StoredToken.of(account).state().recoveryCodesLeft())
                : new TotpState(false, 0);
    }

    @Override
    public Enrolled enrol(String name, Totp secret, String code, String by)
            throws RefusedException {
        OtpToken token = OtpToken.create(secret, random);
        OtpToken.Verification first = token.verify(code, OtpState.UNUSED, wall.instant());
        CodeRefusals.requireAccepted(first.result());
        String stored = new StoredToken(first.state(), cipher.encrypt(token.encode())).hex();
        AccountRegistry after =
                repository.change(
                        by,
                        registry -> {
                            LocalAccount account = account(registry, name);
                            if (account.needsCode()) {
                                throw new RefusedException(
                                        ErrorCode.REFUSED,
                                        Phrase.of("totp-enrolled", account.name()),
                                        Phrase.of("totp-remove-first"));
                            }
                            return registry.with(account, one -> one.withToken(stored).signedOut());
                        });
        return new Enrolled(changed(account(after, name), by), token.recoveryCodes());
    }

    @Override
    public void verify(String name, String code) throws RefusedException {
        CodeRefusals.requirePresent(code);
        AtomicReference<OtpToken.Result> result = new AtomicReference<>(OtpToken.Result.WRONG);
        try {
            repository.change(
                    name, registry -> use(registry, account(registry, name), code, result));
        } catch (RefusedException refusal) {
            if (refusal.code() != ErrorCode.NO_MAJORITY
                    && refusal.code() != ErrorCode.OUTCOME_UNKNOWN) {
                throw refusal;
            }
            throw new RefusedException(
                    refusal.code(), Phrase.of("totp-no-quorum"), Phrase.of("totp-use-link"));
        }
        CodeRefusals.requireAccepted(result.get());
    }

    private AccountRegistry use(
            AccountRegistry registry,
            LocalAccount account,
            String code,
            AtomicReference<OtpToken.Result> result)
            throws RefusedException {
        if (!account.needsCode()) {
            throw new RefusedException(
                    ErrorCode.ACCOUNT_CHANGED,
                    Phrase.of("totp-not-enrolled", account.name()),
                    Phrase.of("sign-in-again"));
        }
        StoredToken stored = StoredToken.of(account);
        OtpToken token =
                cipher.decrypt(stored.encrypted())
                        .flatMap(OtpToken::decode)
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.REFUSED,
                                                Phrase.of("totp-unreadable", account.name()),
                                                Phrase.of("totp-reset-on-node", account.name())));
        OtpToken.Verification verification = token.verify(code, stored.state(), wall.instant());
        result.set(verification.result());
        String next = new StoredToken(verification.state(), stored.encrypted()).hex();
        return registry.with(account, one -> one.withToken(next));
    }

    @Override
    public AdminAccounts.AccountView reset(String name, String by) throws RefusedException {
        AccountRegistry after =
                repository.change(
                        by,
                        registry ->
                                registry.with(
                                        account(registry, name),
                                        one ->
                                                one.needsCode()
                                                        ? one.withToken("").signedOut()
                                                        : one));
        return changed(account(after, name), by);
    }

    private AdminAccounts.AccountView changed(LocalAccount account, String by) {
        events.accept("PEOPLE_CHANGED", Map.of("name", account.name(), "by", by));
        return AdminAccountService.view(account);
    }
}
