package io.understudy.ejb.otp;

import io.understudy.otp.Totp;
import io.understudy.part.control.ServiceException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/**
 * A TOTP secret in the forms that authenticator apps read.
 *
 * @param secret in Base32
 * @param uri the {@code otpauth} URI
 * @param qr the rows of the URI's QR code, with 1 for a dark module
 */
public record TotpSecret(String secret, String uri, List<String> qr) {
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Creates a secret, which is not stored. The app shows issuer and account as its label. */
    public static TotpSecret generate(String issuer, String account) {
        return of(Totp.generate(RANDOM), issuer, account);
    }

    public static TotpSecret of(Totp totp, String issuer, String account) {
        String uri = totp.uri(issuer, account);
        return new TotpSecret(totp.base32(), uri, QrCodes.rows(uri));
    }

    /** Parses the Base32 secret of a request. */
    public static Totp parse(String secret) throws ServiceException {
        return Optional.ofNullable(secret)
                .flatMap(Totp::parse)
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.MALFORMED_REQUEST,
                                        "totp-secret-invalid"));
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "TotpSecret";
    }
}
