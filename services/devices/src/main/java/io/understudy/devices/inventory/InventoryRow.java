package io.understudy.devices.inventory;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A device as the database has it, without what was found out about it.
 *
 * @param id 0 for one that is not there yet
 * @param key sealed; null for that of its group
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
        @JsonProperty("hostKey") String hostKey) {}
