package io.understudy.ejb.aaa.devicegroup;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A device group. If it lists users, groups or conditions, a login must match one of them.
 *
 * @param position from 1; a request belongs to the first group that matches it
 * @param devices each a source address, a range, or conditions such as {@code NAS-Identifier == a}
 * @param version identifies this state; send it with an update to detect edit conflicts
 * @param totp whether logins need a one-time code: {@code required}, {@code exempt}, or {@code
 *     auto} if the user or a group decides
 */
@Schema(name = "RadiusDeviceGroup")
public record DeviceGroup(
        String name,
        int position,
        List<String> devices,
        List<String> users,
        List<String> groups,
        List<String> conditions,
        String version,
        String totp) {}
