package io.understudy.cli.freeradius;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Generates a site, and logins to it, in the format of sites.txt. */
final class SiteGenerator {

    private static final List<String> USERS =
            List.of("ann", "bob", "cy", "di", "ed", "02aabbcc0001");
    private static final List<String> OTHER_NAMES =
            List.of(
                    "nobody",
                    "no..body",
                    "Ann",
                    "ann@other.example",
                    "OTHER\\bob",
                    "02-AA-BB-CC-00-01",
                    "02AABBCC0001");
    private static final List<String> GROUPS = List.of("g1", "g2", "g3", "g4");

    private static final List<String> PASSWORDS =
            List.of(
                    "Cleartext-Password one",
                    "Cleartext-Password one",
                    "Cleartext-Password two",
                    "Cleartext-Password two",
                    "NT-Password 0x" + LoginRequests.NT_HASHES.get("one"),
                    "MD5-Password b8a9f715dbb64fd5c56e7783c6820a61",
                    "Password-With-Header {clear}two");

    private static final List<String> CONDITIONS =
            List.of(
                    "NAS-Identifier == sw1",
                    "NAS-Identifier != sw1",
                    "NAS-Identifier =~ ^sw[[:digit:]]$",
                    "NAS-Identifier !~ 2",
                    "NAS-Identifier =* ANY",
                    "NAS-Port < 2",
                    "NAS-Port >= 2",
                    "NAS-Port !* ANY",
                    "NAS-Port-Type == Virtual",
                    "Calling-Station-Id == 02-00-00-00-00-0A",
                    "Calling-Station-Id != 02-00-00-00-00-0A",
                    "Client-IP-Address == 127.0.0.1",
                    "NAS-IP-Address == 127.0.0.1",
                    "User-Name =~ ^[a-c]",
                    "SQL-Group == g1",
                    "Time-Of-Day >= 00:00",
                    "NAS-Identifier = sw1",
                    "NAS-Identifier > sw1",
                    "SQL-Group != g2",
                    "Current-Time == Al0000-2400");

    private static final List<String> INSTRUCTIONS =
            List.of(
                    "Auth-Type Accept",
                    "Auth-Type Accept",
                    "Auth-Type Reject",
                    "Auth-Type PAP",
                    "Auth-Type CHAP",
                    "Auth-Type MS-CHAP",
                    "Expiration 1 Jan 2020",
                    "Expiration 1 Jan 2037",
                    "Login-Time Never",
                    "Login-Time Al",
                    "Simultaneous-Use 2",
                    "User-Profile gold",
                    "Idle-Timeout 300",
                    "NAS-Identifier sw1");

    /** Rare items, many of which cannot be represented. */
    private static final List<String> ODDITIES =
            List.of(
                    "User-Password == one",
                    "User-Password := two",
                    "User-Password != one",
                    "Auth-Type := Local",
                    "Huntgroup-Name == switches",
                    "Huntgroup-Name != switches",
                    "Huntgroup-Name =~ ^po",
                    "NAS-Port-Type =~ Virt",
                    "NAS-Identifier =~ sw\\d",
                    "SQL-Group =~ g",
                    "Client-IP-Address != 127.0.0.1",
                    "Realm == NULL",
                    "Fall-Through = Yes",
                    "Expiration < 1 Jan 2037");

    /** Rows with which FreeRADIUS would not start if they were in a file. */
    private static final List<String> BROKEN_ROWS =
            List.of(
                    "No-Such-Attribute := 1",
                    "NAS-Port == many",
                    "Expiration := 2037-01-01",
                    "Auth-Type := LDAP",
                    "Cleartext-Password := \"one\"",
                    "Cleartext-Password := o\\156e");

    private final Random random;
    private final List<String> lines = new ArrayList<>();

    SiteGenerator(long seed) {
        // Neighbouring seeds would give Random almost the same first numbers.
        random = new Random(seed * 0x9e3779b97f4a7c15L);
    }

    List<String> generate() {
        lines.add("huntgroups switches NAS-Identifier == sw1");
        if (random.nextInt(8) == 0) {
            lines.add("huntgroups \tUser-Name == ann, SQL-Group == g1");
        }
        lines.add("huntgroups ports NAS-Port-Type == Virtual");
        lines.add("huntgroups switches NAS-Identifier == sw2");
        if (random.nextInt(3) == 0) {
            lines.add("sql default_user_profile = gold");
        }
        IntStream.range(0, random.nextInt(9)).forEach(i -> addEntry());
        USERS.forEach(this::addSqlUser);
        GROUPS.stream()
                .filter(group -> random.nextInt(5) > 0)
                .forEach(group -> addRows("radgroup", group, 6));
        lines.add("radusergroup gold " + any(GROUPS) + " 1");
        IntStream.range(0, 200).forEach(i -> addLogin());
        return lines;
    }

    private void addEntry() {
        boolean isDefault = random.nextInt(3) == 0;
        lines.add(
                "users "
                        + (isDefault ? "DEFAULT" : any(USERS))
                        + " "
                        + inFile(checks(isDefault ? 4 : 1)));
        List<String> replies = replies();
        if (!replies.isEmpty()) {
            lines.add("users \t" + inFile(replies));
        }
    }

    private static String inFile(List<String> items) {
        return String.join(
                ", ",
                items.stream()
                        .map(item -> item.replaceFirst("^(\\S+ \\S+) (.*)", "$1 \"$2\""))
                        .toList());
    }

    private void addSqlUser(String user) {
        if (random.nextBoolean()) {
            addRows("rad", user, 1);
        }
        for (int priority = random.nextInt(3); priority > 0; priority--) {
            lines.add("radusergroup " + user + " " + any(GROUPS) + " " + priority);
        }
    }

    private void addRows(String prefix, String owner, int passwordOdds) {
        List<String> checks = checks(passwordOdds);
        maybe(checks, 15, () -> any(BROKEN_ROWS));
        checks.forEach(item -> lines.add(prefix + "check " + owner + " " + item));
        replies().forEach(item -> lines.add(prefix + "reply " + owner + " " + item));
    }

    private List<String> checks(int passwordOdds) {
        List<String> items = new ArrayList<>();
        if (random.nextInt(8) > 0) {
            maybe(items, passwordOdds, () -> withOperator(any(PASSWORDS)));
        }
        maybe(items, 8, () -> withOperator(any(PASSWORDS)));
        maybe(items, 2, () -> any(CONDITIONS));
        maybe(items, 2, () -> withOperator(any(INSTRUCTIONS)));
        maybe(items, 6, () -> withOperator(any(INSTRUCTIONS)));
        maybe(items, 12, () -> any(ODDITIES));
        return items;
    }

    private List<String> replies() {
        List<String> items = new ArrayList<>();
        maybe(items, 1, () -> "Filter-Id " + any(List.of("=", ":=", "+=")) + " f" + lines.size());
        maybe(items, 2, () -> "Fall-Through = " + any(List.of("Yes", "Yes", "Yes", "No")));
        return random.nextInt(6) == 0 ? List.of() : items;
    }

    private String withOperator(String item) {
        return item.replaceFirst(
                " ", " " + (random.nextInt(5) > 0 ? ":=" : any(List.of("=", "==", "+="))) + " ");
    }

    private void addLogin() {
        List<String> words = new ArrayList<>();
        words.add(random.nextInt(5) == 0 ? any(OTHER_NAMES) : any(USERS));
        words.add(any(List.of("pap", "pap", "chap", "mschap")));
        words.add(any(List.of("one", "two")));
        maybe(words, 2, () -> "NAS-Identifier=" + any(List.of("sw1", "sw2", "swd")));
        maybe(words, 2, () -> "NAS-Port=" + random.nextInt(4));
        maybe(words, 2, () -> "NAS-Port-Type=" + any(List.of("Virtual", "Ethernet")));
        maybe(
                words,
                2,
                () -> "Calling-Station-Id=" + any(List.of("02-00-00-00-00-0A", "02000000000a")));
        lines.add("login " + String.join(" ", words));
    }

    private void maybe(List<String> items, int odds, Supplier<String> item) {
        if (random.nextInt(odds) == 0) {
            items.add(
                    random.nextInt(items.size() + 1) == 0 && odds > 2 ? 0 : items.size(),
                    item.get());
        }
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
