package io.understudy.licences.view;

/** A node's host, as licences for a pair know it. */
public record LicensedHost(String node, String id, String hostClass) {}
