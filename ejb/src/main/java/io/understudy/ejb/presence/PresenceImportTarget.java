package io.understudy.ejb.presence;

import io.understudy.ejb.imports.ImportTarget;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.part.control.ServiceDescriptor;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.RowStore;
import io.understudy.presence.home.GroupHomes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.SecureRandom;
import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Imports chat users, by the same rules as the form. */
@ApplicationScoped
public class PresenceImportTarget implements ImportTarget {

    @Inject private ServiceRegistry registry;
    @Inject private PresenceUserRepository users;
    @Inject private PresenceServerRepository servers;

    @Override
    public BuiltInService service() {
        return BuiltInService.PRESENCE;
    }

    @Override
    public String table() {
        return "understudy_presence_import";
    }

    @Override
    public Map<String, RowStore<?>> stores(Connection connection, boolean writes)
            throws ServiceException {
        return Map.of("users", rows(writes));
    }

    /** Returns the rules for the current homes and number of users. Needs a transaction. */
    public PresenceUserRows rows(boolean writes) throws ServiceException {
        ServiceDescriptor descriptor = registry.descriptor(service());
        return new PresenceUserRows(
                servers.homes().stream().map(GroupHomes.Home::name).collect(Collectors.toSet()),
                users.count("", ""),
                users.groupSizes(),
                descriptor.setting("domain").orElseThrow(),
                descriptor.setting("directory").map(Boolean::parseBoolean).orElse(false),
                writes ? Optional.of(new SecureRandom()) : Optional.empty());
    }
}
