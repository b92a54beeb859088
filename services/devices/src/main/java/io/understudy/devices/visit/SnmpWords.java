package io.understudy.devices.visit;

import java.util.List;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.Variable;
import org.snmp4j.smi.VariableBinding;

/** Values of SNMP as words: a name, a letter for the type as {@code snmpset} has it, the value. */
final class SnmpWords {

    private static final int WORDS = 3;
    private static final char COLON = ':';

    private SnmpWords() {}

    static List<String> write(List<VariableBinding> values) {
        return values.stream()
                .map(one -> one.getOid().toDottedString() + " " + word(one.getVariable()))
                .toList();
    }

    private static String word(Variable value) {
        if (value instanceof OctetString octets) {
            return "x " + octets.toHexString(COLON);
        }
        return value instanceof OID name ? "o " + name.toDottedString() : "i " + value.toInt();
    }

    /**
     * Reads what {@link #write} has written.
     *
     * @throws IllegalArgumentException if it is something else
     */
    static List<VariableBinding> read(List<String> words) {
        return words.stream().map(SnmpWords::read).toList();
    }

    private static VariableBinding read(String word) {
        String[] parts = word.split(" ", WORDS);
        if (parts.length < WORDS) {
            throw new IllegalArgumentException("no value of SNMP: " + parts[0]);
        }
        String value = parts[2];
        return new VariableBinding(
                new OID(parts[0]),
                switch (parts[1]) {
                    case "x" ->
                            value.isEmpty()
                                    ? new OctetString()
                                    : OctetString.fromHexString(value, COLON);
                    case "o" -> new OID(value);
                    default -> new Integer32(Integer.parseInt(value));
                });
    }
}
