package io.understudy.licences.name;

import java.net.IDN;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;

/**
 * A host name or address at which products call, in the one form in which it is compared.
 *
 * @param address whether it is written in numbers
 */
public record ProductName(String text, boolean address) {

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final int LONGEST = 253;

    /** Reads one as people type it: in capitals, wide letters, brackets, or with a last dot. */
    public static Optional<ProductName> read(String typed) {
        String text =
                Normalizer.normalize(typed, Normalizer.Form.NFKC)
                        .strip()
                        .toLowerCase(Locale.ROOT)
                        .replace('。', '.')
                        .replaceAll("^\\[(.*)]$", "$1")
                        .replaceAll("\\.$", "");
        try {
            if (text.matches(BYTE + "(\\." + BYTE + "){3}")) {
                return Optional.of(new ProductName(text, true));
            }
            if (text.matches("[0-9a-f]*:[0-9a-f:.]+")) {
                // Within brackets nothing is looked up.
                return Optional.of(
                        new ProductName(
                                InetAddress.getByName("[" + text + "]").getHostAddress(), true));
            }
            String host = IDN.toASCII(text);
            boolean fits =
                    host.length() <= LONGEST
                            && host.matches("(" + LABEL + "\\.)*(?=[a-z])" + LABEL);
            return fits ? Optional.of(new ProductName(host, false)) : Optional.empty();
        } catch (UnknownHostException | IllegalArgumentException none) {
            return Optional.empty();
        }
    }

    /** Returns the address of the products' port under this name. */
    public String url(int port) {
        return "https://" + (text.contains(":") ? "[" + text + "]" : text) + ":" + port;
    }
}
