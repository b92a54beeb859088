package io.understudy.web.security;

import io.understudy.access.api.AuthenticatedUser;
import io.understudy.access.role.Grant;
import io.understudy.access.role.Permissions;
import io.understudy.access.role.Rights;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import jakarta.ws.rs.core.SecurityContext;
import java.security.Principal;
import java.util.List;
import java.util.Optional;

/**
 * Whoever asks, and what the table of permissions grants them.
 *
 * @param account how the event log names them, without the address
 * @param address where the request comes from
 * @param rights what they bring along
 * @param visitor whom the node knows by account or token; empty for the token file
 */
public record Caller(
        String account, String address, Rights rights, Optional<AuthenticatedUser> visitor)
        implements Principal {

    /** Returns somebody whom the node knows. */
    public static Caller of(AuthenticatedUser visitor, String address) {
        return new Caller(visitor.name(), address, visitor.rights(), Optional.of(visitor));
    }

    /** Returns who sent the request that a resource answers. */
    public static Caller of(SecurityContext request) {
        return (Caller) request.getUserPrincipal();
    }

    @Override
    public String getName() {
        return account + " from " + address;
    }

    /** Returns whether {@code permission} is granted, with the password given again or without. */
    public boolean may(String permission) {
        return PermissionTable.get().grant(rights, permission) != Grant.NO;
    }

    /** Returns whether {@code permission} is granted as things are now. */
    public boolean isGranted(String permission) {
        return PermissionTable.get().grant(rights, permission) == Grant.YES;
    }

    /** Returns the names of all permissions that {@link #may} be used. */
    public List<String> permissions() {
        return PermissionTable.get().rows().stream()
                .map(Permissions.Row::name)
                .filter(this::may)
                .toList();
    }

    /**
     * Returns if {@code permission} is granted now; a resource asks where it depends on the body.
     *
     * @throws RefusedException with {@link ErrorCode#FORBIDDEN} or {@link
     *     ErrorCode#PASSWORD_NEEDED}
     */
    public void require(String permission) throws RefusedException {
        switch (PermissionTable.get().grant(rights, permission)) {
            case YES -> {}
            case WITH_PASSWORD ->
                    throw new RefusedException(
                            ErrorCode.PASSWORD_NEEDED,
                            Phrase.of("may-do-with-password", account, permission));
            case NO ->
                    throw new RefusedException(
                            ErrorCode.FORBIDDEN,
                            Phrase.of("may-not-do-needs", account, permission));
        }
    }
}
