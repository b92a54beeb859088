package io.understudy.aaa.login;

import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.policy.KnownPassword;
import io.understudy.aaa.policy.KnownPassword.Form;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/** CHAP and EAP-MD5: the MD5 sum of a number, the password and a challenge. */
record ChapDigest(String method, byte number, byte[] challenge, byte[] digest) implements Shown {

    @Override
    public boolean canJudge(Form form) {
        return form == Form.CLEAR;
    }

    @Override
    public boolean is(KnownPassword stored) {
        byte[] made =
                Proof.md5(
                        new byte[] {number},
                        stored.value().getBytes(StandardCharsets.UTF_8),
                        challenge);
        return MessageDigest.isEqual(made, digest);
    }
}
