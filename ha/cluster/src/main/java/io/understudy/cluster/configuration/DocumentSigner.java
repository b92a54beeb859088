package io.understudy.cluster.configuration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.tls.NativeCrypto;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Adds an HMAC under the nodes' secret to a JSON object, as a field that older releases ignore. */
final class DocumentSigner {
    private static final String FIELD = ",\"signature\":\"";

    private final byte[] key;

    DocumentSigner(Secret secret, String cluster, String space) {
        key = secret.ofNodes().derive("document " + space + " of cluster " + cluster);
    }

    String sign(String json) {
        String signature = HexFormat.of().formatHex(NativeCrypto.hmac(key, json.getBytes(UTF_8)));
        return json.substring(0, json.length() - 1) + FIELD + signature + "\"}";
    }

    boolean verify(String signed) {
        int field = signed.lastIndexOf(FIELD);
        return field > 0
                && MessageDigest.isEqual(
                        sign(signed.substring(0, field) + "}").getBytes(UTF_8),
                        signed.getBytes(UTF_8));
    }
}
