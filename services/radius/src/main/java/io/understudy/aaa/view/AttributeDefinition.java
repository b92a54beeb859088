package io.understudy.aaa.view;

import java.util.List;

/**
 * An attribute that a rule can name.
 *
 * @param type such as {@code TEXT}, {@code NUMBER}, {@code IPV4} or {@code PASSWORD}
 * @param op the usual operator
 * @param values the named values, if it has any
 */
public record AttributeDefinition(String name, String type, String op, List<String> values) {}
