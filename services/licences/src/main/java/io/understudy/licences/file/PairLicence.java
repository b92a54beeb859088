package io.understudy.licences.file;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.understudy.licences.view.LicensedHost;
import java.util.List;

/**
 * One licence for two servers: the host for which it was made, and one that stands by.
 *
 * @param recipient the fingerprint of the licence server that asked for it
 * @param ends the last day; empty: no end
 * @param replaces licences that end where this one is activated
 * @param grants what its authorisation codes grant; empty if it was issued without codes
 */
public record PairLicence(
        String recipient,
        String licence,
        String product,
        LicensedHost main,
        String ends,
        List<String> replaces,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<LicenceGrant> grants) {}
