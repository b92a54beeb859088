package io.understudy.ejb.licences.account;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * Creates or updates an account. An update ignores the site, and keeps what is null.
 *
 * @param version the version that was edited; null to overwrite
 */
@Schema(name = "AccountEntry")
public record LicenceAccountRequest(
        String name, String site, String note, Boolean closed, String version) {}
