package io.understudy.aaa.view;

import java.util.Map;

/**
 * Why a login ended as it did, for people of any language.
 *
 * @param code names the kind, like {@code WRONG_PASSWORD}; {@code OTHER} if only the text says it
 * @param values what the kind's sentence is filled in with
 * @param text the server's own sentence
 * @param step how far the checks came: 1 device, 2 secret, 3 user, 4 rules, 5 password, 6 all
 */
public record LoginReason(String code, Map<String, String> values, String text, int step) {}
