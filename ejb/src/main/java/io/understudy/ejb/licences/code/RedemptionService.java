package io.understudy.ejb.licences.code;

import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.ejb.licences.LicenceRules;
import io.understudy.ejb.licences.pair.HostFileVerifier;
import io.understudy.ejb.licences.pair.IssuedLicence;
import io.understudy.ejb.licences.pair.PairLicenceService;
import io.understudy.ejb.licences.server.LicenceSettingRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.licences.file.HostIdentity;
import io.understudy.licences.file.LicenceGrant;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.pair.PairLicences;
import io.understudy.licences.view.LicensedHost;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Issues and expands licences for authorisation codes. */
@Stateless
@Manages(BuiltInService.LICENCES)
public class RedemptionService {

    @Inject private AuthorisationCodeRepository codes;
    @Inject private IssuedLicenceRepository licences;
    @Inject private HostFileVerifier hostFiles;
    @Inject private LicenceSettingRepository settings;
    @Inject private PairLicenceService pairs;
    @Inject private LicenceRules rules;

    /**
     * Adds all codes or none to the licences of a host, and returns these, one for each product.
     * The licences of the node's former host move to this one. A standby's host file stands for the
     * licences that it backs. The service's write lock, which both nodes share, lets only one
     * request use a code.
     */
    public List<IssuedLicence> redeem(
            @NotNull(message = LicenceErrors.NO_BODY) RedemptionRequest request)
            throws ServiceException {
        byte[] text = Objects.toString(request.hostFile(), "").getBytes(StandardCharsets.UTF_8);
        SignedFile hostFile = SignedFile.read(text, SignedKind.HOST);
        HostIdentity identity = hostFiles.verify(hostFile);
        LicensedHost main = identity.host();
        List<AuthorisationCodeEntity> entered = require(CodeText.read(request));

        Map<String, IssuedLicenceEntity> byProduct = licencesOf(hostFile.signer(), main);
        List<IssuedLicenceEntity> backed = backedLicences(hostFile.signer(), identity);
        for (IssuedLicenceEntity licence : backed) {
            IssuedLicenceEntity other = byProduct.putIfAbsent(licence.product(), licence);
            if (other != null
                    && backed.contains(other)
                    && entered.stream()
                            .anyMatch(code -> code.product().equals(licence.product()))) {
                throw LicenceErrors.invalid(
                        "licences-standby-of-two", main.node(), other.node(), licence.node());
            }
        }
        for (AuthorisationCodeEntity code : entered) {
            byProduct.computeIfAbsent(
                    code.product(),
                    product -> new IssuedLicenceEntity(newId(), hostFile.signer(), product));
        }
        if (byProduct.isEmpty()) {
            throw LicenceErrors.invalid("licences-codes-needed", main.node());
        }

        for (IssuedLicenceEntity licence : byProduct.values()) {
            if (!backed.contains(licence)) {
                licence.assignTo(hostFile);
            }
        }
        byProduct.values().forEach(licences::save);

        List<IssuedLicence> issued = new ArrayList<>();
        for (IssuedLicenceEntity licence : byProduct.values()) {
            issued.add(licence.sign(use(entered, licence), settings.signingKey()));
        }
        return issued;
    }

    /** Uses the codes of a licence's product, and returns its grants afterwards. */
    private List<LicenceGrant> use(
            List<AuthorisationCodeEntity> entered, IssuedLicenceEntity licence)
            throws ServiceException {
        Clock clock = rules.clock();
        List<LicenceGrant> grants = licences.grants(licence);
        for (AuthorisationCodeEntity code : entered) {
            if (code.product().equals(licence.product())) {
                code.useFor(licence, grants, clock);
                grants =
                        LicenceTerms.sum(
                                Stream.concat(grants.stream(), code.changes().stream()).toList());
            }
        }
        return grants;
    }

    private List<IssuedLicenceEntity> backedLicences(String recipient, HostIdentity identity)
            throws ServiceException {
        // This server's own host file may be older than the activation.
        List<String> ids =
                recipient.equals(settings.fingerprint())
                        ? pairs.standbyLicences(identity.host().node())
                        : identity.standbyLicences();
        return ids.stream()
                .flatMap(id -> licences.find(id).stream())
                .filter(
                        licence ->
                                licence.isFor(recipient)
                                        && !licence.node().equals(identity.host().node()))
                .toList();
    }

    /** Returns a licence again, with all codes that were added to it. */
    @ReadOnly
    public IssuedLicence get(String licence) throws ServiceException {
        return sign(licences.find(licence).orElseThrow(() -> LicenceErrors.notFound(licence)));
    }

    /** Checks the codes before anything changes, so that a refusal names stored licences. */
    private List<AuthorisationCodeEntity> require(List<String> entered) throws ServiceException {
        Map<String, AuthorisationCodeEntity> known = new HashMap<>();
        codes.findByCodes(entered).forEach(code -> known.put(code.code(), code));
        for (String code : entered) {
            if (!known.containsKey(code)) {
                throw LicenceErrors.invalid("licences-code-unknown", code);
            }
            known.get(code).requireUnused();
        }
        // Renewals come last, so that they can extend what the same request adds.
        return entered.stream()
                .map(known::get)
                .sorted(Comparator.comparing(AuthorisationCodeEntity::isRenewal))
                .toList();
    }

    private Map<String, IssuedLicenceEntity> licencesOf(String recipient, LicensedHost main) {
        List<IssuedLicenceEntity> found = licences.findFor(recipient, main);
        Map<String, IssuedLicenceEntity> byProduct = new TreeMap<>();
        found.stream()
                .filter(licence -> licence.host().equals(main.id()))
                .forEach(licence -> byProduct.put(licence.product(), licence));
        for (IssuedLicenceEntity licence : found) {
            if (byProduct.putIfAbsent(licence.product(), licence) == null) {
                licence.replaceBy(newId());
            }
        }
        return byProduct;
    }

    private String newId() {
        return PairLicences.formatId(rules.newSecret());
    }

    private IssuedLicence sign(IssuedLicenceEntity licence) throws ServiceException {
        return licence.sign(licences.grants(licence), settings.signingKey());
    }
}
