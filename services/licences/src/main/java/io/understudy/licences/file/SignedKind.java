package io.understudy.licences.file;

import com.nimbusds.jose.JOSEObjectType;
import java.util.Locale;

/** The kinds of signed files. */
public enum SignedKind {
    /** From the centre: makes a licence server one of its sites. */
    INVITATION,
    /** From a site: its accounts and their use. */
    REQUEST,
    /** From the centre: all accounts of a site, with their entitlements. */
    ANSWER,
    /** From the centre: the entitlements of one account. */
    ENTITLEMENTS,
    /** From a site: the host of its main server. */
    HOST,
    /** From the centre: a licence for that host and one standby. */
    PAIR;

    /** Returns the word in the first line of such a file, and in its name. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    JOSEObjectType type() {
        return new JOSEObjectType("understudy-" + word());
    }
}
