package io.understudy.node.face;

import io.understudy.core.access.Rights;
import io.understudy.core.people.Identity;
import io.understudy.core.people.Ticket;
import java.util.Optional;

/**
 * Somebody whom a node knows by account or token.
 *
 * @param identity of the account, external user or token
 * @param rights what the table of permissions is asked with
 * @param session the session; empty for a program
 * @param renewed what the browser keeps from now on in place of its ticket, if anything changed
 */
public record Visitor(
        Identity identity, Rights rights, Optional<Ticket> session, Optional<String> renewed) {

    /** Returns the account's name; for a program, its token's. */
    public String name() {
        return identity.name();
    }
}
