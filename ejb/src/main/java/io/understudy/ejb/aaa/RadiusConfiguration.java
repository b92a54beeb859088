package io.understudy.ejb.aaa;

import io.understudy.aaa.control.RadiusControl;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.policy.UserLimit;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.SealedSecrets;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.ZoneId;
import java.util.Optional;

/** The settings of the RADIUS daemon that determine how its rows are written. */
@ApplicationScoped
public class RadiusConfiguration {

    private static final System.Logger LOG = System.getLogger(RadiusConfiguration.class.getName());

    private final SecureRandom random = new SecureRandom();
    private Optional<String> dictionaryReadAt = Optional.empty();

    @Inject private ServiceRegistry registry;

    /** Returns the time zone in which the daemon interprets expiry dates. */
    public ZoneId zone() throws ServiceException {
        return setting(RadiusControl.TIME_ZONE).map(ZoneId::of).orElseGet(ZoneId::systemDefault);
    }

    /** Returns the number of users that the daemon loads at most. */
    public int maxUsers() throws ServiceException {
        return setting(RadiusControl.MAX_USERS)
                .map(Integer::valueOf)
                .orElse(UserLimit.DEFAULT_USERS);
    }

    /** Returns the groups that may use self-service, separated by commas; empty if it is off. */
    public Optional<String> selfServiceGroups() throws ServiceException {
        return registry.isRegistered(BuiltInService.AAA)
                ? setting(RadiusControl.SELF_SERVICE)
                : Optional.empty();
    }

    /** Returns the cipher for new secrets; empty if they are stored in plain text. */
    public Optional<SealedSecrets> cipher() throws ServiceException {
        Optional<String> file = setting(RadiusControl.KEY_FILE);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(SealedSecrets.read(Path.of(file.get()), random));
        } catch (IOException e) {
            throw new ServiceException(
                    ServiceException.Kind.PART_SILENT, "aaa-key-unreadable", file.get());
        }
    }

    /**
     * Loads the daemon's dictionaries, which decide what values are shown, if they have changed.
     */
    public synchronized void refreshDictionary() throws ServiceException {
        Optional<String> readAt = setting(RadiusControl.DICTIONARY_READ_AT);
        if (readAt.equals(dictionaryReadAt)) {
            return;
        }
        try {
            Dictionary.load(setting(RadiusControl.DICTIONARY_DIRECTORY).map(Path::of));
        } catch (IllegalArgumentException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "values of new attributes stay hidden: {0}",
                    e.getMessage());
        }
        dictionaryReadAt = readAt;
    }

    private Optional<String> setting(String key) throws ServiceException {
        return registry.descriptor(BuiltInService.AAA).setting(key);
    }
}
