package io.understudy.ejb.licences.registration;

import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.ejb.licences.account.AccountAuthorizer;
import io.understudy.ejb.licences.account.AccountCaller;
import io.understudy.ejb.licences.account.AccountRole;
import io.understudy.ejb.licences.server.LicenceSettingRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.management.SortOrder;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.util.List;

/** Lists and removes the registrations in the accounts that a caller may see. */
@Stateless
@Manages(BuiltInService.LICENCES)
public class RegistrationService {

    @Inject private RegistrationRepository registrations;
    @Inject private LicenceSettingRepository settings;
    @Inject private AccountAuthorizer authorizer;

    /** Returns a page of registrations. */
    @ReadOnly
    public ListedRegistrations list(
            AccountCaller caller,
            RegistrationFilter filter,
            SortOrder order,
            String after,
            int limit)
            throws ServiceException {
        List<RegistrationEntity> found =
                registrations.search(caller, filter, order, after, limit + 1);
        List<ListedRegistration> page =
                found.stream().limit(limit).map(RegistrationEntity::toView).toList();
        String next =
                found.size() > limit
                        ? RegistrationColumn.of(order).cursorAfter(page.get(limit - 1))
                        : "";
        return new ListedRegistrations(
                page, registrations.count(caller, filter), next, settings.name());
    }

    /** Frees a product's licences. A hidden registration is reported like an unknown one. */
    public RemovedRegistration remove(AccountCaller caller, String identity)
            throws ServiceException {
        long accountId =
                registrations
                        .find(identity)
                        .map(RegistrationEntity::accountId)
                        .filter(id -> authorizer.roleIn(caller, id).isPresent())
                        .orElseThrow(() -> LicenceErrors.notFound(identity));
        authorizer.require(caller, accountId, AccountRole.OPERATOR);
        registrations.end(identity);
        return new RemovedRegistration(identity);
    }
}
