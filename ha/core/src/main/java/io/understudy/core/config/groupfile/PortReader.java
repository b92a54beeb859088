package io.understudy.core.config.groupfile;

import io.understudy.core.config.parse.Scalars;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Reads {@code ports} of an instance, which the kernel closes without a lease. */
record PortReader(ValidationContext context) {

    /** So that the ports of all instances of a node fit into one message to the kernel. */
    private static final int MOST = 16;

    private static final int HIGHEST = 65_535;

    ValueType<List<Integer>> kind() {
        return new ValueType<>(
                "a list of up to 16 numbers",
                (s, key) -> Optional.of(read(s, key)),
                ports -> ports);
    }

    private List<Integer> read(Section section, String list) {
        List<Object> given = section.list(list);
        if (given.size() > MOST) {
            section.report(
                    list, Phrase.of("names-number", given.size()), Phrase.of("name-at-most", MOST));
            return List.of();
        }
        TreeSet<Integer> ports = new TreeSet<>();
        for (int i = 0; i < given.size(); i++) {
            check(section, list + "[" + i + "]", given.get(i), ports);
        }
        return new ArrayList<>(ports);
    }

    private void check(Section section, String key, Object given, TreeSet<Integer> ports) {
        Optional<Integer> port = Scalars.whole(given, 1, HIGHEST);
        if (port.isEmpty()) {
            section.report(key, Section.is(given), Phrase.of("write-whole", 1, HIGHEST));
            return;
        }
        Phrase node = context.reservedPorts().get(port.get());
        if (node != null) {
            section.report(key, Phrase.of("port-of-node", given, node), Phrase.of("leave-port"));
        } else if (!ports.add(port.get())) {
            section.report(key, Phrase.of("plain-again", given), Phrase.of("name-port-once"));
        }
    }
}
