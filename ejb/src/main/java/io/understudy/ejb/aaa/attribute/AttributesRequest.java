package io.understudy.ejb.aaa.attribute;

import java.util.List;

/**
 * A request to replace the attributes of a user or group. Both lists are required.
 *
 * @param version the version that was edited; null to overwrite any version
 */
public record AttributesRequest(
        List<EditedAttribute> checks, List<EditedAttribute> replies, String version) {

    /**
     * A row.
     *
     * @param id the stored row whose value is kept if {@code value} is null
     */
    public record EditedAttribute(Long id, String attribute, String op, String value) {}
}
