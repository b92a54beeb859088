package io.understudy.ejb.licences.pair;

import io.understudy.ejb.licences.server.LicenceSettingRepository;
import io.understudy.ejb.licences.server.LicenceSiteRepository;
import io.understudy.licences.file.HostIdentity;
import io.understudy.licences.file.SignedFile;
import io.understudy.part.control.ServiceException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** Decides whether this server may issue a licence for a host file. */
@ApplicationScoped
public class HostFileVerifier {

    @Inject private LicenceSiteRepository sites;
    @Inject private LicenceSettingRepository settings;

    /** Returns the content of a file that this server or one of its sites has signed. */
    public HostIdentity verify(SignedFile file) throws ServiceException {
        settings.requireNoCentre();
        List<String> trusted = new ArrayList<>(List.of(settings.fingerprint()));
        sites.findAll().forEach(site -> trusted.add(site.fingerprint()));
        file.requireSigner(trusted);
        return file.content(HostIdentity.class);
    }
}
