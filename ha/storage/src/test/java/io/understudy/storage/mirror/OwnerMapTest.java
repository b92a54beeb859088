package io.understudy.storage.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OwnerMapTest {

    private static Map<String, Long> accounts(Random random) {
        List<Long> ids = new ArrayList<>(LongStream.range(100, 110).boxed().toList());
        Collections.shuffle(ids, random);
        Map<String, Long> accounts = new HashMap<>(Map.of("root", 0L));
        IntStream.range(0, 8)
                .filter(any -> random.nextInt(4) > 0)
                .forEach(n -> accounts.put("user" + n, ids.get(n)));
        return accounts;
    }

    @Test
    void filesKeepTheirOwnersNameOnEveryHostAndNeverGetAnotherOne() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            Map<String, Long> image = Map.of();
            for (int move = 0; move < 4; move++) {
                Map<String, Long> host = accounts(random);
                OwnerMap map = OwnerMap.of(image, host);
                assertEquals(
                        map.toHost().keySet(),
                        new HashSet<>(map.toHost().values()),
                        "seed " + seed);
                Map<String, Long> extended = map.extend(image, host);
                assertTrue(extended.entrySet().containsAll(image.entrySet()), "seed " + seed);
                image = OwnerMap.parse(OwnerMap.format(extended).lines().toList());
                for (Map.Entry<String, Long> owner : image.entrySet()) {
                    long seen = map.toHost().getOrDefault(owner.getValue(), owner.getValue());
                    assertTrue(
                            host.containsKey(owner.getKey())
                                    ? host.get(owner.getKey()) == seen
                                    : !host.containsValue(seen),
                            "seed " + seed);
                }
            }
        }
    }
}
