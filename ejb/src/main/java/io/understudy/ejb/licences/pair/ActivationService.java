package io.understudy.ejb.licences.pair;

import io.understudy.ejb.licences.LicenceChange;
import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.ejb.licences.LicenceRules;
import io.understudy.ejb.licences.server.LicenceSettingRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.licences.file.LicenceGrant;
import io.understudy.licences.file.PairLicence;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.store.LicenceFields;
import io.understudy.licences.view.LicensedHost;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Activates a licence on the host for which it was issued, and on one other host as standby. */
@Stateless
@Manages(BuiltInService.LICENCES)
public class ActivationService {

    @Inject private ActivationRepository activations;
    @Inject private LicenceSettingRepository settings;
    @Inject private PairLicenceService licences;
    @Inject private LicenceRules rules;

    /**
     * Activates a licence as MAIN or STANDBY, and deletes the activations that it replaces. An
     * expansion applies to both roles, so that a failover does not reduce the quantity.
     */
    public LicenceChange<PairLicensing> activate(byte[] licenceFile, String node, String role)
            throws ServiceException {
        PairLicence licence = verify(licenceFile);
        LicenceFields fields = new LicenceFields(0);
        String lastDay = fields.day("ends", licence.ends());
        List<LicenceGrant> grants =
                licence.grants().stream()
                        .map(
                                one ->
                                        new LicenceGrant(
                                                one.quantity(), fields.day("ends", one.ends())))
                        .toList();
        if (!ActivationEntity.MAIN.equals(role) && !ActivationEntity.STANDBY.equals(role)) {
            fields.add("role", FieldFault.NOT_OFFERED, Objects.toString(role, ""));
        }
        fields.check();
        LocalDate ends = lastDay.isEmpty() ? null : LocalDate.parse(lastDay);
        if (ends != null && ends.isBefore(LocalDate.now(rules.clock()))) {
            throw LicenceErrors.invalid("licences-pair-ended", ends);
        }
        LicensedHostEntity host = activations.requireHost(node);

        PairLicensing before = licences.overview();
        activations.findAll().stream()
                .filter(old -> old.isReplacedBy(licence, node))
                .forEach(activations::remove);
        if (role.equals(ActivationEntity.STANDBY)) {
            checkStandby(host.toView(), licence);
        } else if (!host.hostId().equals(licence.main().id())) {
            throw LicenceErrors.invalid(
                    "licences-pair-other-host", licence.main().id(), node, host.hostId());
        }
        ActivationEntity fromFile = new ActivationEntity(licence, role, ends, grants);
        List<ActivationEntity> existing = activations.findByLicence(licence.licence());
        existing.forEach(fromFile::expandTo);
        existing.forEach(one -> one.expandTo(fromFile));
        ActivationEntity activation =
                existing.stream().filter(one -> one.hasRole(role)).findFirst().orElse(fromFile);
        activation.activateOn(host);
        activations.save(activation);
        return new LicenceChange<>(before, licences.overview());
    }

    /** Deletes an activation. Its licence can be activated again. */
    public LicenceChange<PairLicensing> deactivate(long id) throws ServiceException {
        PairLicensing before = licences.overview();
        activations.remove(activations.find(id).orElseThrow(() -> LicenceErrors.notFound(id)));
        return new LicenceChange<>(before, licences.overview());
    }

    private PairLicence verify(byte[] licenceFile) throws ServiceException {
        SignedFile file = SignedFile.read(licenceFile, SignedKind.PAIR);
        String own = settings.fingerprint();
        file.requireSigner(settings.licenceIssuers());
        PairLicence licence = file.content(PairLicence.class);
        SignedFile.requireRecipient(licence.recipient(), own);
        return licence;
    }

    private void checkStandby(LicensedHost host, PairLicence licence) throws ServiceException {
        if (host.id().equals(licence.main().id())) {
            throw LicenceErrors.invalid("licences-pair-same-host", host.node(), host.id());
        }
        PairLicensing all = licences.overview();
        for (PairActivation other : all.activations()) {
            if (other.role().equals(ActivationEntity.STANDBY)
                    && other.state().equals("VALID")
                    && other.licence().equals(licence.licence())
                    && !other.node().equals(host.node())) {
                throw new ServiceException(
                        ServiceException.Kind.NAME_TAKEN,
                        "licences-pair-has-standby",
                        other.node());
            }
        }
        StandbyRules standbys = new StandbyRules(all);
        Collection<String> backed =
                standbys.backedClasses(host.node(), licence.product(), licence.main());
        if (!standbys.allow(host.hostClass(), backed)) {
            throw LicenceErrors.invalid(
                    "licences-pair-class",
                    host.node(),
                    host.hostClass(),
                    ClassRule.combine(backed));
        }
    }
}
