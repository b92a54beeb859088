package io.understudy.ejb.devices;

import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.DeviceCheck;
import io.understudy.ejb.devices.view.DeviceReach;
import io.understudy.ejb.devices.view.InventoryDevice;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;

/** A device in the inventory. The daemon writes the software version and the check results. */
@Entity(name = "Device")
@Table(name = "understudy_device")
public class InventoryDeviceEntity {

    static final String UNCHECKED = "UNCHECKED";
    static final int MAX_PORT = 65_535;

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private long id;

    @NotBlank(message = "MISSING")
    @Size(max = 253, message = "TOO_LONG")
    private String address;

    @Min(value = 1, message = "OUT_OF_RANGE")
    @Max(value = MAX_PORT, message = "OUT_OF_RANGE")
    private Integer port;

    @NotNull(message = "MISSING")
    private String name;

    private String kind;
    private String groupName;
    private String note;

    @Column(name = "key")
    private String encryptedCredentials;

    private String hostKey;
    private String encoding;

    @Column(name = "version", updatable = false)
    private String softwareVersion = "";

    @Column(name = "says", updatable = false)
    private String description = "";

    private String state = UNCHECKED;

    @Column(name = "comparison")
    private String lastCheck;

    protected InventoryDeviceEntity() {}

    long id() {
        return id;
    }

    InventoryRow toRow() {
        return new InventoryRow(
                id,
                address,
                port,
                name,
                kind,
                groupName,
                note,
                encryptedCredentials,
                hostKey,
                encoding);
    }

    /** Sets the editable fields, and discards the last check if it no longer applies. */
    void update(InventoryRow row) {
        if (row.outdatesCheckOf(toRow())) {
            state = UNCHECKED;
            lastCheck = null;
        }
        address = row.address();
        port = row.port();
        name = row.name();
        kind = row.kind();
        groupName = row.group();
        note = row.note();
        encryptedCredentials = row.key();
        hostKey = row.hostKey();
        encoding = row.encoding();
    }

    InventoryDevice toView(SealedSettings cipher, List<DeviceReach> reachability) {
        return new InventoryDevice(
                id,
                address,
                port,
                name,
                kind,
                softwareVersion,
                description,
                groupName,
                note,
                DeviceCredentials.mask(toRow().credentials(cipher)),
                hostKey,
                toRow().encodingName(),
                reachability,
                state,
                SealedSettings.read(lastCheck, DeviceCheck.class),
                toRow().editVersion());
    }
}
