package io.understudy.cluster.votes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.LeaseAnswer;
import io.understudy.core.lease.LeaseList;
import io.understudy.core.lease.ListNumber;
import io.understudy.core.node.NodeName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Lists and answers arrive as they were sent; what is none ends the connection. */
class VoteWireTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final InstanceName WEB = InstanceName.of("web");
    private static final Optional<LeaseList> FIRST = Optional.empty();

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(sent);

    private DataInputStream arrived() {
        return new DataInputStream(new ByteArrayInputStream(sent.toByteArray()));
    }

    @Test
    void a_list_arrives_whole() throws IOException {
        LeaseList list =
                new LeaseList(
                        ALPHA,
                        new ListNumber(7, 3),
                        Map.of(WEB, new LeaseList.Entry(new Epoch(4), Duration.ofMillis(2520))),
                        Optional.of(new LeaseList.Proof(BETA, 6, Duration.ofMillis(12))),
                        true);

        VoteWire.write(out, list, FIRST);

        assertEquals(list, VoteWire.readList(arrived(), ALPHA, FIRST));
    }

    private static LeaseList list(long number, Map<InstanceName, LeaseList.Entry> entries) {
        return new LeaseList(ALPHA, new ListNumber(7, number), entries, Optional.empty(), false);
    }

    @Test
    void a_renewal_names_no_instance_and_arrives_whole_as_do_a_new_epoch_and_a_release()
            throws IOException {
        Duration second = Duration.ofSeconds(1);
        List<LeaseList> lists =
                List.of(
                        list(1, Map.of(WEB, new LeaseList.Entry(new Epoch(4), second))),
                        list(2, Map.of(WEB, new LeaseList.Entry(new Epoch(4), second))),
                        list(3, Map.of(WEB, new LeaseList.Entry(new Epoch(5), second))),
                        list(4, Map.of()));
        Optional<LeaseList> before = FIRST;
        for (LeaseList list : lists) {
            VoteWire.write(out, list, before);
            before = Optional.of(list);
        }

        DataInputStream in = arrived();
        before = FIRST;
        for (LeaseList list : lists) {
            before = Optional.of(VoteWire.readList(in, ALPHA, before));
            assertEquals(list, before.get());
        }
        String text = sent.toString(StandardCharsets.ISO_8859_1);
        assertEquals(2, Pattern.compile("web").matcher(text).results().count(), text);
    }

    @Test
    void an_answer_arrives_whole() throws IOException {
        LeaseAnswer.Vote vote =
                new LeaseAnswer.Vote(
                        Optional.of(BETA),
                        9,
                        new Epoch(6),
                        Duration.ofMillis(2520),
                        Duration.ofMillis(100));
        LeaseAnswer answer =
                new LeaseAnswer(
                        BETA,
                        9,
                        new ListNumber(7, 3),
                        LeaseAnswer.Verdict.TAKEN,
                        new ListNumber(7, 3),
                        Map.of(ALPHA, 7L, BETA, 9L),
                        Map.of(
                                WEB,
                                new LeaseAnswer.Refused(
                                        Optional.empty(), new Epoch(6), Duration.ofMillis(100))),
                        Optional.of(
                                new LeaseAnswer.Told(
                                        true,
                                        Map.of(WEB, vote),
                                        Map.of(ALPHA, new ListNumber(7, 3)),
                                        Map.of(ALPHA, 6L))));

        VoteWire.write(out, answer);

        assertEquals(answer, VoteWire.readAnswer(arrived(), BETA));
    }

    @Test
    void the_list_of_a_node_with_two_hundred_instances_is_small() throws IOException {
        Map<InstanceName, LeaseList.Entry> entries = new HashMap<>();
        for (int i = 0; i < 200; i++) {
            entries.put(
                    InstanceName.of("instance-" + i),
                    new LeaseList.Entry(new Epoch(40), Duration.ofMillis(2520)));
        }

        VoteWire.write(
                out,
                new LeaseList(ALPHA, new ListNumber(7, 3), entries, Optional.empty(), false),
                FIRST);

        assertTrue(sent.size() < 12_000, sent.size() + " bytes");
    }

    @Test
    void what_is_no_list_is_refused() {
        for (String text :
                new String[] {
                    "{}",
                    "[]",
                    "{\"list\":{\"life\":1,\"number\":1},\"entries\":null,\"asks\":false}",
                    "{\"list\":{\"life\":1,\"number\":1},\"entries\":[null],\"asks\":false}",
                    "{\"list\":{\"life\":1,\"number\":1},\"asks\":false,"
                            + "\"entries\":[{\"instance\":\"web\",\"epoch\":2,\"millis\":-1}]}"
                }) {
            byte[] json = text.getBytes(StandardCharsets.UTF_8);
            byte[] frame =
                    ByteBuffer.allocate(4 + json.length).putInt(json.length).put(json).array();

            assertThrows(IOException.class, () -> read(frame), text);
        }
        assertThrows(IOException.class, () -> read(new byte[] {127, 0, 0, 0}), "too long");
    }

    private static LeaseList read(byte[] bytes) throws IOException {
        return VoteWire.readList(
                new DataInputStream(new ByteArrayInputStream(bytes)), ALPHA, FIRST);
    }
}
