package io.understudy.licences.view;

import java.util.List;

/**
 * The main servers that a standby of one class may back.
 *
 * @param backs classes of which it may back one
 * @param backsTwo those that it may back at once, each written {@code A+B}
 */
public record ClassRule(String name, List<String> backs, List<String> backsTwo) {}
