package io.understudy.ejb.licences.server;

import com.nimbusds.jose.jwk.ECKey;
import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.ejb.licences.LicenceRules;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.licences.centre.CentreLink;
import io.understudy.licences.view.CentreState;
import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Accesses the server's keys, name and centre: JSON documents whose format the daemon defines. */
@ApplicationScoped
public class LicenceSettingRepository {

    @Inject
    @ServiceDatabase(BuiltInService.LICENCES)
    private EntityManager entityManager;

    @Inject private LicenceRules rules;

    /** Returns the host name or address at which products register. */
    public String name() throws ServiceException {
        return Jdbc.run(entityManager, rules.name()::now);
    }

    /** Returns the names that the certificate must keep beside the given one. */
    public List<String> formerNames(String name) throws ServiceException {
        return Jdbc.run(entityManager, connection -> rules.name().formerBeside(connection, name));
    }

    /** Counts the active registrations that use another name than the given one. */
    public long countUsersOfOtherNames(String name) {
        return entityManager
                .createQuery(
                        "SELECT COUNT(r) FROM RegistrationEntity r"
                                + " WHERE r.state = 'ACTIVE' AND r.called <> :name",
                        Long.class)
                .setParameter("name", name)
                .getSingleResult();
    }

    public void rename(String name) throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    rules.name().change(connection, name);
                    return null;
                });
    }

    public ProductAddress address() throws ServiceException {
        return new ProductAddress(
                Jdbc.run(entityManager, rules.name()::url),
                Jdbc.run(entityManager, rules.keys()::authority));
    }

    /** Returns the fingerprint of the signing key. */
    public String fingerprint() throws ServiceException {
        return Jdbc.run(entityManager, rules.keys()::fingerprint);
    }

    public ECKey signingKey() throws ServiceException {
        return Jdbc.run(entityManager, rules.keys()::signing);
    }

    /** Returns the centre; empty if this server issues its own entitlements and licences. */
    public Optional<CentreState> centre() throws ServiceException {
        return Jdbc.run(entityManager, CentreLink::state);
    }

    /**
     * Returns the keys whose licences are valid here: this server's and its centres', also former
     * ones.
     */
    public List<String> licenceIssuers() throws ServiceException {
        return Stream.concat(
                        Stream.of(fingerprint()),
                        Jdbc.run(entityManager, CentreLink::fingerprints).stream())
                .toList();
    }

    /** Refuses a change that only the centre may make. */
    public void requireNoCentre() throws ServiceException {
        if (centre().isPresent()) {
            throw LicenceErrors.invalid("licences-centre-issues");
        }
    }

    public void leaveCentre() throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    CentreLink.leave(connection);
                    return null;
                });
    }

    /** Makes the next synchronisation due now, if there is a centre. */
    public void synchroniseSoon() throws ServiceException {
        Jdbc.run(
                entityManager,
                connection -> {
                    CentreLink.soon(connection, rules.clock());
                    return null;
                });
    }
}
