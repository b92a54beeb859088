package io.understudy.aaa.tunnel;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what FreeRADIUS reports about a TLS handshake; radiusd.conf puts it into the reply. */
final class TlsResult {

    private static final int REPLY_MESSAGE = 18;

    /** The number is one of OpenSSL's X509_V_ERR constants. */
    private static final Pattern VERIFY_ERROR = Pattern.compile("SSL says error (\\d+)");

    private static final Pattern ESCAPED_BYTE = Pattern.compile("\\\\+x(\\p{XDigit}{2})");

    private TlsResult() {}

    /** Returns the reason of a rejection that came before any password. */
    static String failure(Packet reject) {
        for (Attribute one : reject.attributes()) {
            Matcher error = VERIFY_ERROR.matcher(one.text());
            if (one.vendor() != 0 || one.type() != REPLY_MESSAGE || !error.find()) {
                continue;
            }
            if (error.group(1).equals("23")) {
                return "the certificate is revoked";
            }
            if (error.group(1).matches("3|8|11|12")) {
                return "the certificate cannot be checked: radius.user-crl-files has no current"
                        + " CRL of its CA";
            }
        }
        return "the tunnel was not opened: the user's side may not trust this server's"
                + " certificate, or has none of its own that is trusted here";
    }

    /** Returns the user of an accepted certificate; empty text if it names none. */
    static String user(Packet accept) {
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
