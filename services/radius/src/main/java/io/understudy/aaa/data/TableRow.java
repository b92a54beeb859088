package io.understudy.aaa.data;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.understudy.aaa.policy.AttributeMask;
import java.util.Locale;

/** A row of FreeRADIUS's tables of rules, without its owner. */
record TableRow(
        @JsonProperty("attribute") String attribute,
        @JsonProperty("op") String op,
        @JsonProperty("value") String value) {

    private static final String SETS = ":=";

    static TableRow set(String attribute, Object value) {
        return new TableRow(attribute, SETS, value.toString());
    }

    boolean is(String name) {
        return attribute.equalsIgnoreCase(name);
    }

    boolean isPassword() {
        return attribute.toLowerCase(Locale.ROOT).endsWith("-password");
    }

    /** Returns the rule as people write it; what is secret in it is left out. */
    String shown() {
        return attribute + " " + op + " " + AttributeMask.value(attribute, value);
    }
}
