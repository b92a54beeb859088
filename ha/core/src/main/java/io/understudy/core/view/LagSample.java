package io.understudy.core.view;

/**
 * The highest replication lag of any database in one minute.
 *
 * @param time the start of the minute, ISO 8601
 * @param bytes null if no lag was measured
 */
public record LagSample(String time, Long bytes) {}
