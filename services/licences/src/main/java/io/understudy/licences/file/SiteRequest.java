package io.understudy.licences.file;

import io.understudy.licences.view.ProductStanding;
import java.util.List;

/**
 * All that a site has to tell, not what has changed: a request that is lost or doubled does no
 * harm.
 *
 * @param recipient the centre's fingerprint
 * @param number rises with each request, so that an old file replaces nothing newer
 * @param url what the site's products are told
 */
public record SiteRequest(
        String recipient, long site, String proof, long number, String url, List<Used> accounts) {

    /** An account with its use. */
    public record Used(String name, String note, boolean closed, List<ProductStanding> products) {}
}
