package io.understudy.licences.file;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.understudy.licences.view.LicensedHost;
import java.util.List;

/**
 * The host of a main server, for which a licence is asked. Files of earlier releases have no
 * contacts.
 *
 * @param applicant for people: who asks, with which order
 * @param replaces the licences that were made for the node's former host
 * @param endUser who uses the product
 * @param applicantContact who requests the licence, such as a reseller
 * @param standbyLicences the licences that are activated on the node as standby
 */
public record HostIdentity(
        LicensedHost host,
        String applicant,
        List<String> replaces,
        @JsonSetter(nulls = Nulls.AS_EMPTY) LicenceContact endUser,
        @JsonSetter(nulls = Nulls.AS_EMPTY) LicenceContact applicantContact,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> standbyLicences) {}
