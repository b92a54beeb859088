package io.understudy.backup.run;

/**
 * What a job works on: one part of a run. These are its only parameters; no secret is among them.
 */
public record JobKey(String run, String database) {}
