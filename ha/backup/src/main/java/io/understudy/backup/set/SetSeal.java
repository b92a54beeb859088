package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.text.Phrase;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The seal of a cluster under what its sets say of themselves: HMAC-SHA-256 (RFC 2104) with a key
 * that only members can derive. Nothing is read before its seal was found good.
 */
public final class SetSeal {

    /** For which purpose the key is derived from the cluster's secret. */
    public static final String PURPOSE = "cold-sets";

    /** No sealed text is longer: some 40,000 tables. */
    static final int LONGEST = 4 << 20;

    private static final String MAGIC = "understudy-set";
    private static final String VERSION = "1";
    private static final int LONGEST_HEAD = 200;

    private final byte[] key;
    private final String cluster;

    private SetSeal(byte[] key) {
        this.key = key;
        // Tells sets of other clusters from damaged ones, and says nothing of the key.
        this.cluster = HexFormat.of().formatHex(mac("name", new byte[0]), 0, 8);
    }

    /**
     * @param derived 64 hexadecimal digits, made from the cluster's secret for {@link #PURPOSE}
     */
    public static SetSeal of(String derived) {
        return new SetSeal(HexFormat.of().parseHex(derived));
    }

    /** Returns head, seal and text. */
    byte[] seal(String kind, byte[] text) {
        if (text.length > LONGEST - LONGEST_HEAD) {
            throw new IllegalArgumentException("a " + kind + " of " + text.length + " bytes");
        }
        String mac = HexFormat.of().formatHex(mac(kind, text));
        byte[] head =
                (String.join(" ", MAGIC, VERSION, cluster, mac) + "\n")
                        .getBytes(StandardCharsets.US_ASCII);
        byte[] all = Arrays.copyOf(head, head.length + text.length);
        System.arraycopy(text, 0, all, head.length, text.length);
        return all;
    }

    /**
     * Returns the text, if the seal is this cluster's and the text is what was sealed.
     *
     * @param kind what it was sealed as: one kind never passes for another
     * @param what names the object in messages
     */
    byte[] open(String kind, byte[] sealed, Phrase what) throws SetException {
        int end = 0;
        while (end < sealed.length && end < LONGEST_HEAD && sealed[end] != '\n') {
            end++;
        }
        String[] head = new String(sealed, 0, end, StandardCharsets.ISO_8859_1).split(" ", -1);
        if (end == sealed.length || head.length != 4 || !head[0].equals(MAGIC)) {
            throw altered(what);
        }
        if (!head[1].equals(VERSION)) {
            throw new SetException(
                    Kind.OTHER_VERSION,
                    Phrase.of("heard.copy-other-writer", what),
                    Phrase.of("heard.do-same-version"));
        }
        if (!head[2].equals(cluster)) {
            throw new SetException(
                    Kind.OTHER_CLUSTER,
                    Phrase.of("heard.copy-foreign", what),
                    Phrase.of("heard.do-this-cluster"));
        }
        byte[] text = Arrays.copyOfRange(sealed, end + 1, sealed.length);
        byte[] mac = HexFormat.of().formatHex(mac(kind, text)).getBytes(StandardCharsets.US_ASCII);
        if (!MessageDigest.isEqual(mac, head[3].getBytes(StandardCharsets.ISO_8859_1))) {
            throw altered(what);
        }
        return text;
    }

    private static SetException altered(Phrase what) {
        return new SetException(
                Kind.ALTERED,
                Phrase.of("heard.copy-altered", what),
                Phrase.of("heard.do-who-writes"));
    }

    private byte[] mac(String kind, byte[] text) {
        return NativeCrypto.hmac(key, (kind + "\n").getBytes(StandardCharsets.US_ASCII), text);
    }

    /** Says nothing of the key. */
    @Override
    public String toString() {
        return "SetSeal[" + cluster + "]";
    }
}
