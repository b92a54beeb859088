package io.understudy.ejb.aaa.nas;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A request to create or replace a NAS.
 *
 * @param address an IP address, or a range such as {@code 10.0.0.0/24}
 * @param kind null for {@code other}
 * @param signed {@code yes}, {@code no}, or null for {@code auto}
 * @param secret required for a new NAS; null or empty to keep the current one
 * @param version the version that was edited; null to overwrite any version
 * @param coaPort for Disconnect and CoA requests; null to keep the current one, at first 3799
 */
@Schema(name = "DeviceOrder")
// Scripts and earlier commands send a listed entry back, without the fields that they know to drop.
@JsonIgnoreProperties({"lastSuccess", "lastFailure", "lastFailureCause", "lastFailureAddress"})
public record NasRequest(
        String address,
        String name,
        String kind,
        String signed,
        String secret,
        String note,
        String version,
        Integer coaPort) {}
