package io.understudy.devices.speak;

import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceKey;
import io.understudy.devices.push.PushTrouble.Cause;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.sshd.client.ClientBuilder;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.NamedFactory;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.OptionalFeature;
import org.apache.sshd.common.cipher.BuiltinCiphers;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.digest.BuiltinDigests;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.common.mac.BuiltinMacs;
import org.apache.sshd.common.signature.BuiltinSignatures;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.core.CoreModuleProperties;

/**
 * The way in by SSH. A password is sent only to a device that has shown the host key which was
 * accepted for it.
 *
 * <p>Two clients are behind it, as algorithms belong to a client: one for devices of today, and one
 * that also knows what is no longer safe.
 */
public final class SshDoor implements AutoCloseable {

    private static final String LIBRARY_WORDS = "slf4j.internal.verbosity";

    static {
        // The library would say on the terminal that nobody reads its log; troubles are told here.
        if (System.getProperty(LIBRARY_WORDS) == null) {
            System.setProperty(LIBRARY_WORDS, "ERROR");
        }
        // Bouncy Castle is on the class path for certificates. With it SSHD would prefer a device's
        // Ed25519 host key to the RSA key that was accepted for it.
        SecurityUtils.setAPrioriDisabledProvider(SecurityUtils.BOUNCY_CASTLE, true);
    }

    /** Key exchanges that SSHD takes from Bouncy Castle even if its provider is disabled. */
    private static final Pattern BOUNCY_CASTLE_KEX = Pattern.compile("(sntrup|mlkem).*");

    private static final AttributeKey<HostKeyCheck> CHECK = new AttributeKey<>();

    private SshClient safe;
    private SshClient old;

    /** The host key that was accepted for a device, and the other one that it shows. */
    private record HostKeyCheck(String accepted, AtomicReference<String> other) {}

    private static SshClient client() {
        SshClient client = SshClient.setUpDefaultClient();
        // The account under which this process runs has no part in it: no keys, no known hosts, no
        // aliases.
        client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        // A conversation of short lines would wait for acknowledgements.
        CoreModuleProperties.TCP_NODELAY.set(client, true);
        client.setServerKeyVerifier(
                (session, address, key) -> {
                    HostKeyCheck check = session.getConnectionContext().getAttribute(CHECK);
                    String print = KeyUtils.getFingerPrint(BuiltinDigests.sha256, key);
                    if (print.equals(check.accepted())) {
                        return true;
                    }
                    check.other().set(print);
                    return false;
                });
        return client;
    }

    private synchronized SshClient forDevicesOfToday() {
        if (safe == null) {
            safe = client();
            start(safe);
        }
        return safe;
    }

    private synchronized SshClient forOldDevices() {
        if (old == null) {
            SshClient today = forDevicesOfToday();
            old = client();
            old.setKeyExchangeFactories(
                    NamedFactory.setUpTransformedFactories(
                            true,
                            List.copyOf(
                                    after(
                                            ClientBuilder.DEFAULT_KEX_PREFERENCE,
                                            BuiltinDHFactories.VALUES)),
                            ClientBuilder.DH2KEX));
            old.setSignatureFactories(
                    with(today.getSignatureFactories(), BuiltinSignatures.VALUES));
            old.setCipherFactories(with(today.getCipherFactories(), BuiltinCiphers.VALUES));
            old.setMacFactories(with(today.getMacFactories(), BuiltinMacs.VALUES));
            start(old);
        }
        return old;
    }

    private static void start(SshClient client) {
        client.setKeyExchangeFactories(
                client.getKeyExchangeFactories().stream()
                        .filter(kex -> !BOUNCY_CASTLE_KEX.matcher(kex.getName()).matches())
                        .toList());
        client.start();
    }

    private static <T> Set<T> after(List<T> first, Set<T> all) {
        Set<T> both = new LinkedHashSet<>(first);
        both.addAll(all);
        return both;
    }

    private static <T, F extends NamedFactory<T> & OptionalFeature> List<NamedFactory<T>> with(
            List<NamedFactory<T>> first, Set<F> all) {
        List<NamedFactory<T>> both = new ArrayList<>(first);
        Set<String> names = new LinkedHashSet<>(NamedResource.getNameList(first));
        for (F factory : all) {
            // The one that encrypts nothing is no choice for old devices either.
            if (factory.isSupported()
                    && !factory.getName().equals("none")
                    && names.add(factory.getName())) {
                both.add(factory);
            }
        }
        return both;
    }

    /**
     * Logs in. Blocks for as long as the device may be silent, at each of three steps.
     *
     * @throws DeviceTroubleException if it cannot be reached, shows another host key or refuses
     */
    public ClientSession open(DeviceAccess device) throws DeviceTroubleException {
        if (!(device.key() instanceof DeviceKey.ShellUser user)) {
            throw new IllegalArgumentException("the key of " + device.name() + " is none for SSH");
        }
        HostKeyCheck check = new HostKeyCheck(user.hostKey(), new AtomicReference<>());
        Duration limit = device.silence();
        SshClient client = user.oldAlgorithms() ? forOldDevices() : forDevicesOfToday();
        ClientSession session;
        try {
            session =
                    client.connect(
                                    user.user(),
                                    device.address(),
                                    device.port(),
                                    AttributeRepository.ofKeyValuePair(CHECK, check),
                                    null)
                            .verify(limit)
                            .getClientSession();
        } catch (IOException e) {
            throw notReached(device, e);
        }
        try {
            if (user.privateKey().isThere()) {
                keys(device, user).forEach(session::addPublicKeyIdentity);
            }
            if (user.password().isThere()) {
                session.addPasswordIdentity(user.password().word());
            }
            session.auth().verify(limit);
            return session;
        } catch (IOException e) {
            session.close(true);
            throw refused(device, user, check.other().get(), e);
        } catch (DeviceTroubleException e) {
            session.close(true);
            throw e;
        }
    }

    private static List<KeyPair> keys(DeviceAccess device, DeviceKey.ShellUser user)
            throws DeviceTroubleException {
        List<KeyPair> keys = new ArrayList<>();
        try {
            Iterable<KeyPair> read =
                    SecurityUtils.loadKeyPairIdentities(
                            null,
                            NamedResource.ofName(device.name()),
                            new ByteArrayInputStream(
                                    user.privateKey().word().getBytes(StandardCharsets.UTF_8)),
                            null);
            if (read != null) {
                read.forEach(keys::add);
            }
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            // Half a key makes the library throw of numbers and indexes.
            throw badKey(device, user);
        }
        if (keys.isEmpty()) {
            throw badKey(device, user);
        }
        return keys;
    }

    private static DeviceTroubleException badKey(DeviceAccess device, DeviceKey.ShellUser user) {
        return DeviceTroubleException.of(
                Cause.LOGIN_REFUSED,
                "the private key for "
                        + device.name()
                        + " cannot be read: enter one in PEM or OpenSSH's format without a"
                        + " passphrase",
                "user",
                user.user());
    }

    private static DeviceTroubleException notReached(DeviceAccess device, IOException e) {
        return DeviceTroubleException.of(
                Cause.NOT_REACHED,
                device.name()
                        + " cannot be reached by SSH at "
                        + device.address()
                        + ":"
                        + device.port()
                        + " ("
                        + DeviceTroubleException.shorten(String.valueOf(e.getMessage()))
                        + "): check the address, and that SSH is enabled there",
                "address",
                device.address() + ":" + device.port(),
                "why",
                String.valueOf(e.getMessage()));
    }

    private static DeviceTroubleException refused(
            DeviceAccess device, DeviceKey.ShellUser user, String otherKey, IOException e) {
        if (otherKey != null) {
            return otherKey(device, user.hostKey(), otherKey);
        }
        String why = String.valueOf(e.getMessage());
        if (why.contains("negotiate")) {
            return DeviceTroubleException.of(
                    Cause.OLD_ALGORITHMS,
                    device.name()
                            + " offers only insecure SSH algorithms: update its software,"
                            + " or allow them for this device",
                    "why",
                    why);
        }
        if (why.contains("No more authentication methods")) {
            return DeviceTroubleException.of(
                    Cause.LOGIN_REFUSED,
                    device.name()
                            + " refuses the user '"
                            + user.user()
                            + "': enter name and password as the device has them",
                    "user",
                    user.user());
        }
        return notReached(device, e);
    }

    private static DeviceTroubleException otherKey(
            DeviceAccess device, String accepted, String found) {
        return accepted.isEmpty()
                ? DeviceTroubleException.of(
                        Cause.HOST_KEY_NEW,
                        device.name()
                                + " shows the host key "
                                + found
                                + ", which has not been accepted yet: compare it with the"
                                + " device's, and accept it",
                        "found",
                        found)
                : DeviceTroubleException.of(
                        Cause.HOST_KEY_CHANGED,
                        device.name()
                                + " shows the host key "
                                + found
                                + " in place of "
                                + accepted
                                + ": accept the new one only if the device was replaced or made a"
                                + " new key",
                        "accepted",
                        accepted,
                        "found",
                        found);
    }

    @Override
    public synchronized void close() {
        try {
            if (safe != null) {
                safe.close();
            }
            if (old != null) {
                old.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
