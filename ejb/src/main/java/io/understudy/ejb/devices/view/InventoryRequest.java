package io.understudy.ejb.devices.view;

import io.understudy.devices.view.KeySettings;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A request to add or update a device.
 *
 * @param address an IPv4 address or a host name
 * @param port null for the protocol's default
 * @param kind the name of a supported kind; empty to detect it
 * @param group empty for none
 * @param key null keeps the credentials; a new device then uses its group's
 * @param hostKey the SSH fingerprint to accept; null keeps the current one
 * @param encoding of the text that the device prints; null keeps it, empty is UTF-8
 * @param editVersion the value that was read; null skips the check for edit conflicts
 */
@Schema(name = "InventoryEntry")
public record InventoryRequest(
        String address,
        Integer port,
        String name,
        String kind,
        String group,
        String note,
        KeySettings key,
        String hostKey,
        @Schema(
                        description =
                                "UTF-8 (the default), GB18030, Big5, EUC-KR, Shift_JIS, EUC-JP or windows-1252; left out: unchanged")
                String encoding,
        String editVersion) {}
