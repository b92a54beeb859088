package io.understudy.aaa.view;

import java.util.List;

/**
 * The logins of one user, hardware address or device, with all that explains them.
 *
 * @param subject {@code USER}, {@code STATION}, {@code DEVICE}, or {@code NOBODY} if nothing fits
 * @param name of the subject as it is written here
 * @param refused how often in the last 24 hours
 * @param accepted how often in the last 24 hours
 * @param refusal the last refusal; null if there was none in the last 30 days
 * @param letIn whether a later login was accepted
 * @param user the user as the tables have them; null if they have none of this name
 * @param logins the last ones, the newest first
 */
public record WhyRefused(
        String subject,
        String name,
        long refused,
        long accepted,
        LoginEntry refusal,
        boolean letIn,
        NetworkUser user,
        List<LoginEntry> logins) {}
