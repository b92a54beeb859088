package io.understudy.licences.view;

/**
 * A token as people ask for it.
 *
 * @param days for which it counts
 * @param most products that may register with it
 */
public record RegistrationTokenOrder(String product, String note, int days, int most) {}
