package io.understudy.aaa.view;

import java.util.List;

/**
 * Some sessions, the youngest first.
 *
 * @param total how many fit the search in all; -1 if nobody counted them
 * @param next goes on as {@code after}; empty at the end
 */
public record UserSessions(List<UserSession> sessions, long total, String next) {}
