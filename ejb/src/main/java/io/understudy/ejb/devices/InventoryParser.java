package io.understudy.ejb.devices;

import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.KeySettings;
import io.understudy.ejb.devices.view.InventoryRequest;
import io.understudy.ejb.devices.view.KnownKind;
import io.understudy.part.sheet.Encodings;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Validates and normalises a device from a form or from a spreadsheet row. */
final class InventoryParser {

    private static final List<String> ENCODINGS =
            List.of("UTF-8", "GB18030", "Big5", "EUC-KR", "Shift_JIS", "EUC-JP", "windows-1252");

    private final SealedSettings cipher;
    private final List<KnownKind> kinds;
    private final Predicate<String> isValidGroup;

    InventoryParser(SealedSettings cipher, List<KnownKind> kinds, Predicate<String> isValidGroup) {
        this.cipher = cipher;
        this.kinds = kinds;
        this.isValidGroup = isValidGroup;
    }

    /** Applies a request to a stored row, and adds every error to {@code reader}. */
    InventoryRow parse(InventoryRequest request, InventoryRow stored, FieldReader reader) {
        String address = address(request.address(), reader);
        Integer port = request.port();
        if (port != null && (port < 1 || port > InventoryDeviceEntity.MAX_PORT)) {
            reader.add("port", FieldFault.OUT_OF_RANGE, port.toString());
        }
        String kind = kind(request.kind(), reader);
        String group = group(request.group(), reader);
        String name = reader.text("name", request.name());
        String credentials = encryptedCredentials(request.key(), stored, reader);
        String hostKey =
                request.hostKey() == null
                        ? stored.hostKey()
                        : text("hostKey", request.hostKey(), reader);
        return new InventoryRow(
                stored.id(),
                address.toLowerCase(Locale.ROOT),
                port,
                name == null ? address : name,
                kind,
                group,
                reader.note("note", request.note()),
                credentials,
                hostKey,
                request.encoding() == null
                        ? stored.encoding()
                        : encoding(request.encoding(), reader));
    }

    private static String encoding(String value, FieldReader reader) {
        String requested = text("encoding", value, reader);
        if (requested.isEmpty()) {
            return null;
        }
        Optional<Charset> charset = Encodings.named(requested);
        for (String name : ENCODINGS) {
            if (Encodings.named(name).equals(charset)) {
                return name.equals(InventoryRow.DEFAULT_ENCODING) ? null : name;
            }
        }
        reader.add("encoding", FieldFault.NOT_OFFERED, requested);
        return null;
    }

    private static String address(String value, FieldReader reader) {
        String address = text("address", value, reader);
        if (address.isEmpty()) {
            reader.add("address", FieldFault.MISSING, "");
        } else if (!DeviceAccess.isAddress(address)) {
            reader.add("address", FieldFault.NO_ADDRESS, address);
        }
        return address;
    }

    private String kind(String value, FieldReader reader) {
        String requested = text("kind", value, reader);
        for (KnownKind kind : kinds) {
            if (kind.name().equalsIgnoreCase(requested)
                    || kind.title().equalsIgnoreCase(requested)) {
                return kind.name();
            }
        }
        if (!requested.isEmpty()) {
            reader.add("kind", FieldFault.NOT_OFFERED, requested);
        }
        return "";
    }

    private String group(String value, FieldReader reader) {
        String group = text("groups", value, reader);
        // PostgreSQL cannot search for a NUL character, which the reader has already reported.
        if (!group.isEmpty() && group.indexOf(0) < 0 && !isValidGroup.test(group)) {
            reader.add("groups", FieldFault.NOT_OFFERED, group);
        }
        return group;
    }

    /** Unchanged credentials keep their ciphertext, so that they do not count as an edit. */
    private String encryptedCredentials(
            KeySettings requested, InventoryRow stored, FieldReader reader) {
        if (requested == null) {
            return stored.key();
        }
        KeySettings previous = stored.credentials(cipher);
        KeySettings next = DeviceCredentials.parse(requested, previous, reader);
        if (next.way().isEmpty()) {
            return null;
        }
        return next.equals(previous) ? stored.key() : cipher.seal(next);
    }

    private static String text(String field, String value, FieldReader reader) {
        return Objects.requireNonNullElse(reader.text(field, value), "");
    }
}
