package io.understudy.aaa.enforcement;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Encryption;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.policy.Throttle;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The reply attributes that are in force for a session. Values may be keys, so only a short hash is
 * kept for each attribute name.
 */
record Grant(boolean throttled, Map<String, String> hashes) {

    /** A change of these is not worth disturbing a session for. */
    private static final Pattern IGNORED =
            Pattern.compile(
                    "(?i)(Session|Idle)-Timeout|Reply-Message|Class|User-Name|Acct-Interim-Interval|Termination-Action|.*(-Limit-Gigawords|(Total|Recv|Xmit)-Limit|-Octets|-URL)");

    /** The user's device must connect again to use these. */
    private static final Pattern NEEDS_LOGIN =
            Pattern.compile("(?i)(Tunnel|Framed|Delegated|Service-Type).*|.*VLAN.*");

    private static final Pattern PAIR = Pattern.compile("(?i)\\S*AV-?Pair = [a-z:#-]+(?==)");

    static Grant of(boolean throttled, List<Attribute> reply) {
        Map<String, String> hashes = new TreeMap<>();
        for (Attribute one : reply) {
            if (!IGNORED.matcher(name(one)).matches()) {
                hashes.merge(
                        name(one),
                        HexFormat.of().formatHex(Proof.md5(one.value()), 0, 3),
                        String::concat);
            }
        }
        return new Grant(throttled, hashes);
    }

    /** Each name within an attribute like Cisco-AVPair counts as an attribute. */
    private static String name(Attribute attribute) {
        String line = Dictionary.shown(attribute);
        Matcher pair = PAIR.matcher(line);
        return pair.lookingAt() ? pair.group().replace(" = ", "/") : line.split(" ", 2)[0];
    }

    static Grant decode(String text) {
        String[] words = text.split(" ", -1);
        Map<String, String> hashes = new TreeMap<>();
        for (int i = 1; i + 1 < words.length; i += 2) {
            hashes.put(words[i], words[i + 1]);
        }
        return new Grant(Boolean.parseBoolean(words[0]), hashes);
    }

    String encode() {
        return throttled
                + hashes.entrySet().stream()
                        .map(one -> " " + one.getKey() + " " + one.getValue())
                        .collect(Collectors.joining());
    }

    Grant with(Throttle throttle) {
        Map<String, String> all = new TreeMap<>(hashes);
        all.putAll(of(true, throttle.attributes()).hashes());
        return new Grant(true, all);
    }

    /** Returns the lines of the CoA that leads to this reply; none if it takes a new login. */
    List<String> changeTo(List<Attribute> reply) {
        Map<String, String> wanted = of(throttled, reply).hashes();
        List<Attribute> changed =
                reply.stream()
                        .filter(
                                one ->
                                        !Objects.equals(
                                                wanted.get(name(one)), hashes.get(name(one))))
                        .toList();
        return wanted.keySet().containsAll(hashes.keySet())
                        && changed.stream().allMatch(Grant::fitsCoa)
                ? changed.stream().map(Dictionary::shown).toList()
                : List.of();
    }

    private static boolean fitsCoa(Attribute attribute) {
        return attribute.encryption() == Encryption.NONE
                && !NEEDS_LOGIN.matcher(name(attribute)).matches();
    }
}
