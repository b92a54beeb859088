package io.understudy.aaa.eap;

import io.understudy.aaa.login.LoginVerdict;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Decides and logs EAP logins. No call blocks; a verdict may come from another thread. */
public interface EapLogins {

    /** The method's name in the log for PEAP and TTLS, and for a failed handshake. */
    String TUNNEL = "EAP tunnel";

    /**
     * Decides a request that has a name and credentials.
     *
     * @param method its name in the log
     */
    void checkPassword(EapRequest request, String method, Consumer<LoginVerdict> then);

    /**
     * Decides on the holder of a verified certificate, which has at least one name.
     *
     * @param then receives the name that was used, and the verdict
     */
    void checkCertificate(
            EapRequest request, CertificateNames names, BiConsumer<String, LoginVerdict> then);

    /** Logs a login that failed for a reason other than its credentials or the rules. */
    void recordFailure(EapRequest request, String method, String reason);
}
