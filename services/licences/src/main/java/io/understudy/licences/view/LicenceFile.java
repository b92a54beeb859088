package io.understudy.licences.view;

/** A signed file for people to carry, and the name to save it under. */
public record LicenceFile(String name, String text) {}
