package io.understudy.ejb.aaa.quota;

import io.understudy.aaa.policy.PoolType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A request to replace the {@link Limits} of a user or group. Omitted fields are cleared.
 *
 * @param version the version that was edited; null to overwrite any version
 */
@Schema(name = "RadiusLimitsRequest")
public record LimitsRequest(
        List<QuotaSetting> quotas,
        String throttle,
        String pool,
        String framedPrefixPool,
        String delegatedPrefixPool,
        String version) {

    String poolOf(PoolType type) {
        return switch (type) {
            case ADDRESS -> pool;
            case FRAMED_PREFIX -> framedPrefixPool;
            case DELEGATED_PREFIX -> delegatedPrefixPool;
        };
    }
}
