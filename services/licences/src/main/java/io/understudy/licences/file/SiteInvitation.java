package io.understudy.licences.file;

import io.understudy.licences.store.RandomWords;

/**
 * The centre's invitation to a site.
 *
 * @param site its number at the centre
 * @param authority of the centre's certificate, in PEM
 * @param secret the first key that proves it becomes the site's
 */
public record SiteInvitation(
        long site, String siteName, String url, String authority, String secret) {

    /**
     * Returns what only a holder of the secret can say of a key; a file gives no secret away by it.
     */
    public static String proof(String secretHash, String fingerprint) {
        return RandomWords.hash(secretHash + ":" + fingerprint);
    }
}
