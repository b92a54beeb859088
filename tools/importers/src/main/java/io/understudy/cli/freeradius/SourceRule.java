package io.understudy.cli.freeradius;

import io.understudy.aaa.policy.KnownPassword;
import io.understudy.aaa.policy.RuleSupport;
import io.understudy.aaa.policy.RuleValues;
import io.understudy.cli.text.Columns;

/**
 * A check or reply item of the source.
 *
 * @param source the table and ID, or the file and line
 * @param value as a table has it
 */
record SourceRule(String source, String attribute, String op, String value, Syntax syntax) {

    static final String FALL_THROUGH = "Fall-Through";

    private static final int MAX_SOURCE_LENGTH = 200;

    /** How FreeRADIUS reads the value. */
    enum Syntax {
        /** From a table, resolving backslashes. */
        TABLE,
        /** From a file; its escapes have been resolved. */
        FILE,
        /** As a program to run: backquotes in a file. */
        PROGRAM
    }

    /** Returns a row that the import adds. */
    static SourceRule of(String source, String attribute, String op, String value) {
        return new SourceRule(source, attribute, op, value, Syntax.FILE);
    }

    /** Returns a check row that rejects in place of something that cannot be represented. */
    static SourceRule blocking(String source, String what) {
        String text = (source + " (" + what + ")").replace('\0', ' ');
        return of(source, RuleSupport.BLOCKED, ":=", Columns.cut(text, MAX_SOURCE_LENGTH));
    }

    /** Returns a check row without effect, which makes a user or group exist. */
    static SourceRule placeholder(String source) {
        return of(source, FALL_THROUGH, ":=", "No");
    }

    SourceRule with(String otherOp, String otherValue) {
        return new SourceRule(source, attribute, otherOp, otherValue, syntax);
    }

    boolean is(String name) {
        return attribute.equalsIgnoreCase(name);
    }

    boolean isPassword() {
        return KnownPassword.isPassword(attribute);
    }

    /** Returns whether FreeRADIUS takes this check item without comparing it to the request. */
    boolean assigns() {
        return op.equals(":=") || op.equals("+=");
    }

    /** Returns the value without its quotes. */
    String text() {
        return RuleValues.unquote(value);
    }

    boolean isAuthType(String type) {
        return is("Auth-Type") && text().equalsIgnoreCase(type);
    }
}
