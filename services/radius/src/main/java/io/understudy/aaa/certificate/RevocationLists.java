package io.understudy.aaa.certificate;

import io.understudy.pki.Pem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.cert.CRLException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;

/**
 * Follows CRL files. A file that becomes unusable keeps its last good content; one that never had
 * any leaves its CA without a CRL, so that every certificate of that CA is rejected.
 */
public final class RevocationLists {

    private static final String DELTA_CRL_INDICATOR = "2.5.29.27";
    private static final Duration WARNED_BEFORE = Duration.ofDays(2);

    private final String protocol;
    private final String key;
    private final Path authorityFile;
    private final List<Path> files;
    private final Map<Path, List<X509CRL>> lists = new LinkedHashMap<>();
    private final Map<Path, String> errors = new HashMap<>();
    private List<X509Certificate> authorities = List.of();
    private List<String> stamps = List.of();

    /**
     * @param protocol names what is protected, in warnings
     * @param key the setting that lists the files
     */
    public RevocationLists(String protocol, String key, Path authorityFile, List<Path> files) {
        this.protocol = protocol;
        this.key = key;
        this.authorityFile = authorityFile;
        this.files = files;
    }

    /** Reads the files if any was touched; returns whether the CRLs differ from those before. */
    public boolean reload() {
        List<String> now = new ArrayList<>(List.of(stamp(authorityFile)));
        files.forEach(file -> now.add(stamp(file)));
        if (files.isEmpty() || now.equals(stamps)) {
            return false;
        }
        stamps = now;
        List<X509CRL> before = all();
        errors.clear();
        try {
            authorities = CertificateFiles.certificates(Files.readAllBytes(authorityFile));
        } catch (IOException | GeneralSecurityException e) {
            errors.put(authorityFile, e.toString());
        }
        for (Path file : files) {
            try {
                lists.put(file, read(file));
            } catch (IOException | GeneralSecurityException e) {
                errors.put(file, e.toString());
            }
        }
        return !all().equals(before);
    }

    private static String stamp(Path file) {
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            return found.lastModifiedTime()
                    + " "
                    + found.size()
                    + " "
                    + found.fileKey()
                    + Files.isReadable(file);
        } catch (IOException e) {
            return "missing";
        }
    }

    private List<X509CRL> read(Path file) throws IOException, GeneralSecurityException {
        List<X509CRL> found;
        try (InputStream in = Files.newInputStream(file)) {
            found =
                    CertificateFactory.getInstance("X.509").generateCRLs(in).stream()
                            .map(X509CRL.class::cast)
                            .toList();
        }
        if (found.isEmpty()) {
            throw new CRLException("it contains no CRL");
        }
        for (X509CRL crl : found) {
            if (crl.getExtensionValue(DELTA_CRL_INDICATOR) != null) {
                throw new CRLException("it is a delta CRL; use the base CRL");
            }
            // An intermediate CA that only the clients send cannot be checked here.
            List<X509Certificate> issuers =
                    authorities.stream().filter(ca -> isNamedIssuer(ca, crl)).toList();
            if (!issuers.isEmpty() && issuers.stream().noneMatch(ca -> isSigner(ca, crl))) {
                throw new CRLException("it is not signed by " + crl.getIssuerX500Principal());
            }
        }
        return found;
    }

    private static boolean isNamedIssuer(X509Certificate authority, X509CRL crl) {
        return authority.getSubjectX500Principal().equals(crl.getIssuerX500Principal());
    }

    static boolean isSigner(X509Certificate authority, X509CRL crl) {
        try {
            crl.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Returns the CAs of the authority file; none without CRL files. */
    public List<X509Certificate> authorities() {
        return authorities;
    }

    /** Returns the CRLs of all files. */
    public List<X509CRL> all() {
        return lists.values().stream().flatMap(List::stream).toList();
    }

    /**
     * FreeRADIUS ends a chain at the first CA of its file, and so cannot check that CA itself.
     * Withholding the CRL of a revoked one makes it reject all that this CA has issued.
     */
    private List<X509CRL> trusted() {
        List<X509Certificate> revoked = revokedAuthorities();
        return all().stream()
                .filter(crl -> revoked.stream().noneMatch(ca -> isSigner(ca, crl)))
                .toList();
    }

    /** Returns the revoked CAs of the authority file, and those below them. */
    public List<X509Certificate> revokedAuthorities() {
        List<X509CRL> crls = all();
        List<X509Certificate> revoked = new ArrayList<>();
        authorities.stream()
                .filter(ca -> crls.stream().anyMatch(crl -> crl.isRevoked(ca)))
                .forEach(revoked::add);
        for (int i = 0; i < revoked.size(); i++) {
            X500Principal parent = revoked.get(i).getSubjectX500Principal();
            for (X509Certificate ca : authorities) {
                if (ca.getIssuerX500Principal().equals(parent) && !revoked.contains(ca)) {
                    revoked.add(ca);
                }
            }
        }
        return revoked;
    }

    /** Returns the CRLs as PEM, to be appended to FreeRADIUS's CA file. */
    public String pem() throws IOException {
        StringBuilder text = new StringBuilder();
        try {
            for (X509CRL crl : trusted()) {
                text.append('\n').append(Pem.encode("X509 CRL", crl.getEncoded()));
            }
        } catch (CRLException e) {
            throw new IOException("a CRL cannot be encoded", e);
        }
        return text.toString();
    }

    /**
     * Returns whether FreeRADIUS can check the intermediate CAs that clients send. That takes a CRL
     * of every root, and fails for every client if the authority file has an intermediate CA.
     */
    public boolean canCheckWholeChain() {
        return !authorities.isEmpty()
                && withoutCrl().isEmpty()
                && authorities.stream()
                        .allMatch(
                                ca ->
                                        ca.getSubjectX500Principal()
                                                .equals(ca.getIssuerX500Principal()));
    }

    private List<X509Certificate> withoutCrl() {
        List<X509CRL> crls = all();
        return authorities.stream()
                .filter(ca -> crls.stream().noneMatch(crl -> isNamedIssuer(ca, crl)))
                .toList();
    }

    /** Returns what an administrator should fix. */
    public List<String> warnings(Instant now) {
        List<String> warnings = new ArrayList<>();
        errors.forEach(
                (file, error) ->
                        warnings.add(
                                file
                                        + " cannot be used ("
                                        + error
                                        + "): replace it. Until then "
                                        + (lists.containsKey(file)
                                                ? "its previous content applies"
                                                : protocol + " may reject valid certificates")));
        for (X509Certificate authority : withoutCrl()) {
            warnings.add(
                    "there is no CRL of "
                            + authority.getSubjectX500Principal()
                            + ", so "
                            + protocol
                            + " rejects the certificates that it issued, and may not notice a revoked intermediate CA: add its CRL to "
                            + key);
        }
        for (X509Certificate authority : revokedAuthorities()) {
            warnings.add(
                    "the CA "
                            + authority.getSubjectX500Principal()
                            + " is revoked, so "
                            + protocol
                            + " rejects its certificates: issue new ones");
        }
        lists.forEach((file, crls) -> crls.forEach(crl -> addExpiry(warnings, file, crl, now)));
        return warnings;
    }

    /** A CRL that is reissued daily is reported only in the last quarter of its life. */
    private void addExpiry(List<String> warnings, Path file, X509CRL crl, Instant now) {
        if (crl.getNextUpdate() == null) {
            return;
        }
        Instant end = crl.getNextUpdate().toInstant();
        Duration quarter = Duration.between(crl.getThisUpdate().toInstant(), end).dividedBy(4);
        Duration notice = quarter.compareTo(WARNED_BEFORE) < 0 ? quarter : WARNED_BEFORE;
        if (now.isAfter(end.minus(notice))) {
            warnings.add(
                    "the CRL in "
                            + file
                            + (now.isAfter(end) ? " expired at " : " expires at ")
                            + end
                            + "; from then on "
                            + protocol
                            + " rejects all certificates of its CA: replace"
                            + " the file with a current CRL");
        }
    }
}
