package io.understudy.aaa.login;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.os.files.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Issues Chargeable-User-Identity (RFC 4372): a keyed hash of the user and the visited operator. A
 * site can recognise a user by it, but neither name them nor follow them to another site.
 */
public final class ChargeableIdentities {

    /** The file in the data directory with this server's own key. */
    public static final String OWN_KEY = "identity-key";

    private static final System.Logger LOG = System.getLogger(ChargeableIdentities.class.getName());
    private static final int CHARGEABLE_USER_IDENTITY = 89;
    private static final int OPERATOR_NAME = 126;
    private static final String ALGORITHM = "HmacSHA256";
    private static final int KEY_LENGTH = 32;
    private static final int IDENTITY_LENGTH = 16;

    private final SecretKeySpec key;

    /**
     * @param sharedKey radius.key-file, with which both nodes issue the same identities; without it
     *     a key is created in the data directory
     */
    public ChargeableIdentities(Optional<Path> sharedKey, Path data, SecureRandom random) {
        byte[] fresh = new byte[KEY_LENGTH];
        random.nextBytes(fresh);
        Path own = data.resolve(OWN_KEY);
        key =
                new SecretKeySpec(
                        sharedKey
                                .flatMap(ChargeableIdentities::read)
                                .or(() -> read(own))
                                .orElseGet(() -> save(own, fresh)),
                        ALGORITHM);
    }

    private static Optional<byte[]> read(Path file) {
        try {
            return Optional.of(Base64.getDecoder().decode(Files.readString(file).strip()))
                    .filter(bytes -> bytes.length == KEY_LENGTH);
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Logins must not depend on the disk. */
    private static byte[] save(Path file, byte[] key) {
        try {
            Files.write(
                    PrivateFiles.file(file),
                    Base64.getEncoder().encode(key),
                    StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} cannot be written ({1}), so each Chargeable-User-Identity changes at the"
                            + " next start: check the disk, or set radius.key-file",
                    file,
                    e.getMessage());
        }
        return key;
    }

    /** Returns whether a request asks for an identity. */
    public static boolean isRequested(Packet request) {
        return request.first(CHARGEABLE_USER_IDENTITY).isPresent();
    }

    /**
     * Returns the identity for a request.
     *
     * @param user the one name of the authenticated user, however it was spelt
     */
    public Attribute of(String user, Packet request) {
        String operator = request.text(OPERATOR_NAME).toLowerCase(Locale.ROOT);
        String input = "Chargeable-User-Identity " + user.length() + " " + user + operator;
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            byte[] hash = mac.doFinal(input.getBytes(StandardCharsets.UTF_8));
            return Attribute.of(
                    CHARGEABLE_USER_IDENTITY,
                    HexFormat.of()
                            .formatHex(hash, 0, IDENTITY_LENGTH)
                            .getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + ALGORITHM, e);
        }
    }
}
