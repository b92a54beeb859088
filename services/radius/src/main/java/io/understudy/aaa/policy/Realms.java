package io.understudy.aaa.policy;

import io.understudy.aaa.settings.RadiusKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The local realms: those that are stripped from {@code ann@realm} and {@code REALM\ann}.
 *
 * @param names in lower case; empty if every realm is local
 */
public record Realms(Set<String> names) {
    /** Parses a comma-separated list; throws IllegalArgumentException for an invalid name. */
    public static Realms parse(String list) {
        Set<String> names = new HashSet<>();
        for (String name : list.isBlank() ? new String[0] : list.split(",", -1)) {
            if (!name.strip().matches("[\\p{L}\\p{N}._-]+")) {
                throw new IllegalArgumentException(
                        RadiusKeys.REALMS
                                + ": '"
                                + name.strip()
                                + "' is not a realm; write a list like campus.example, CAMPUS");
            }
            names.add(name.strip().toLowerCase(Locale.ROOT));
        }
        return new Realms(Set.copyOf(names));
    }

    /** Returns the realms in a user name, in lower case: the suffix first, then the prefix. */
    static List<String> of(String user) {
        List<String> found = new ArrayList<>(2);
        int backslash = user.indexOf('\\');
        int at = user.lastIndexOf('@');
        if (at > backslash + 1) {
            found.add(user.substring(at + 1).toLowerCase(Locale.ROOT));
        }
        if (backslash >= 0) {
            found.add(user.substring(0, backslash).toLowerCase(Locale.ROOT));
        }
        return found;
    }

    boolean isForeign(String user) {
        return !names.isEmpty() && !names.containsAll(of(user));
    }
}
