package io.understudy.part.view;

/**
 * An import that was made.
 *
 * @param kind what was brought, like {@code users}
 * @param at when, with offset
 * @param who made it
 * @param rows how many it has made or changed
 * @param undone when it was taken back; null if it stands
 * @param left how many stayed as they were then, as somebody had changed them since
 */
public record PastImport(
        long id, String kind, String at, String who, int rows, String undone, int left) {}
