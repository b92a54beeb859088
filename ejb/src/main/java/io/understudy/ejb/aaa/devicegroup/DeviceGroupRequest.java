package io.understudy.ejb.aaa.devicegroup;

import io.understudy.aaa.policy.PolicyTables.DeviceGroupRow;
import io.understudy.aaa.policy.RuleSupport;
import io.understudy.ejb.aaa.rule.RadiusFields;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A request to create or replace a {@link DeviceGroup}. Omitted lists are cleared.
 *
 * @param name ignored by an update
 * @param position null to leave a group in its place, or to put a new one last
 * @param version the version that was edited; null to overwrite any version
 * @param totp null to keep the current value
 */
@Schema(name = "RadiusDeviceGroupRequest")
public record DeviceGroupRequest(
        String name,
        @Min(value = 1, message = "NO_NUMBER") @Max(value = 1000, message = "NO_NUMBER")
                Integer position,
        List<String> devices,
        List<String> users,
        List<String> groups,
        List<String> conditions,
        String version,
        String totp) {

    static final String AUTO = "auto";

    private static final int MAX_LINES = 10_000;
    private static final int MAX_LINE_LENGTH = 1024;

    /** Returns the validated lists. Lines that the group has already are not validated again. */
    DeviceGroupRow applyTo(DeviceGroupRow current) throws ServiceException {
        RadiusFields fields = new RadiusFields();
        DeviceGroupRow row =
                new DeviceGroupRow(
                        current.name(),
                        lines(fields, "devices", devices),
                        lines(fields, "users", users),
                        lines(fields, "groups", groups),
                        lines(fields, "conditions", conditions),
                        totpColumn(fields, current));
        fields.throwIfInvalid();
        validate("aaa-device-group-device", row.devices(), current.devices());
        validate("aaa-device-group-condition", row.conditions(), current.conditions());
        return row;
    }

    private String totpColumn(RadiusFields fields, DeviceGroupRow current) {
        if (totp == null) {
            return current.totp();
        }
        if (totp.equals(DeviceGroupRow.REQUIRED) || totp.equals(DeviceGroupRow.EXEMPT)) {
            return totp;
        }
        if (!totp.equals(AUTO)) {
            fields.add("totp", FieldFault.NOT_OFFERED, totp);
        }
        return null;
    }

    private static List<String> lines(RadiusFields fields, String field, List<String> entered) {
        List<String> lines =
                Stream.ofNullable(entered)
                        .flatMap(List::stream)
                        .filter(Objects::nonNull)
                        .map(line -> line.replace('\t', ' ').strip())
                        .filter(line -> !line.isEmpty())
                        .distinct()
                        .toList();
        if (lines.size() > MAX_LINES) {
            fields.add(field, FieldFault.TOO_MANY, "");
        } else if (lines.stream().anyMatch(line -> line.length() > MAX_LINE_LENGTH)) {
            fields.add(field, FieldFault.TOO_LONG, "");
        } else if (lines.stream().flatMapToInt(String::chars).anyMatch(Character::isISOControl)) {
            fields.add(field, FieldFault.NO_TEXT, "");
        }
        return lines;
    }

    private static void validate(String key, List<String> lines, List<String> stored)
            throws ServiceException {
        Set<String> known = new HashSet<>(stored);
        for (int i = 0; i < lines.size(); i++) {
            Optional<String> problem =
                    known.contains(lines.get(i))
                            ? Optional.empty()
                            : RuleSupport.lineProblem(lines.get(i));
            if (problem.isPresent()) {
                throw new ServiceException(
                        ServiceException.Kind.MALFORMED_REQUEST, key, i + 1, problem.get());
            }
        }
    }
}
