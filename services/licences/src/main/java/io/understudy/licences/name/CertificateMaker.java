package io.understudy.licences.name;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/** Writes certificates, which the JDK cannot; the command hands in what the members use. */
public interface CertificateMaker {

    /** Returns the certificate of an authority, signed by itself. */
    X509Certificate authority(String name, KeyPair keys, Instant now)
            throws GeneralSecurityException;

    /** Returns that of a server, for at least a year; its first name is its common name. */
    X509Certificate server(
            List<ProductName> names,
            PublicKey key,
            X509Certificate authority,
            PrivateKey signer,
            Instant now)
            throws GeneralSecurityException;
}
