package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import java.util.List;

/**
 * An attribute that a device is told with a login.
 *
 * @param op {@code +=} adds it, {@code :=} puts it in the place of others of its type, {@code =}
 *     adds it if there is none
 */
record Told(Attribute attribute, String op) {

    void addTo(List<Attribute> answer, List<Attribute> before) {
        if (op.equals(":=")) {
            answer.removeIf(this::isSameType);
        }
        // Rows of the same kind that stand together belong together, like two lines of text.
        if (!op.equals("=") || before.stream().noneMatch(this::isSameType)) {
            answer.add(attribute);
        }
    }

    private boolean isSameType(Attribute other) {
        return other.vendor() == attribute.vendor() && other.type() == attribute.type();
    }
}
