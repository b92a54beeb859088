package io.understudy.aaa.login;

import io.understudy.aaa.policy.KnownPassword;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;

/** Verifies a password outside a login, as PAP does. A slow hash blocks the caller. */
public final class PasswordCheck {
    private final SlowHashes hashes = new SlowHashes(new SecureRandom());

    public boolean matches(KnownPassword stored, String typed) {
        PlainPassword password = new PlainPassword(typed.getBytes(StandardCharsets.UTF_8), hashes);
        return !typed.isEmpty() && password.canJudge(stored.form()) && password.is(stored);
    }
}
