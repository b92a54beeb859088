package io.understudy.web.devices;

import io.understudy.devices.view.KeySettings;
import io.understudy.ejb.devices.view.InventoryDevice;
import java.util.stream.Stream;

/** The editable fields of a device, as the audit record shows them. */
record DeviceRecord(
        String address,
        Integer port,
        String name,
        String kind,
        String group,
        String way,
        String user,
        String hostKey,
        String encoding,
        String note) {

    /** Returns whether a key brings a secret: dots come back for one that stays. */
    static boolean hasSecret(KeySettings key) {
        return key != null
                && Stream.of(
                                key.password(),
                                key.cipherPassword(),
                                key.privateKey(),
                                key.enablePassword())
                        .anyMatch(DeviceRecord::isSecret);
    }

    static boolean isSecret(String text) {
        return text != null && !text.replace("•", "").isEmpty();
    }

    static DeviceRecord of(InventoryDevice one) {
        return new DeviceRecord(
                one.address(),
                one.port(),
                one.name(),
                one.kind(),
                one.group(),
                one.key().way(),
                one.key().user(),
                one.hostKey(),
                one.encoding(),
                one.note());
    }
}
