package io.understudy.aaa.view;

import java.util.List;

/**
 * Some logins, the newest first.
 *
 * @param next goes on as {@code after}; empty at the end
 */
public record LoginEntries(List<LoginEntry> logins, String next) {}
