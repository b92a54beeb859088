package io.understudy.core.view;

/**
 * An alarm that is no longer open.
 *
 * @param alarm as it was last seen
 * @param cleared when it ended, ISO 8601
 */
public record ClearedAlarm(AlarmView alarm, String cleared) {}
