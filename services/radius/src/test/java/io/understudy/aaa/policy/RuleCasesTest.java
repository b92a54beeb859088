package io.understudy.aaa.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.aaa.login.LoginReasons;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import io.understudy.aaa.policy.PolicyTables.MemberRow;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs the cases of rule-cases.txt, whose head explains the format. */
class RuleCasesTest {
    private static final Instant NOW = Instant.parse("2026-12-23T12:00:00Z");

    @TestFactory
    Stream<DynamicTest> rowsAndRequestsGiveTheExpectedAnswers() throws IOException {
        try (InputStream file = getClass().getResourceAsStream("rule-cases.txt")) {
            return Stream.of(new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n\n"))
                    .skip(1)
                    .map(text -> text.lines().toList())
                    .map(
                            lines ->
                                    DynamicTest.dynamicTest(
                                            lines.get(0),
                                            () -> lines.stream().skip(1).forEach(new Site()::run)));
        }
    }

    private static final class Site {
        private final Map<String, List<AttributeRow>> tables = new HashMap<>();
        private final List<MemberRow> members = new ArrayList<>();
        private String realms = "";
        private Optional<String> profile = Optional.empty();

        void run(String line) {
            String[] words = (line + " ").split(" ", 5);
            switch (words[0]) {
                case "realms" -> realms = words[1];
                case "profile" -> profile = Optional.of(words[1]);
                case "member" ->
                        members.add(new MemberRow(words[1], words[2], Integer.parseInt(words[3])));
                case "check", "reply", "groupcheck", "groupreply" ->
                        tables.computeIfAbsent(words[0], name -> new ArrayList<>())
                                .add(
                                        new AttributeRow(
                                                0, words[1], words[2], words[3], words[4].strip()));
                default -> {
                    String[] sides = line.split(" -> ");
                    assertEquals(sides[1], answer(sides[0].split(" ")), line);
                }
            }
        }

        private String answer(String[] login) {
            List<Attribute> attributes =
                    new ArrayList<>(List.of(Dictionary.parse("User-Name", login[1])));
            Stream.of(login)
                    .skip(2)
                    .map(pair -> pair.split("=", 2))
                    .forEach(pair -> attributes.add(attribute(pair[0], pair[1])));
            Packet request =
                    RuleRequest.withSource(
                            new Packet(1, 0, new byte[20], attributes),
                            InetAddress.getLoopbackAddress());
            Policy policy =
                    new Policy(
                            new PolicyTables(
                                    null,
                                    tables.get("check"),
                                    tables.get("reply"),
                                    members,
                                    tables.get("groupcheck"),
                                    tables.get("groupreply")),
                            ZoneOffset.UTC,
                            new PolicyOptions(Realms.parse(realms), profile));
            Ruling ruling = policy.ruleOn(login[1], request, NOW);
            List<String> parts = new ArrayList<>();
            parts.add(
                    ruling.refusal()
                            .map(refusal -> LoginReasons.read(refusal.why(), false).code())
                            .orElse("pass"));
            ruling.open().ifPresent(rule -> parts.add("open"));
            ruling.told().forEach(one -> parts.add(Dictionary.shown(one)));
            ruling.passwords().forEach(one -> parts.add("password " + one.value()));
            policy.slowPasswords(login[1]).forEach(one -> parts.add("slow"));
            ruling.terms()
                    .quotas()
                    .forEach(
                            one ->
                                    parts.add(
                                            (one.type().isTime()
                                                            ? one.type().period()
                                                            : one.type().attribute())
                                                    + " "
                                                    + one.limit()));
            ruling.terms().pools().forEach(one -> parts.add("pool " + one.name()));
            return String.join(", ", parts);
        }

        private static Attribute attribute(String name, String value) {
            return name.matches("\\d+")
                    ? RadiusRequests.text(Integer.parseInt(name), value)
                    : Dictionary.parse(name, value);
        }
    }
}
