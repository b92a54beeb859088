package io.understudy.web.licences;

import io.understudy.access.account.model.Identity;
import io.understudy.access.api.AuthenticatedUser;
import io.understudy.ejb.licences.account.AccountCaller;
import io.understudy.ejb.licences.account.AccountRoleService;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import io.understudy.web.security.Caller;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Instant;
import java.util.Optional;

/** Identifies the caller of a request for the role checks within licence accounts. */
@ApplicationScoped
public class AccountCallers {

    private static final System.Logger LOG = System.getLogger(AccountCallers.class.getName());

    @Inject private AccountRoleService roles;

    /** Returns the caller, and binds its new roles even if the request is refused afterwards. */
    public AccountCaller of(SecurityContext security) throws ServiceException {
        Caller caller = Caller.of(security);
        boolean isToken = caller.visitor().filter(one -> one.session().isEmpty()).isPresent();
        Optional<Identity> identity = caller.visitor().map(AuthenticatedUser::identity);
        AccountCaller result =
                new AccountCaller(
                        (isToken ? RoleHolders.TOKEN : "") + caller.account(),
                        identity.map(Identity::id).orElse(""),
                        identity.map(Identity::created).orElse(Instant.EPOCH),
                        caller.may(LicencePermissions.CHANGE));
        if (!result.id().isEmpty() && roles.hasUnboundRoles(result)) {
            bindRoles(result);
        }
        return result;
    }

    /** Like {@link #of}, but refuses an idle session, which has a viewer's permissions. */
    public AccountCaller forChange(SecurityContext security)
            throws RefusedException, ServiceException {
        Caller caller = Caller.of(security);
        if (caller.rights().idle()) {
            throw new RefusedException(
                    ErrorCode.PASSWORD_NEEDED,
                    Phrase.of(
                            "may-do-with-password", caller.account(), LicencePermissions.ACCOUNT));
        }
        return of(security);
    }

    /** Without a writable database the roles still apply, and a later request binds them. */
    private void bindRoles(AccountCaller caller) throws ServiceException {
        try {
            roles.bindRoles(caller);
        } catch (ServiceException e) {
            if (!e.key().equals("part-database-away")
                    && e.kind() != ServiceException.Kind.DATABASE_BUSY) {
                throw e;
            }
            LOG.log(System.Logger.Level.DEBUG, "licence roles cannot be bound yet", e);
        }
    }
}
