package io.understudy.aaa.login;

import io.understudy.aaa.directory.AccountObstacle;
import io.understudy.aaa.policy.TotpRequirement;
import io.understudy.aaa.view.LoginReason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps logged reasons to codes that the console translates. Unknown text is passed through. */
public final class LoginReasons {

    private static final List<Sentence> SENTENCES =
            List.of(
                    new Sentence("RIGHT", 6, "the password is right"),
                    new Sentence("OPEN", 6, "no password is asked for"),
                    new Sentence("CERTIFICATE", 6, "the certificate is right"),
                    new Sentence("CODE_RIGHT", 6, TotpLogins.ACCEPTED),
                    new Sentence("CODE_RECOVERY", 6, TotpLogins.RECOVERED),
                    new Sentence(
                            "LIMIT_UNCHECKED",
                            6,
                            ".*; (the limit of sessions was not|sessions are limited only).*"),
                    new Sentence("UNKNOWN_USER", 3, "no user of this name is known.*"),
                    new Sentence(
                            "DIRECTORY_METHOD",
                            3,
                            "the user is not in the tables, and the directory cannot check (?<method>\\S+): .*"),
                    new Sentence(
                            "EMPTY_PASSWORD",
                            3,
                            "the user is not in the tables, and the password is empty"),
                    new Sentence("USER_LIMIT", 3, "the user is not loaded, .*"),
                    new Sentence("SEVERAL_USERS", 3, AccountObstacle.SEVERAL.words()),
                    new Sentence("DISABLED", 4, AccountObstacle.DISABLED.words()),
                    new Sentence("EXPIRED", 4, AccountObstacle.EXPIRED.words()),
                    new Sentence("LOCKED", 4, AccountObstacle.LOCKED.words()),
                    new Sentence("RESTRICTED", 4, AccountObstacle.RESTRICTED.words()),
                    new Sentence("NO_GROUP", 4, AccountObstacle.NO_GROUP.words()),
                    new Sentence(
                            "EMPTY_GROUP", 4, "the group (?<name>.*) has no rules in the tables"),
                    new Sentence("GROUP_REQUIRED", 4, "the group (?<name>.*) is required, .*"),
                    new Sentence("OLD_PASSWORD", 5, AccountObstacle.OLD_PASSWORD.words()),
                    new Sentence("WRONG_PASSWORD", 5, "the password is wrong"),
                    new Sentence("CODE_DEMANDED", 4, TotpRequirement.DEMANDED),
                    new Sentence("CODE_MISMATCH", 5, TotpLogins.MISMATCH),
                    new Sentence("CODE_MISSING", 5, TotpLogins.MISSING),
                    new Sentence("CODE_WRONG", 5, TotpLogins.WRONG),
                    new Sentence("CODE_USED", 5, TotpLogins.USED),
                    new Sentence("CODE_THROTTLED", 5, TotpLogins.THROTTLED),
                    new Sentence("CODE_EXPIRED", 5, TotpLogins.EXPIRED),
                    new Sentence("CODE_NO_TOKEN", 5, TotpLogins.NO_TOKEN),
                    new Sentence("CODE_NO_DATABASE", 5, TotpLogins.NO_DATABASE),
                    new Sentence(
                            "CODE_METHOD",
                            5,
                            "the user needs a one-time code, which (?<method>.*) cannot carry"),
                    new Sentence("OTHER_SECRET", 2, "the password cannot be read: .*"),
                    new Sentence("NO_PASSWORD", 5, "the user has no password here"),
                    new Sentence(
                            "NO_METHOD",
                            5,
                            "the request has no password that this server can read"),
                    new Sentence("FOREIGN_REALM", 3, "the realm of this name is not in .*"),
                    new Sentence(
                            "QUOTA",
                            4,
                            "the time quota (?<name>\\S+) of (?<found>\\d+) seconds is used up"),
                    new Sentence(
                            "VOLUME_QUOTA",
                            4,
                            "the volume quota (?<name>\\S+) of (?<found>\\d+) bytes is used up"),
                    new Sentence(
                            "THROTTLED", 6, ".*; throttled, as the \\w+ quota (?<name>\\S+) of .*"),
                    new Sentence("VOLUME_UNCHECKED", 6, ".*; the volume quota was not checked, .*"),
                    new Sentence(
                            "QUOTA_UNCHECKED",
                            6,
                            ".*; the time quota was not checked, as the database did not answer"),
                    new Sentence("POOL_FULL", 4, "the IP pool (?<name>.*) has no free address: .*"),
                    new Sentence("NO_POOL", 6, ".*; the IP pool (?<name>.*) is not in radippool"),
                    new Sentence(
                            "NEEDS_DATABASE",
                            4,
                            "(?:time )?quotas and IP pools need a database: .*"),
                    new Sentence(
                            "DEVICE_GROUP",
                            4,
                            "the device group (?<name>.*) does not admit this user"),
                    new Sentence("ENDED", 4, "(?<name>.*) has ended on (?<at>\\S+)"),
                    new Sentence("TIMES", 4, "(?<name>.*) may log in at (?<times>.*) only"),
                    new Sentence(
                            "BLOCKED",
                            4,
                            "a rule of (?<name>.*) lets nobody in: it refuses everybody"),
                    new Sentence(
                            "BROKEN_RULE", 4, "a rule of (?<name>.*) lets nobody in: (?<why>.*)"),
                    new Sentence(
                            "RULE",
                            4,
                            "the rule wants (?<wanted>.*), and the request has (?<found>.*)"),
                    new Sentence(
                            "OTHER_STATION",
                            4,
                            "the name is a hardware address, and the device sees (?<found>.*)"),
                    new Sentence("MAC_ONLY", 5, "the account has no password and is valid for .*"),
                    new Sentence("REVOKED", 4, "the certificate is revoked"),
                    new Sentence("NO_CRL", 4, "the certificate cannot be checked: .*"),
                    new Sentence(
                            "LOCAL_ACCOUNT",
                            3,
                            "the directory account is (?<name>.*), which the tables have too: .*"),
                    new Sentence(
                            "OTHER_METHOD",
                            5,
                            "the user's side wants (?<wanted>.*), and this server has only .*"),
                    new Sentence(
                            "STORED_OTHERWISE",
                            5,
                            "(?<method>\\S+) needs a password stored as (?<needed>.*), and this one"
                                    + " is stored as (?<stored>.*)"),
                    new Sentence(
                            "NO_PLACE",
                            4,
                            "all of the user's (?<found>\\d+) sessions at once are taken.*"),
                    new Sentence(
                            "CERTIFICATE_EXPIRED",
                            4,
                            "the tunnel was not opened: the client's certificate has expired.*"),
                    new Sentence(
                            "CERTIFICATE_USAGE",
                            4,
                            "the tunnel was not opened: .* for client authentication"),
                    new Sentence(
                            "CERTIFICATE_UNTRUSTED",
                            4,
                            "the tunnel was not opened: .* is from no CA .*"),
                    new Sentence(
                            "SERVER_UNTRUSTED",
                            5,
                            "the tunnel was not opened: the client rejected .*"),
                    new Sentence(
                            "TLS_MISMATCH",
                            5,
                            "the tunnel was not opened: client and server share no .*"),
                    new Sentence(
                            "TLS_ABORTED", 5, "the tunnel was not opened: the client aborted .*"),
                    new Sentence("EAP_FAILED", 5, "the EAP exchange failed: (?<why>.*)"),
                    new Sentence(
                            "PASSWORD_REQUIRED", 5, "EAP-MSCHAPv2 cannot accept a user without .*"),
                    new Sentence(
                            "HOME_ACCEPTED", 6, "the home server (?<name>.*) accepted the login"),
                    new Sentence(
                            "HOME_REJECTED", 5, "the home server (?<name>.*) rejected the login"),
                    new Sentence("NO_HOME_SERVER", 3, "no home server responded: (?<why>.*)"),
                    new Sentence("PROXY_LOOP", 3, "the request came back in a proxy loop: .*"),
                    new Sentence(
                            "LOST_TUNNEL", 5, "the EAP login was started on another server, .*"),
                    new Sentence("NO_TUNNEL", 5, "the tunnel was not opened: .*"),
                    new Sentence("LOST_TUNNEL", 5, "the tunnel was opened by another server, .*"),
                    new Sentence("NAMELESS", 3, "the certificate has no common name, .*"),
                    new Sentence("NO_LEVEL", 4, "the user has no level on devices, .*"),
                    new Sentence(
                            "LOW_LEVEL",
                            4,
                            "the user's level is (?<found>\\d+), and (?<wanted>\\d+) is wanted"));

    private static final List<String> VALUES =
            List.of("name", "at", "times", "why", "wanted", "found", "method", "needed", "stored");

    private LoginReasons() {}

    private record Sentence(String code, int step, Pattern pattern) {
        private Sentence(String code, int step, String pattern) {
            this(code, step, Pattern.compile(pattern, Pattern.DOTALL));
        }
    }

    /**
     * Returns what a sentence means.
     *
     * @param text null for a login that another server recorded
     */
    public static LoginReason read(String text, boolean accepted) {
        String words = text == null ? "" : text;
        for (Sentence sentence : SENTENCES) {
            Matcher found = sentence.pattern().matcher(words);
            if (found.matches()) {
                Map<String, String> values = new LinkedHashMap<>();
                VALUES.stream()
                        .filter(name -> sentence.pattern().pattern().contains("<" + name + ">"))
                        .forEach(name -> values.put(name, found.group(name)));
                return new LoginReason(sentence.code(), values, words, sentence.step());
            }
        }
        return new LoginReason("OTHER", Map.of(), words, accepted ? 6 : 4);
    }

    /** Returns whether a reason says that no account was found under the name. */
    public static boolean isUnknownUser(String text) {
        return text.startsWith("no user of this name")
                || text.startsWith("the user is not in the tables")
                || text.startsWith("the realm of this name");
    }
}
