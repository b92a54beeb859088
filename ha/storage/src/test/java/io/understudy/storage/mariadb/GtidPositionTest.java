package io.understudy.storage.mariadb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.BitSet;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

class GtidPositionTest {
    private static final String A = "3e11fa47-71ca-11e1-9e33-c80aa9429562";

    @Test
    void aMariaDbNumberStandsForAllBeforeItInItsDomain() {
        assertTrue(GtidPosition.parse("0-1-17,2-1-5").covers(GtidPosition.parse("0-9-16")));
        assertFalse(GtidPosition.parse("0-1-17").covers(GtidPosition.parse("0-1-17,2-1-1")));
    }

    @Test
    void mysqlSetsBehaveAsSetsOfNumbers() {
        Random random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            BitSet left = new BitSet();
            BitSet right = new BitSet();
            GtidPosition one = GtidPosition.parse(set(random, 6, left));
            GtidPosition other = GtidPosition.parse(set(random, 2, right));
            right.andNot(left);
            assertEquals(right.isEmpty(), one.covers(other), one.asSet() + " " + other.asSet());
            assertEquals(one, GtidPosition.parse(one.asSet()));
        }
    }

    private static String set(Random random, int ranges, BitSet numbers) {
        StringJoiner text = new StringJoiner(",\n");
        for (int i = 0; i < ranges; i++) {
            int first = 1 + random.nextInt(20);
            int last = first + random.nextInt(6);
            numbers.set(first, last + 1);
            text.add(A + ":" + first + (first == last ? "" : "-" + last));
        }
        return text.toString();
    }

    @Test
    void aTagIsASourceOfItsOwn() {
        assertFalse(GtidPosition.parse(A + ":1:admin:2").covers(GtidPosition.parse(A + ":2")));
    }
}
