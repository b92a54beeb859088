package io.understudy.ejb.licences.pair;

import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.ejb.licences.LicenceRules;
import io.understudy.ejb.licences.server.LicenceSettingRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.licences.file.HostIdentity;
import io.understudy.licences.file.LicenceContact;
import io.understudy.licences.file.PairLicence;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.pair.PairLicences;
import io.understudy.licences.store.LicenceFields;
import io.understudy.licences.view.LicenceFile;
import io.understudy.licences.view.LicensedHost;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.time.LocalDate;
import java.util.List;

/** Shows, requests and issues licences for a pair. Each is issued for the main server's host. */
@Stateless
@Manages(BuiltInService.LICENCES)
public class PairLicenceService {

    @Inject private ActivationRepository activations;
    @Inject private ClassRuleRepository classRules;
    @Inject private HostFileVerifier hostFiles;
    @Inject private LicenceSettingRepository settings;
    @Inject private LicenceRules rules;

    /** Returns the hosts, activations and class rules. */
    @ReadOnly
    public PairLicensing overview() throws ServiceException {
        LocalDate today = LocalDate.now(rules.clock());
        return new PairLicensing(
                activations.findHosts().stream().map(LicensedHostEntity::toView).toList(),
                activations.findAll().stream().map(activation -> activation.toView(today)).toList(),
                classRules.findAll().stream().map(ClassRuleEntity::toView).toList());
    }

    /** Returns the file that requests a licence. It lists those of the node's former host. */
    @ReadOnly
    public LicenceFile hostFile(@NotNull(message = LicenceErrors.NO_BODY) HostFileRequest request)
            throws ServiceException {
        LicenceFields fields = new LicenceFields(0);
        String applicant = fields.remark("applicant", request.applicant());
        LicenceContact endUser = LicenceContact.parse(fields, "endUser", request.endUser());
        LicenceContact contact =
                LicenceContact.parse(fields, "applicantContact", request.applicantContact());
        fields.check();
        LicensedHost host = activations.requireHost(request.node()).toView();
        List<String> replaced =
                overview().activations().stream()
                        .filter(activation -> activation.node().equals(host.node()))
                        .filter(activation -> activation.role().equals(ActivationEntity.MAIN))
                        .filter(activation -> activation.state().equals("REPLACED"))
                        .map(PairActivation::licence)
                        .toList();
        return SignedFile.write(
                SignedKind.HOST,
                host.node(),
                new HostIdentity(
                        host, applicant, replaced, endUser, contact, standbyLicences(host.node())),
                settings.signingKey());
    }

    /** Returns the IDs of the licences that are activated on a node as standby. */
    @ReadOnly
    public List<String> standbyLicences(String node) throws ServiceException {
        return overview().activations().stream()
                .filter(
                        activation ->
                                activation.node().equals(node)
                                        && activation.role().equals(ActivationEntity.STANDBY))
                .map(PairActivation::licence)
                .toList();
    }

    /** Issues a licence for a host file that this server or one of its sites has signed. */
    @ReadOnly
    public IssuedLicence issue(byte[] hostFile, String typedProduct, String typedEnd)
            throws ServiceException {
        SignedFile file = SignedFile.read(hostFile, SignedKind.HOST);
        LicenceFields fields = new LicenceFields(0);
        String product = fields.needed("product", typedProduct);
        String ends = fields.day("ends", typedEnd);
        fields.check();
        HostIdentity request = hostFiles.verify(file);

        String id = PairLicences.formatId(rules.newSecret());
        PairLicence licence =
                new PairLicence(
                        file.signer(),
                        id,
                        product,
                        request.host(),
                        ends,
                        request.replaces(),
                        List.of());
        return IssuedLicence.sign(
                licence, request, product + "-" + request.host().node(), settings.signingKey());
    }
}
