package io.understudy.aaa.tunnel;

import io.understudy.aaa.eap.CertificateNames;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what FreeRADIUS reports about a TLS handshake; radiusd.conf puts it into the reply. */
final class TlsResult {

    private static final int REPLY_MESSAGE = 18;

    private static final int FILTER_ID = 11;

    private static final int CALLBACK_ID = 20;
    private static final int LAT_SERVICE = 34;
    private static final int LAT_NODE = 35;

    private static final Pattern HOST_NAME = Pattern.compile("[\\w.-]{1,248}");

    private static final Pattern ESCAPED_BYTE = Pattern.compile("\\\\+x(\\p{XDigit}{2})");

    private TlsResult() {}

    /** Returns the names in an accepted certificate. */
    static CertificateNames names(Packet accept) {
        return new CertificateNames(
                commonName(accept),
                accept.text(FILTER_ID),
                accept.attributes().stream()
                        .filter(one -> one.vendor() == 0 && one.type() == CALLBACK_ID)
                        .map(Attribute::text)
                        .filter(HOST_NAME.asMatchPredicate())
                        .toList(),
                new BigInteger("0" + accept.text(LAT_NODE), 16),
                accept.text(LAT_SERVICE));
    }

    /** Returns the common name of an accepted certificate; empty text if it names none. */
    private static String commonName(Packet accept) {
        String fromSubject = accept.text(REPLY_MESSAGE);
        if (fromSubject.isEmpty()) {
            return accept.text(Attribute.USER_NAME);
        }
        // OpenSSL writes each byte of a subject that is not ASCII as \xHH.
        String bytes =
                ESCAPED_BYTE
                        .matcher(fromSubject)
                        .replaceAll(
                                found ->
                                        Matcher.quoteReplacement(
                                                Character.toString(
                                                        Integer.parseInt(found.group(1), 16))));
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
