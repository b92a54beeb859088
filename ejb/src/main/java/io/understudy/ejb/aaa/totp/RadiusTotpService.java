package io.understudy.ejb.aaa.totp;

import io.understudy.ejb.aaa.user.RadiusUser;
import io.understudy.ejb.aaa.user.RadiusUserRepository;
import io.understudy.ejb.aaa.user.StoredUser;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.ejb.otp.TotpSecret;
import io.understudy.otp.Totp;
import io.understudy.part.control.ServiceException;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.security.SecureRandom;
import java.util.List;

/** Lets administrators issue and reset the TOTP tokens of RADIUS users. */
@Stateless
@Manages(BuiltInService.AAA)
public class RadiusTotpService {
    @Inject private RadiusUserRepository users;
    @Inject private UserTokenRepository tokens;

    /** A new token. Nothing shows its secret and recovery codes again. */
    public record IssuedTotp(String name, TotpSecret token, List<String> recoveryCodes) {}

    @ReadOnly
    public TotpStatus status(String name) throws ServiceException {
        return tokens.status(require(name));
    }

    /**
     * Gives a user a token, which the next login needs. Fails if the user has one.
     *
     * @param secret the Base32 secret of an existing token; null or blank to generate one
     * @param issuer the label in the authenticator app
     */
    public IssuedTotp enrol(String name, String secret, String issuer) throws ServiceException {
        RadiusUser user = require(name);
        if (tokens.find(user).isPresent()) {
            throw new ServiceException(
                    ServiceException.Kind.EDIT_CONFLICT, "totp-user-enrolled", user.name());
        }
        Totp totp =
                secret == null || secret.isBlank()
                        ? Totp.generate(new SecureRandom())
                        : TotpSecret.parse(secret);
        return new IssuedTotp(
                user.name(), TotpSecret.of(totp, issuer, user.name()), tokens.save(user, totp, 0));
    }

    /** Removes a user's token, if there is one. The password alone is then enough again. */
    public TotpStatus reset(String name) throws ServiceException {
        RadiusUser user = require(name);
        tokens.delete(user);
        return new TotpStatus(user.name(), false, null, 0, 0);
    }

    private RadiusUser require(String name) throws ServiceException {
        return users.find(name)
                .map(StoredUser::user)
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.NOT_FOUND, "aaa-user-unknown", name));
    }
}
