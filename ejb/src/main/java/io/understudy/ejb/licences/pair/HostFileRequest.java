package io.understudy.ejb.licences.pair;

import io.understudy.licences.file.LicenceContact;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * Names the node that is to be the main server, and who applies for its licence.
 *
 * @param applicant free text, such as an order number
 */
@Schema(name = "HostOrder")
public record HostFileRequest(
        String node, String applicant, LicenceContact endUser, LicenceContact applicantContact) {}
