package io.understudy.devices.agent;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.Variable;
import org.snmp4j.smi.VariableBinding;

/** The rows of an agent's tables, as they were read. */
public final class AgentRows {

    private final TreeMap<OID, Variable> values = new TreeMap<>();

    public AgentRows(Collection<VariableBinding> read) {
        read.forEach(one -> values.put(one.getOid(), one.getVariable()));
    }

    /** Returns the index of each row of a table, by one of its columns. */
    Set<OID> rows(OID table, int column) {
        OID below = cell(table, column, new OID());
        Set<OID> rows = new LinkedHashSet<>();
        for (OID name : values.tailMap(below).keySet()) {
            if (!name.startsWith(below)) {
                break;
            }
            rows.add(new OID(name.getValue(), below.size(), name.size() - below.size()));
        }
        return rows;
    }

    Optional<Variable> value(OID table, int column, OID row) {
        return Optional.ofNullable(values.get(cell(table, column, row)));
    }

    /** Returns a number; -1 if there is none. */
    int number(OID table, int column, OID row) {
        return value(table, column, row).map(Variable::toInt).orElse(-1);
    }

    /** Returns the octets as text; empty if there are none. */
    String text(OID table, int column, OID row) {
        return value(table, column, row)
                .filter(OctetString.class::isInstance)
                .map(one -> new String(((OctetString) one).getValue(), StandardCharsets.ISO_8859_1))
                .orElse("");
    }

    static OID cell(OID table, int column, OID row) {
        return new OID(table).append(column).append(row);
    }

    /** Returns the index of a row that is named by a text, whose length the index does not give. */
    static OID named(String name) {
        return new OctetString(name).toSubIndex(true);
    }

    /** Returns the name in an index that {@link #named} would build. */
    static String nameOf(OID row) {
        return new String(row.toByteArray(), StandardCharsets.ISO_8859_1);
    }

    /** Returns an IPv4 address as agents write it. */
    static OctetString octets(String address) {
        OctetString octets = new OctetString();
        for (String part : address.split("\\.")) {
            octets.append((byte) Integer.parseInt(part));
        }
        return octets;
    }

    static VariableBinding set(OID table, int column, OID row, int value) {
        return new VariableBinding(cell(table, column, row), new Integer32(value));
    }

    static VariableBinding set(OID table, int column, OID row, Variable value) {
        return new VariableBinding(cell(table, column, row), value);
    }

    /** Returns the values that a row has now in these columns, to be set again. */
    List<VariableBinding> again(OID table, OID row, List<Integer> columns) {
        return columns.stream()
                .flatMap(
                        column ->
                                value(table, column, row)
                                        .map(value -> set(table, column, row, value))
                                        .stream())
                .toList();
    }
}
