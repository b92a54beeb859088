package io.understudy.ejb.devices;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.KeySettings;
import io.understudy.ejb.management.Versions;
import java.util.Objects;

/**
 * The editable columns of a device. The import history stores these rows as JSON.
 *
 * @param id 0 for a new device
 * @param key the encrypted credentials; null if the device uses those of its group
 * @param encoding null for UTF-8
 */
record InventoryRow(
        @JsonProperty("id") long id,
        @JsonProperty("address") String address,
        @JsonProperty("port") Integer port,
        @JsonProperty("name") String name,
        @JsonProperty("kind") String kind,
        @JsonProperty("group") String group,
        @JsonProperty("note") String note,
        @JsonProperty("key") String key,
        @JsonProperty("hostKey") String hostKey,
        @JsonProperty("encoding") @JsonInclude(JsonInclude.Include.NON_NULL) String encoding) {

    static final String DEFAULT_ENCODING = "UTF-8";

    /** The values that a new device starts from. */
    static final InventoryRow NEW =
            new InventoryRow(0, null, null, null, "", "", null, null, "", null);

    /** Returns whether a change from {@code previous} to this row outdates the last check. */
    boolean outdatesCheckOf(InventoryRow previous) {
        return !address.equals(previous.address)
                || !Objects.equals(port, previous.port)
                || !kind.equals(previous.kind)
                || !Objects.equals(encoding, previous.encoding)
                || !group.equals(previous.group);
    }

    /** Returns the device's own credentials; none if another key encrypted them. */
    KeySettings credentials(SealedSettings cipher) {
        return key == null
                ? KeySettings.NONE
                : cipher.open(key, KeySettings.class).orElse(KeySettings.NONE);
    }

    String encodingName() {
        return Objects.requireNonNullElse(encoding, DEFAULT_ENCODING);
    }

    String editVersion() {
        return Versions.of(address, port, name, kind, group, note, key, hostKey, encoding);
    }
}
