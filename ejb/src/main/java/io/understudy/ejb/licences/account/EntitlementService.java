package io.understudy.ejb.licences.account;

import io.understudy.ejb.licences.LicenceChange;
import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.ejb.licences.LicenceRules;
import io.understudy.ejb.licences.server.LicenceSettingRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.Versions;
import io.understudy.licences.view.Entitlement;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.time.LocalDate;
import java.util.List;

/** Creates, updates and withdraws entitlements. A site receives its own from the centre. */
@Stateless
@Manages(BuiltInService.LICENCES)
public class EntitlementService {

    private static final int EXPIRED_DAYS = 7;
    private static final int NOTICE_DAYS = 60;
    private static final int MAX_EXPIRING = 20;

    @Inject private LicenceRules rules;
    @Inject private EntitlementRepository entitlements;
    @Inject private LicenceSettingRepository settings;
    @Inject private AccountAuthorizer authorizer;
    @Inject private AccountAssembler assembler;

    /** Returns the caller's entitlements that expire soon or have just expired. */
    @ReadOnly
    public List<ExpiringLicence> expiring(AccountCaller caller) throws ServiceException {
        return entitlements.findEnding(
                caller, LocalDate.now(rules.clock()), EXPIRED_DAYS, NOTICE_DAYS, MAX_EXPIRING);
    }

    /** Creates an entitlement, or replaces the account's entitlement of the same name. */
    public LicenceChange<AccountSnapshot> save(
            AccountCaller caller,
            long accountId,
            @NotNull(message = LicenceErrors.NO_BODY) EntitlementRequest request)
            throws ServiceException {
        LicenceAccountEntity account =
                authorizer.require(caller, accountId, AccountRole.ADMINISTRATOR);
        settings.requireNoCentre();
        Entitlement values = request.parse();
        EntitlementEntity entitlement =
                entitlements
                        .find(values.name())
                        .orElseGet(() -> new EntitlementEntity(accountId, values.name()));
        if (entitlement.accountId() != accountId) {
            throw new ServiceException(
                    ServiceException.Kind.NAME_TAKEN, "licences-entitlement-taken", values.name());
        }
        // A new entity matches no version, so an edit does not bring back a withdrawn entitlement.
        Versions.check(
                request.version(),
                entitlements.find(values.name()).isPresent(),
                entitlement.version(),
                values.name());
        AccountSnapshot before = assembler.snapshot(account);
        entitlement.update(values);
        entitlements.save(entitlement);
        account.entitlementsChanged();
        return new LicenceChange<>(before, assembler.snapshot(account));
    }

    /** Deletes an entitlement, unless the centre issued it. */
    public LicenceChange<AccountSnapshot> withdraw(
            AccountCaller caller, long accountId, String name) throws ServiceException {
        LicenceAccountEntity account =
                authorizer.require(caller, accountId, AccountRole.ADMINISTRATOR);
        EntitlementEntity entitlement =
                entitlements
                        .find(name)
                        .filter(found -> found.accountId() == accountId)
                        .orElseThrow(() -> LicenceErrors.notFound(name));
        if (entitlement.isIssuedByCentre()) {
            throw LicenceErrors.invalid("licences-centre-issues");
        }
        AccountSnapshot before = assembler.snapshot(account);
        entitlements.remove(entitlement);
        account.entitlementsChanged();
        return new LicenceChange<>(before, assembler.snapshot(account));
    }
}
