package io.understudy.aaa.view;

import java.util.List;

/**
 * Some users, by name.
 *
 * @param total how many fit the search in all
 * @param next goes on as {@code after}; empty at the end
 */
public record NetworkUsers(List<NetworkUser> users, long total, String next) {}
