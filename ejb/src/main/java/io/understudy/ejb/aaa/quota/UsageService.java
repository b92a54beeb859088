package io.understudy.ejb.aaa.quota;

import io.understudy.aaa.control.RadiusControl;
import io.understudy.aaa.quota.UsageReporter;
import io.understudy.aaa.view.UserUsage;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ControlClient;
import io.understudy.ejb.management.Manages;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

/** Reports the usage of RADIUS users. */
@Stateless
@Manages(BuiltInService.AAA)
public class UsageService {

    @Inject private ControlClient daemon;

    /**
     * Returns a user's effective quotas with their use, and this month's totals. This node's daemon
     * answers, as it knows realms, profiles and the directory. An unknown name has no quotas.
     */
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public UserUsage usage(String name) throws ServiceException {
        return daemon.call(
                BuiltInService.AAA,
                "POST",
                RadiusControl.USAGE,
                new UsageReporter.Request(RadiusFields.validName(name)),
                UserUsage.class);
    }
}
