package io.understudy.core.view;

import java.util.List;

/**
 * The certificate that a node shows by HTTPS. Everything but the node is null, and {@code names}
 * empty, where there is none or the node did not answer. Times are ISO 8601.
 *
 * @param node which one
 * @param names for which hosts and addresses it counts
 * @param issuer who signed it
 * @param sha256 by what people compare it, in pairs with colons
 * @param from when it begins
 * @param until when it ends
 * @param daysLeft whole days until then; negative: it is over
 * @param own whether it is one that operators installed
 * @param authority the SHA-256 of the cluster's authority, by which people come to trust its
 *     certificates; null: there is none yet
 * @param problem why one that was installed is not shown, or HTTPS does not answer; else null
 */
public record CertificateView(
        String node,
        List<String> names,
        String issuer,
        String sha256,
        String from,
        String until,
        Long daysLeft,
        boolean own,
        String authority,
        String problem) {

    /** Copies the list. */
    public CertificateView {
        names = names == null ? List.of() : List.copyOf(names);
    }

    /** Returns what there is to say of a node without a certificate. */
    public static CertificateView none(String node, String problem) {
        return new CertificateView(
                node, List.of(), null, null, null, null, null, false, null, problem);
    }
}
