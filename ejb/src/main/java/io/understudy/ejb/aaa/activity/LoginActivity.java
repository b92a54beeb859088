package io.understudy.ejb.aaa.activity;

import java.util.List;

/**
 * The logins of a period on all nodes.
 *
 * @param minutes oldest first; the last one is not over yet
 * @param rejections the eight most frequent reasons
 */
public record LoginActivity(List<LoginMinute> minutes, List<LoginStatistics.Refusals> rejections) {

    /**
     * The logins of one minute, or of half an hour in a period of over an hour.
     *
     * @param time its start, ISO 8601
     */
    public record LoginMinute(String time, long accepted, long rejected) {}
}
