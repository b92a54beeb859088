package io.understudy.aaa.view;

/**
 * The answer of a device to an order on a session.
 *
 * @param outcome names the kind, like {@code DONE} or {@code SILENT}
 * @param words the whole of it, in English
 */
public record SessionAnswer(String outcome, String words) {}
