package io.understudy.ejb.aaa.devicegroup;

import io.understudy.aaa.policy.PolicyTables.DeviceGroupRow;
import io.understudy.ejb.management.TextArrayConverter;
import io.understudy.ejb.management.Versions;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.validation.constraints.NotBlank;
import java.util.List;

/** A device group, which FreeRADIUS calls a huntgroup. */
@Entity
@Table(name = "understudy_huntgroup")
public class DeviceGroupEntity {

    @Id
    @NotBlank(message = "MISSING")
    private String name;

    @SuppressWarnings("unused") // JPA reads it.
    private int position;

    @Convert(converter = TextArrayConverter.class)
    private List<String> devices;

    @Convert(converter = TextArrayConverter.class)
    private List<String> users;

    @Convert(converter = TextArrayConverter.class)
    private List<String> groups;

    @Convert(converter = TextArrayConverter.class)
    private List<String> conditions;

    private String totp;

    /** For JPA. */
    protected DeviceGroupEntity() {}

    DeviceGroupEntity(DeviceGroupRow row) {
        name = row.name();
        devices = row.devices();
        users = row.users();
        groups = row.groups();
        conditions = row.conditions();
        totp = row.totp();
    }

    String name() {
        return name;
    }

    DeviceGroupRow row() {
        return new DeviceGroupRow(name, devices, users, groups, conditions, totp);
    }

    void setLists(DeviceGroupRow row) {
        devices = row.devices();
        users = row.users();
        groups = row.groups();
        conditions = row.conditions();
        totp = row.totp();
    }

    void setPosition(int position) {
        this.position = position;
    }

    /** Returns the view. Stored positions may have gaps, so the caller counts. */
    DeviceGroup view(int number) {
        return new DeviceGroup(
                name,
                number,
                devices,
                users,
                groups,
                conditions,
                Versions.of(row()),
                totp == null ? DeviceGroupRequest.AUTO : totp);
    }
}
