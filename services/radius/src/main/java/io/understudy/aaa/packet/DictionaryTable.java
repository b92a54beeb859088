package io.understudy.aaa.packet;

import io.understudy.aaa.packet.Dictionary.Entry;
import io.understudy.aaa.packet.Dictionary.Kind;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Vendors and attributes by name and number. One thread fills it; after that it is only read. */
final class DictionaryTable {

    private final Map<String, Vendor> vendors = new HashMap<>();
    private final Map<String, Entry> byName = new LinkedHashMap<>();
    private final Map<Long, Entry> byNumber = new HashMap<>();

    /** A vendor's enterprise number and header format. */
    record Vendor(int number, HeaderFormat format) {
        static final Vendor NONE = new Vendor(0, HeaderFormat.STANDARD);
    }

    Optional<Vendor> vendor(String name) {
        return Optional.ofNullable(vendors.get(name.toLowerCase(Locale.ROOT)));
    }

    Optional<Entry> named(String name) {
        return Optional.ofNullable(byName.get(name.toLowerCase(Locale.ROOT)));
    }

    Optional<Entry> find(int vendor, int type) {
        return Optional.ofNullable(byNumber.get(key(vendor, type)));
    }

    List<Entry> entries() {
        return List.copyOf(byName.values());
    }

    void addVendor(String name, Vendor vendor) {
        vendors.put(name.toLowerCase(Locale.ROOT), vendor);
    }

    /** Adds an attribute. Names of one number share their values, and the last one is shown. */
    Entry add(String name, Vendor vendor, int type, Kind kind, Encryption encryption) {
        Map<String, Integer> values =
                find(vendor.number(), type).map(Entry::numbers).orElseGet(LinkedHashMap::new);
        Entry entry =
                new Entry(name, vendor.number(), type, kind, values, encryption, vendor.format());
        byName.put(name.toLowerCase(Locale.ROOT), entry);
        byNumber.put(key(vendor.number(), type), entry);
        return entry;
    }

    /** Adds the definitions of another table, whose names become the preferred ones. */
    void overrideWith(DictionaryTable other) {
        vendors.putAll(other.vendors);
        for (Entry entry : other.byName.values()) {
            Vendor vendor = new Vendor(entry.vendor(), entry.format());
            Map<String, Integer> values =
                    add(entry.name(), vendor, entry.type(), entry.kind(), entry.encryption())
                            .numbers();
            Map<String, Integer> former = new LinkedHashMap<>(values);
            values.clear();
            values.putAll(entry.numbers());
            former.forEach(values::putIfAbsent);
        }
    }

    private static long key(int vendor, int type) {
        return ((long) vendor << 32) + type;
    }
}
