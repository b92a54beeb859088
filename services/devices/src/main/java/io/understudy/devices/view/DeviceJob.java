package io.understudy.devices.view;

/**
 * Work on several devices.
 *
 * @param kind {@code CHECK}, {@code PUSH} or {@code UNDO}
 * @param who ordered it; empty for the check of the night
 * @param ended null while it lasts
 * @param node that does it, or did it last
 * @param stopped whether somebody has stopped it
 * @param devices how many it is about
 * @param good how many are as they should be
 * @param failed how many are not
 * @param left how many were not touched, as others had failed or somebody stopped it
 * @param undoes the push that it undoes; 0 for none
 */
public record DeviceJob(
        long id,
        String kind,
        String group,
        String who,
        String made,
        String ended,
        String node,
        boolean stopped,
        int devices,
        int good,
        int failed,
        int left,
        long undoes) {}
