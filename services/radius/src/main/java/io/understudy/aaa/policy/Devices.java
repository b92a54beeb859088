package io.understudy.aaa.policy;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.policy.PolicyTables.DeviceRow;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the device of an address; the narrowest range counts. */
final class Devices {

    /** By length of the prefix, the longest first; then by the bytes that it leaves. */
    private final TreeMap<Integer, Map<ByteBuffer, Device>> ranges =
            new TreeMap<>(Collections.reverseOrder());

    private final Map<HostName, Device> named = new LinkedHashMap<>();

    Devices(List<DeviceRow> rows, List<String> problems) {
        for (DeviceRow row : rows) {
            String rule = "nas " + row.id();
            String address = row.nasname() == null ? "" : row.nasname().strip();
            Optional<AddressRange> range = AddressRange.read(address);
            Optional<HostName> host = HostName.of(address);
            if (range.isEmpty() && host.isEmpty()) {
                problems.add(rule + " is left out: '" + row.nasname() + "' is no address");
            } else if (row.secret() == null || row.secret().isEmpty()) {
                problems.add(rule + " is left out: " + row.nasname() + " has no secret");
            } else if (row.changePort() != null
                    && (row.changePort() < 1 || row.changePort() > 65_535)) {
                problems.add(rule + " is left out: its changeport is no port");
            } else if (range.isPresent()) {
                add(range.get(), row);
            } else {
                named.put(host.get(), device(row));
            }
        }
        named.keySet().forEach(HostName::awaitFirstLookup);
    }

    private void add(AddressRange range, DeviceRow row) {
        ranges.computeIfAbsent(range.prefix(), prefix -> new HashMap<>())
                .put(ByteBuffer.wrap(range.first()), device(row));
    }

    private static Device device(DeviceRow row) {
        String name = row.shortname() == null ? row.nasname() : row.shortname();
        return new Device(
                name,
                row.secret().getBytes(StandardCharsets.UTF_8),
                demand(row.messageAuthenticator()),
                row.changePort() == null ? Device.USUAL_CHANGE_PORT : row.changePort(),
                row.nasname());
    }

    private static Device.Demand demand(String word) {
        return switch (word == null ? "" : word.toLowerCase(Locale.ROOT)) {
            case "yes", "true" -> Device.Demand.YES;
            case "no", "false" -> Device.Demand.NO;
            default -> Device.Demand.AUTO;
        };
    }

    Optional<Device> find(InetAddress address) {
        byte[] bytes = address.getAddress();
        for (Map.Entry<Integer, Map<ByteBuffer, Device>> one : ranges.entrySet()) {
            if (one.getKey() <= bytes.length * 8) {
                byte[] cut = AddressRange.cut(bytes, one.getKey());
                Device device = one.getValue().get(ByteBuffer.wrap(cut));
                if (device != null) {
                    return one.getKey() == bytes.length * 8
                            ? Optional.of(device)
                            : byName(address).or(() -> Optional.of(device));
                }
            }
        }
        return byName(address);
    }

    private Optional<Device> byName(InetAddress address) {
        long nanos = System.nanoTime();
        for (Map.Entry<HostName, Device> one : named.entrySet()) {
            if (one.getKey().has(address, nanos)) {
                return Optional.of(one.getValue());
            }
        }
        return Optional.empty();
    }
}
