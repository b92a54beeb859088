package io.understudy.ejb.services;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.os.io.Digests;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the cluster keeps of a service, also while it is disabled. The group decides whether it is
 * enabled. Component names are the stored format.
 *
 * @param instance the instance with its database; empty if it was never enabled
 * @param homes the instances whose addresses its clients use
 * @param settings by key; for an uploaded file its text. The data key is among them
 * @param identity the generated CA and server certificate; null if there are none
 * @param external the group file's entry of a disabled service that ran from a properties file;
 *     null otherwise
 */
record StoredService(
        String instance,
        List<String> homes,
        Map<String, String> settings,
        Identity identity,
        Map<String, Object> external) {

    static final StoredService NONE = new StoredService("", List.of(), Map.of(), null, null);

    /** A CA and the server certificate that it issued for {@code name}, all as PEM. */
    record Identity(
            String name, String authority, String authorityKey, String certificate, String key) {

        @Override
        public String toString() {
            return "certificate of " + name;
        }
    }

    StoredService {
        homes = List.copyOf(homes);
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    StoredService at(Placement placement) {
        return new StoredService(
                placement.instance(), placement.homes(), settings, identity, external);
    }

    StoredService withSettings(Map<String, String> changed) {
        return new StoredService(instance, homes, changed, identity, external);
    }

    StoredService withSetting(String key, String value) {
        Map<String, String> changed = new TreeMap<>(settings);
        changed.put(key, value);
        return withSettings(changed);
    }

    StoredService withIdentity(Identity changed) {
        return new StoredService(instance, homes, settings, changed, external);
    }

    StoredService withExternal(Map<String, Object> entry) {
        return new StoredService(instance, homes, settings, identity, entry);
    }

    /** Returns a digest of what the service's files are made from. */
    String revision() {
        MessageDigest digest = Digests.sha256();
        digest.update(PeerJson.write(settings));
        digest.update(PeerJson.write(identity == null ? "" : identity.certificate()));
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }

    /** Leaves the secrets out. */
    @Override
    public String toString() {
        return "service of instance " + instance + " with " + settings.keySet();
    }
}
