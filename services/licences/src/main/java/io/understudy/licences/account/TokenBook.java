package io.understudy.licences.account;

import io.understudy.licences.store.LicenceFields;
import io.understudy.licences.store.RandomWords;
import io.understudy.licences.view.RegistrationToken;
import io.understudy.licences.view.RegistrationTokenOrder;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.store.BoundSql;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The tokens with which products register; the database has only their hashes. */
public final class TokenBook {

    /** By this beginning scanners for leaked secrets find a token. */
    private static final String PREFIX = "usr_";

    private static final int MOST_DAYS = 1000;
    private static final int LISTED = 200;

    private final Clock clock;
    private final SecureRandom random;

    /** A token, with the account whose it is. */
    public record Presented(
            RegistrationToken token, long account, String accountName, boolean closed) {}

    public TokenBook(Clock clock, SecureRandom random) {
        this.clock = clock;
        this.random = random;
    }

    /** Makes one; only this answer has its text. */
    public RegistrationToken make(
            Connection connection, long account, RegistrationTokenOrder order, String maker)
            throws SQLException, ServiceException {
        LicenceFields fields = new LicenceFields(0);
        String product = fields.optional("product", order.product());
        String note = fields.remark("note", order.note());
        int most = fields.count("most", Integer.toString(order.most()));
        if (order.days() < 1 || order.days() > MOST_DAYS) {
            fields.add("days", FieldFault.NO_NUMBER, Integer.toString(order.days()));
        }
        fields.check();
        AccountBook.requireOwn(connection, account);
        String text = PREFIX + RandomWords.next(random);
        return BoundSql.first(
                        connection,
                        "INSERT INTO understudy_licence_token (account, hash, product, note, ends, most, maker)"
                                + " VALUES (?, ?, ?, ?, ?, ?, ?) RETURNING *",
                        row -> read(row, text),
                        account,
                        RandomWords.hash(text),
                        product,
                        note,
                        clock.instant().plus(Duration.ofDays(order.days())),
                        most,
                        maker)
                .orElseThrow();
    }

    /** Returns an account's newest tokens, those that still count first. */
    public List<RegistrationToken> of(Connection connection, long account) throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT * FROM understudy_licence_token WHERE account = ?"
                        + " ORDER BY revoked OR used >= most OR ends <= ?, id DESC LIMIT "
                        + LISTED,
                row -> read(row, ""),
                account,
                clock.instant());
    }

    /** Lets no further product register with a token; those that have stay. */
    public void revoke(Connection connection, long account, long id)
            throws SQLException, ServiceException {
        if (BoundSql.change(
                        connection,
                        "UPDATE understudy_licence_token SET revoked = true WHERE account = ? AND id = ?",
                        account,
                        id)
                == 0) {
            throw new ServiceException(ServiceException.Kind.NOT_FOUND, "part-no-number", id);
        }
    }

    /** Returns the token with a text, locked until the transaction ends. */
    public Optional<Presented> present(Connection connection, String text) throws SQLException {
        return BoundSql.first(
                connection,
                "SELECT t.*, name, closed FROM understudy_licence_token t JOIN understudy_licence_account a ON a.id = account"
                        + " WHERE hash = ? FOR UPDATE OF t",
                row ->
                        new Presented(
                                read(row, ""),
                                row.getLong("account"),
                                row.getString("name"),
                                row.getBoolean("closed")),
                RandomWords.hash(text.strip()));
    }

    /** Counts one registration against a token. */
    public void use(Connection connection, long id) throws SQLException {
        BoundSql.change(
                connection, "UPDATE understudy_licence_token SET used = used + 1 WHERE id = ?", id);
    }

    private RegistrationToken read(ResultSet row, String text) throws SQLException {
        String ends = BoundSql.time(row, "ends");
        String state = "USABLE";
        if (row.getBoolean("revoked")) {
            state = "REVOKED";
        } else if (!clock.instant().isBefore(Instant.parse(ends))) {
            state = "EXPIRED";
        } else if (row.getInt("used") >= row.getInt("most")) {
            state = "USED_UP";
        }
        return new RegistrationToken(
                row.getLong("id"),
                row.getString("product"),
                row.getString("note"),
                ends,
                row.getInt("most"),
                row.getInt("used"),
                state,
                row.getString("maker"),
                text);
    }
}
