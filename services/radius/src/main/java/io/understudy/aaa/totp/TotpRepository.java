package io.understudy.aaa.totp;

import io.understudy.otp.OtpState;
import io.understudy.otp.OtpToken;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Schema;
import io.understudy.part.store.SealedSecrets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Verifies a code and stores its use in one transaction, which the caller commits. */
public final class TotpRepository {
    /** Separate, because the older node of a rolling upgrade refuses a newer main schema. */
    public static final Schema SCHEMA =
            new Schema(TotpRepository.class, "understudy_totp_schema", 1)
                    .extendedBy("totp_attempt");

    /** How long a device may retransmit a request (RFC 5080, section 2.2.1). */
    private static final String RETRANSMISSIONS = "interval '30 seconds'";

    /** An update locks the row, and makes the commit of a repeated result wait for the standby. */
    private static final String LOCK =
            """
            UPDATE understudy_totp SET failures = failures WHERE username = ?
            RETURNING id, secret, last_step, used_recovery_codes, failures, failed_at,
                last_wrong, mismatches, mismatched_at
            """;

    private final Optional<SealedSecrets> cipher;

    /**
     * A code that a user has sent with the right password.
     *
     * @param digest identifies the request among its retransmissions; empty if there can be none
     */
    public record Attempt(String user, String code, String digest, Instant time) {
        /** Omits the code. */
        @Override
        public String toString() {
            return "Attempt[" + user + "]";
        }
    }

    private record Row(
            long id, String secret, OtpState state, String lastWrong, OtpState mismatches) {
        static Row of(ResultSet row) throws SQLException {
            return new Row(
                    row.getLong(1),
                    row.getString(2),
                    new OtpState(row.getLong(3), row.getInt(4), row.getInt(5), row.getLong(6)),
                    row.getString(7),
                    new OtpState(0, 0, row.getInt(8), row.getLong(9)));
        }
    }

    public TotpRepository(Optional<SealedSecrets> cipher) {
        this.cipher = cipher;
    }

    /** Returns empty if the user has no token, or one that was encrypted with another key. */
    public Optional<OtpToken.Result> verify(Connection connection, Attempt attempt)
            throws SQLException {
        Optional<Row> row = BoundSql.first(connection, LOCK, Row::of, attempt.user());
        Optional<OtpToken> token = row.flatMap(this::token);
        if (token.isEmpty()) {
            return Optional.empty();
        }
        Optional<OtpToken.Result> earlier =
                earlierResult(connection, row.get().id(), attempt.digest());
        if (earlier.isPresent()) {
            return earlier;
        }
        String fingerprint = token.get().fingerprint(attempt.code());
        if (fingerprint.equals(row.get().lastWrong())) {
            // It is not counted again, so it must not get another chance either.
            return Optional.of(OtpToken.Result.WRONG);
        }
        OtpToken.Verification verification =
                token.get().verify(attempt.code(), row.get().state(), attempt.time());
        if (!verification.state().equals(row.get().state())) {
            save(connection, row.get().id(), attempt.digest(), verification);
            boolean wrong = verification.result() == OtpToken.Result.WRONG;
            BoundSql.change(
                    connection,
                    "UPDATE understudy_totp SET last_wrong = ?, mismatches = ? WHERE id = ?",
                    wrong ? fingerprint : "",
                    wrong ? row.get().mismatches().failures() : 0,
                    row.get().id());
        }
        return Optional.of(verification.result());
    }

    private Optional<OtpToken> token(Row row) {
        return SealedSecrets.plain(cipher, row.secret()).flatMap(OtpToken::decode);
    }

    /**
     * The outcome of a response that was computed from password and code together.
     *
     * @param code empty if none matched
     */
    public record Match(OtpToken.Result result, Optional<String> code) {}

    /**
     * Finds the code in a CHAP or MS-CHAP response, and verifies it. A response that matches no
     * code may be a guess or a wrong password. Those are throttled separately, so they never lock
     * out PAP.
     *
     * @param attempt its code is ignored
     */
    public Optional<Match> verifyResponse(
            Connection connection, Attempt attempt, Predicate<String> matches) throws SQLException {
        Optional<Row> row = BoundSql.first(connection, LOCK, Row::of, attempt.user());
        Optional<OtpToken> token = row.flatMap(this::token);
        if (token.isEmpty()) {
            return Optional.empty();
        }
        boolean throttled = !row.get().mismatches().delay(attempt.time()).isZero();
        List<String> candidates =
                new ArrayList<>(
                        throttled
                                ? List.of()
                                : token.get().recentCodes(row.get().state(), attempt.time()));
        candidates.addAll(token.get().recoveryCodes());
        Optional<String> code = candidates.stream().filter(matches).findFirst();
        if (code.isPresent()) {
            return verify(
                            connection,
                            new Attempt(
                                    attempt.user(), code.get(), attempt.digest(), attempt.time()))
                    .map(result -> new Match(result, code));
        }
        if (!throttled) {
            BoundSql.change(
                    connection,
                    "UPDATE understudy_totp SET mismatches = mismatches + 1, mismatched_at = ? WHERE id = ?",
                    attempt.time().getEpochSecond(),
                    row.get().id());
        }
        return Optional.of(
                new Match(throttled ? OtpToken.Result.THROTTLED : OtpToken.Result.WRONG, code));
    }

    private static Optional<OtpToken.Result> earlierResult(
            Connection connection, long token, String digest) throws SQLException {
        BoundSql.change(
                connection,
                "DELETE FROM understudy_totp_request WHERE token = ? AND received < now() - "
                        + RETRANSMISSIONS,
                token);
        return BoundSql.first(
                connection,
                "SELECT result FROM understudy_totp_request WHERE token = ? AND digest = ?",
                row -> OtpToken.Result.valueOf(row.getString(1)),
                token,
                digest);
    }

    private static void save(
            Connection connection, long token, String digest, OtpToken.Verification verification)
            throws SQLException {
        OtpState state = verification.state();
        BoundSql.change(
                connection,
                "UPDATE understudy_totp SET (last_step, used_recovery_codes, failures, failed_at) = (?, ?, ?, ?) WHERE id = ?",
                state.lastStep(),
                state.usedRecoveryCodes(),
                state.failures(),
                state.failedAt(),
                token);
        if (!digest.isEmpty()) {
            BoundSql.change(
                    connection,
                    "INSERT INTO understudy_totp_request VALUES (?, ?, ?)",
                    token,
                    digest,
                    verification.result().name());
        }
    }
}
