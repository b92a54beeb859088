package io.understudy.storage.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** A POSIX access control list whose users and groups are named; see acl(5). */
record Acl(List<Entry> entries) {

    static final String ACCESS = "system.posix_acl_access";
    static final String DEFAULT = "system.posix_acl_default";

    /** The tags of the kernel's format, from linux/posix_acl.h. */
    static final int USER = 0x02;

    private static final int OWNING_GROUP = 0x04;
    private static final int GROUP = 0x08;
    private static final int MASK = 0x10;
    private static final int OTHER = 0x20;

    private static final int VERSION = 2;
    private static final int NO_ID = -1;
    private static final int ENTRY_BYTES = 8;
    private static final int ALL = 7;
    private static final int GROUP_AND_OTHER_BITS = 0x3f;

    /**
     * @param name empty unless the tag is that of a named user or group
     */
    record Entry(int tag, int permissions, String name) {

        boolean isNamed() {
            return !name.isEmpty();
        }
    }

    /**
     * Reads the value of the kernel's attribute.
     *
     * @param names gives the name for a tag and an ID
     */
    static Acl fromKernel(String value, BiFunction<Integer, Integer, String> names) {
        ByteBuffer in = ByteBuffer.wrap(value.getBytes(ISO_8859_1)).order(ByteOrder.LITTLE_ENDIAN);
        List<Entry> entries = new ArrayList<>();
        for (int at = Integer.BYTES; at + ENTRY_BYTES <= in.limit(); at += ENTRY_BYTES) {
            int tag = in.getShort(at);
            String name = tag == USER || tag == GROUP ? names.apply(tag, in.getInt(at + 4)) : "";
            entries.add(new Entry(tag, in.getShort(at + 2), name));
        }
        // The kernel's order, by ID, differs between the nodes.
        entries.sort(Comparator.comparingInt(Entry::tag).thenComparing(Entry::name));
        return new Acl(entries);
    }

    /** Two names with one ID get what both may do. */
    String toKernel(ToIntFunction<Entry> ids) {
        Map<Long, Integer> sorted = new TreeMap<>();
        for (Entry entry : entries) {
            int id = entry.isNamed() ? ids.applyAsInt(entry) : NO_ID;
            long key = ((long) entry.tag() << Integer.SIZE) | Integer.toUnsignedLong(id);
            sorted.merge(key, entry.permissions(), (first, second) -> first & second);
        }
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + ENTRY_BYTES * sorted.size());
        out.order(ByteOrder.LITTLE_ENDIAN).putInt(VERSION);
        sorted.forEach(
                (key, permissions) ->
                        out.putShort((short) (key >> Integer.SIZE))
                                .putShort(permissions.shortValue())
                                .putInt(key.intValue()));
        return new String(out.array(), ISO_8859_1);
    }

    /** The inverse of {@link #toText}. */
    static Acl fromText(String text) {
        return new Acl(
                text.lines()
                        .map(line -> line.split(":", 3))
                        .map(f -> new Entry(Integer.parseInt(f[0]), Integer.parseInt(f[1]), f[2]))
                        .toList());
    }

    /** Returns the form that is the same on both nodes. */
    String toText() {
        return entries.stream()
                .map(entry -> entry.tag() + ":" + entry.permissions() + ":" + entry.name())
                .collect(Collectors.joining("\n"));
    }

    /**
     * Drops named entries without giving anybody more access. A dropped user then counts as a
     * member of any group or as "other", and a dropped group's members as "other", so these are
     * reduced.
     */
    Acl without(Predicate<Entry> dropped) {
        int mask = permissions(MASK, ALL);
        int groups = ALL;
        int other = ALL;
        List<Entry> kept = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.isNamed() && dropped.test(entry)) {
                other &= entry.permissions() & mask;
                groups &= entry.tag() == USER ? entry.permissions() : ALL;
            } else {
                kept.add(entry);
            }
        }
        Map<Integer, Integer> limits = Map.of(OWNING_GROUP, groups, GROUP, groups, OTHER, other);
        kept.replaceAll(
                e ->
                        new Entry(
                                e.tag(),
                                e.permissions() & limits.getOrDefault(e.tag(), ALL),
                                e.name()));
        return new Acl(kept);
    }

    /** Returns the mode of a file that has this ACL; its group bits are the mask. */
    int modeWithAcl(int mode) {
        return withBits(mode, permissions(MASK, permissions(OWNING_GROUP, 0)));
    }

    /** Returns a mode that by itself gives nobody more access than this ACL does. */
    int modeWithoutAcl(int mode) {
        Acl plain = without(entry -> true);
        return plain.withBits(mode, plain.permissions(OWNING_GROUP, 0) & permissions(MASK, ALL));
    }

    /** Returns a mode without any access for group and others. */
    static int ownerOnly(int mode) {
        return mode & ~GROUP_AND_OTHER_BITS;
    }

    private int withBits(int mode, int group) {
        return ownerOnly(mode) | (group << 3) | permissions(OTHER, 0);
    }

    private int permissions(int tag, int absent) {
        return entries.stream()
                .filter(entry -> entry.tag() == tag)
                .mapToInt(Entry::permissions)
                .findFirst()
                .orElse(absent);
    }
}
