package io.understudy.licences.file;

import io.understudy.licences.view.LicensedHost;
import java.util.List;

/**
 * The host of a main server, for which a licence is asked.
 *
 * @param applicant for people: who asks, with which order
 * @param replaces the licences that were made for the node's former host
 */
public record HostIdentity(LicensedHost host, String applicant, List<String> replaces) {}
