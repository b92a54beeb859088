package io.understudy.aaa.explanation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.PolicyTables;
import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import io.understudy.aaa.policy.PolicyTables.MemberRow;
import io.understudy.aaa.policy.RuleTrace;
import io.understudy.aaa.view.RuleEvaluation;
import io.understudy.json.Json;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RejectionRecorderTest {

    private static final Packet REQUEST =
            new Packet(
                    Packet.ACCESS_REQUEST,
                    0,
                    new byte[20],
                    List.of(
                            Dictionary.parse("User-Name", "ann"),
                            Attribute.of(Attribute.USER_PASSWORD, new byte[16]),
                            Attribute.of(Attribute.CHAP_PASSWORD, new byte[17]),
                            Attribute.of(Attribute.MESSAGE_AUTHENTICATOR, new byte[16]),
                            Dictionary.parse("Cisco-AVPair", "psk=hush"),
                            Dictionary.parse("NAS-Port", "7")));

    private final RejectionRecorder recorder = new RejectionRecorder();

    private static LoginRecord login(long second, boolean accepted, String rule) {
        return new LoginRecord(
                Instant.ofEpochSecond(second),
                accepted,
                "ann",
                "PAP",
                "",
                "sw",
                "10.0.0.1",
                "7",
                "why",
                rule,
                "alpha");
    }

    /** Traces a user who skips some groups, and is then rejected by the row radgroupcheck 9000. */
    private static RuleTrace trace(int skippedGroups) {
        List<AttributeRow> checks = new ArrayList<>();
        List<MemberRow> members = new ArrayList<>();
        for (int i = 1; i <= skippedGroups; i++) {
            checks.add(new AttributeRow(i, "g" + i, "NAS-Port", "==", "1"));
            members.add(new MemberRow("ann", "g" + i, i));
        }
        checks.add(new AttributeRow(9000, "last", "Auth-Type", ":=", "Reject"));
        members.add(new MemberRow("ann", "last", 9000));
        PolicyTables tables =
                new PolicyTables(
                        null,
                        List.of(new AttributeRow(1, "ann", "Cleartext-Password", ":=", "hush")),
                        List.of(new AttributeRow(1, "ann", "Tunnel-Password", ":=", "hush")),
                        members,
                        checks,
                        null);
        RuleTrace trace = new RuleTrace();
        new Policy(tables, ZoneOffset.UTC).traced(trace).ruleOn("ann", REQUEST, Instant.EPOCH);
        return trace;
    }

    private RuleEvaluation record(RuleTrace trace) throws IOException {
        String json =
                recorder.explain(login(0, false, "radgroupcheck 9000"), trace, REQUEST)
                        .explanation();
        assertFalse(json.contains("hush"), json);
        return Json.STRICT.readValue(json, RuleEvaluation.class);
    }

    @Test
    void aRejectionHasItsRulesInOrderAndNoSecret() throws IOException {
        RuleEvaluation evaluation = record(trace(1));
        assertEquals(List.of("NAS-Port = 7"), evaluation.request());
        assertEquals(
                List.of("USER ann true", "GROUP g1 false", "GROUP last true"),
                evaluation.steps().stream()
                        .map(step -> step.kind() + " " + step.name() + " " + step.matched())
                        .toList());
        assertEquals("7", evaluation.steps().get(1).rows().get(0).actual());
        assertFalse(evaluation.shortened());
    }

    @Test
    void aLongEvaluationIsShortenedAndKeepsTheDecidingRule() throws IOException {
        RuleEvaluation evaluation = record(trace(500));
        assertTrue(evaluation.shortened());
        assertEquals("ann", evaluation.steps().get(0).name());
        assertEquals("last", evaluation.steps().get(evaluation.steps().size() - 1).name());
    }

    @Test
    void acceptedLoginsAndAFloodOfRejectionsAreLoggedWithoutRules() {
        RuleTrace trace = trace(1);
        LoginRecord accepted = login(5, true, "");
        assertSame(accepted, recorder.explain(accepted, trace, REQUEST));
        long explained =
                IntStream.range(0, 500)
                        .mapToObj(
                                i ->
                                        recorder.explain(
                                                login(5 + i / 250, false, ""), trace, REQUEST))
                        .filter(login -> !login.explanation().isEmpty())
                        .count();
        assertEquals(2L * RejectionRecorder.PER_SECOND, explained);
    }

    @Test
    void theJournalAppendsTheExplanationToTheRecordOfEarlierReleases() {
        LoginRecord plain = login(0, false, "");
        LoginRecord explained = recorder.explain(plain, trace(1), REQUEST);
        assertEquals(explained, LoginRecord.read(explained.bytes()).orElseThrow());
        assertEquals(plain, LoginRecord.read(plain.bytes()).orElseThrow());
        assertArrayEquals(plain.bytes(), Arrays.copyOf(explained.bytes(), plain.bytes().length));
    }
}
