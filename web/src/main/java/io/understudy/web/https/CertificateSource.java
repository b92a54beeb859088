package io.understudy.web.https;

import io.understudy.access.api.Certificates;
import io.understudy.ejb.ConsoleHttps;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Optional;

/** Where the faces get the nodes' certificates from; says so where this node has no HTTPS. */
@ApplicationScoped
public class CertificateSource {

    @Inject private Instance<ConsoleHttps> found;

    /**
     * Returns the certificates.
     *
     * @throws RefusedException with {@link ErrorCode#NOT_CONFIGURED} if this node has no HTTPS
     */
    public Certificates certificates() throws RefusedException {
        return ifPresent()
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.NOT_CONFIGURED,
                                        Phrase.of("node-has-no-https"),
                                        Phrase.of("write-https-into-its-file")));
    }

    /** Returns the certificates, if there are any. */
    protected Optional<Certificates> ifPresent() {
        return found.isResolvable() ? found.get().certificates() : Optional.empty();
    }
}
