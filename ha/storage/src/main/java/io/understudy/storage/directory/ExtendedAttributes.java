package io.understudy.storage.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.text.PhrasedIOException;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The extended attributes of an entry, as byte strings, with ACLs in {@linkplain Acl#toText text
 * form}. They are compared by their checksum, which is all that an index or a listing holds.
 */
final class ExtendedAttributes {

    static final ExtendedAttributes NONE = ofChecksum("");

    /** The limit for the names and values of one entry. */
    static final int MOST_BYTES = 1 << 20;

    /** The ACLs of NFS and Samba, which are copied as they are. */
    private static final Set<String> OTHER_ACLS = Set.of("system.nfs4_acl", "security.NTACL");

    private final String checksum;
    private final Map<String, String> values;

    private ExtendedAttributes(String checksum, Map<String, String> values) {
        this.checksum = checksum;
        this.values = values;
    }

    static ExtendedAttributes of(Map<String, String> values) {
        if (values.isEmpty()) {
            return NONE;
        }
        MessageDigest digest = NativeCrypto.sha256();
        for (Map.Entry<String, String> one : new TreeMap<>(values).entrySet()) {
            String value = one.getValue();
            digest.update(
                    (one.getKey() + '\0' + value.length() + ':' + value).getBytes(ISO_8859_1));
        }
        return new ExtendedAttributes(ContentReader.checksum(digest), Map.copyOf(values));
    }

    static ExtendedAttributes ofChecksum(String checksum) {
        return new ExtendedAttributes(checksum, Map.of());
    }

    String checksum() {
        return checksum;
    }

    Map<String, String> values() {
        return values;
    }

    int bytes() {
        return values.entrySet().stream()
                .mapToInt(one -> one.getKey().length() + one.getValue().length())
                .sum();
    }

    /** Returns a mode that gives nobody more access if the attribute {@code name} is missing. */
    int modeWithout(String name, int mode) {
        if (name.equals(Acl.ACCESS)) {
            return mode & Acl.fromText(values.get(name)).modeWithoutAcl(mode);
        }
        return OTHER_ACLS.contains(name) ? Acl.ownerOnly(mode) : mode;
    }

    void write(DataOutput out) throws IOException {
        for (Map.Entry<String, String> one : values.entrySet()) {
            out.writeUTF(one.getKey());
            out.writeInt(one.getValue().length());
            out.write(one.getValue().getBytes(ISO_8859_1));
        }
        out.writeUTF("");
    }

    static ExtendedAttributes read(DataInput in) throws IOException {
        Map<String, String> values = new TreeMap<>();
        long total = 0;
        for (String name = in.readUTF(); !name.isEmpty(); name = in.readUTF()) {
            int length = in.readInt();
            total += name.length() + (long) length;
            if (length < 0 || total > MOST_BYTES) {
                throw new PhrasedIOException("files.attributes-too-large");
            }
            byte[] value = new byte[length];
            in.readFully(value);
            values.put(name, new String(value, ISO_8859_1));
        }
        return of(values);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ExtendedAttributes that && checksum.equals(that.checksum);
    }

    @Override
    public int hashCode() {
        return checksum.hashCode();
    }
}
