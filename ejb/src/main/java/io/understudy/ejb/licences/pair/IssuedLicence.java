package io.understudy.ejb.licences.pair;

import com.nimbusds.jose.jwk.ECKey;
import io.understudy.licences.file.HostIdentity;
import io.understudy.licences.file.LicenceContact;
import io.understudy.licences.file.LicenceGrant;
import io.understudy.licences.file.PairLicence;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.view.LicenceFile;
import io.understudy.licences.view.LicensedHost;
import io.understudy.part.control.ServiceException;
import java.util.List;

/**
 * A licence for a pair, with what its host file said.
 *
 * @param replaces the licences of the node's former host
 * @param grants what its codes grant; empty if it was issued without codes
 */
public record IssuedLicence(
        String licence,
        String product,
        LicensedHost main,
        String applicant,
        LicenceContact endUser,
        LicenceContact applicantContact,
        List<String> replaces,
        List<LicenceGrant> grants,
        LicenceFile file) {

    /** Signs a licence as a file whose name begins with {@code name}. */
    public static IssuedLicence sign(
            PairLicence licence, HostIdentity request, String name, ECKey key)
            throws ServiceException {
        return new IssuedLicence(
                licence.licence(),
                licence.product(),
                licence.main(),
                request.applicant(),
                request.endUser(),
                request.applicantContact(),
                licence.replaces(),
                licence.grants(),
                SignedFile.write(SignedKind.PAIR, name, licence, key));
    }
}
