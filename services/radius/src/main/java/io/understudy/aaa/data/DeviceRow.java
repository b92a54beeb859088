package io.understudy.aaa.data;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.understudy.aaa.view.NetworkDevice;

/**
 * A row of {@code nas}.
 *
 * @param id 0 for one that is not there yet
 * @param secret as the database has it
 */
record DeviceRow(
        @JsonProperty("id") long id,
        @JsonProperty("address") String address,
        @JsonProperty("name") String name,
        @JsonProperty("kind") String kind,
        @JsonProperty("secret") String secret,
        @JsonProperty("signed") String signed,
        @JsonProperty("note") String note) {

    NetworkDevice shown() {
        return new NetworkDevice(id, address, name, kind, signed, !secret.isEmpty(), note);
    }
}
