package io.understudy.ejb.licences.code;

import java.util.List;

/**
 * A page of authorisation codes, newest first.
 *
 * @param next the cursor of the next page; empty on the last one
 */
public record AuthorisationCodes(List<AuthorisationCode> codes, long total, String next) {}
