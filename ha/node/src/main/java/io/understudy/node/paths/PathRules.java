package io.understudy.node.paths;

import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Classifies a path on a usual Linux host by its name alone. */
public final class PathRules {

    /** Logs, and what is temporary or belongs to the system's own bookkeeping. */
    private static final Pattern LOCAL =
            Pattern.compile(
                    "/(run|tmp|dev|proc|sys|boot|var/(run|lock|tmp|log|crash)"
                            + "|(etc|var/lib|var/cache)/understudy"
                            + "|var/lib/(systemd|dpkg|apt|ucf|rpm|dbus|sss|sudo|logrotate|snmp|selinux)"
                            + "|var/cache/(apt|dnf|debconf|ldconfig|fontconfig|nscd|man))(/.*)?"
                            + "|.*/(__pycache__|\\.understudy[^/]*)(/.*)?"
                            + "|.*/[^/]*[^/\\d]\\.(log([.-]\\d+)?|pid|sock|socket|lock)");

    /** Files that identify a host. They are neither replicated nor compared. */
    private static final Pattern OF_HOST =
            Pattern.compile(
                    "/etc/(hostname|hosts|host\\.conf|resolv\\.conf|machine-id|ld\\.so\\.[^/]*|(passwd|group|g?shadow|sub[ug]id)-?"
                            + "|nsswitch\\.conf|localtime|timezone|fstab|mtab|os-release|environment|locale\\.[^/]*|default/locale"
                            + "|gai\\.conf|login\\.defs|shells|krb5\\.[^/]*|nslcd\\.conf|my\\.cnf[^/]*|crontab|ssl/certs/(ca-certificates\\.crt|\\w{8}\\.\\d)"
                            + "|(systemd|ssh|network|netplan|NetworkManager|apt|dpkg|alternatives|pam\\.d|security|sssd|selinux|apparmor[^/]*"
                            + "|init\\.d|cron\\.[^/]+|sudoers[^/]*|mysql|postgresql[^/]*|pki/ca-trust|crypto-policies)(/.*)?)");

    /** Directories that hold the files of many applications. */
    private static final Pattern SHARED =
            Pattern.compile(
                    "/(var(/(lib(/(private|misc))?|spool|cache(/private)?|opt|local|backups))?|usr/local(/(etc|var|share|lib|s?bin))?"
                            + "|etc(/(default|sysconfig|opt|[^/]+\\.d|(ssl|pki|pki/tls)(/(certs|private))?))?)?");

    /** Directories that may be an application's data, or hold the administrators' own. */
    private static final Pattern UNCLEAR = Pattern.compile("/(home|root|srv|opt|mnt|media)");

    /** Below these, an application has one directory. */
    private static final Pattern TOP =
            Pattern.compile(
                    "(/(etc|opt|var/(lib|cache)/private|var/(lib|spool|cache|opt))/[^/]+)/.*");

    private static final Pattern PROGRAM =
            Pattern.compile("/(usr(?!/local/)|lib\\w*|s?bin|snap)(/.*)?");

    /** From login.defs(5); lower IDs are those of services. */
    public static final int FIRST_LOGIN_ID = 1_000;

    private PathRules() {}

    /** Returns whether each host keeps it for itself, without anybody saying so. */
    public static boolean isLocal(String path) {
        return LOCAL.matcher(path).matches();
    }

    public static boolean belongsToHost(String path) {
        return OF_HOST.matcher(path).matches();
    }

    public static boolean isShared(String path) {
        return SHARED.matcher(path).matches();
    }

    /** Returns whether only the administrator can say if it is to be replicated whole. */
    public static boolean isUnclear(String path) {
        return UNCLEAR.matcher(path).matches();
    }

    /** Returns whether it is where packages install programs. */
    public static boolean isProgram(String path) {
        return PROGRAM.matcher(path).matches();
    }

    public static boolean within(String inner, String outer) {
        return (inner + "/").startsWith(outer.replaceFirst("/*$", "/"));
    }

    /**
     * Returns what has to be replicated for a path: its application's directory, or as much of that
     * as overlaps none of the paths that are replicated already.
     */
    public static String root(String path, boolean directory, Collection<String> replicated) {
        Matcher top = TOP.matcher(path);
        Stream<String> wide =
                top.matches()
                        ? Stream.of(top.group(1))
                                .filter(one -> !isShared(one) && !belongsToHost(one))
                        : Stream.empty();
        return Stream.concat(wide, Stream.of(directory ? path : beside(path)))
                .filter(
                        root ->
                                replicated.stream()
                                        .noneMatch(
                                                part -> within(part, root) && !part.equals(root)))
                .findFirst()
                .orElse(path);
    }

    /** Returns the directory of a file, or the file itself if others use that directory too. */
    private static String beside(String file) {
        String parent = file.substring(0, Math.max(1, file.lastIndexOf('/')));
        return isShared(parent)
                        || isUnclear(parent)
                        || belongsToHost(parent)
                        || parent.matches("/home/[^/]+")
                ? file
                : parent;
    }
}
