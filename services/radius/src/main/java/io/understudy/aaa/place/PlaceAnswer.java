package io.understudy.aaa.place;

/**
 * The word on whether a user's limit leaves a place.
 *
 * @param free whether the login may go on
 * @param why in plain words; empty if there is nothing to say
 */
public record PlaceAnswer(boolean free, String why) {}
