package io.understudy.storage.mirror.process;

import java.util.Iterator;
import java.util.List;

/**
 * What a mirror's process reports several times a second.
 *
 * @param attached whether the standby has caught up, and is connected
 * @param responsive on the primary: whether the standby has just answered
 * @param work counts the steps of a standby's catch-up
 * @param foreign whether the primary has another mirror than this standby
 * @param error why the last connection has failed; empty while there is one
 */
public record MirrorStatus(
        boolean attached,
        boolean responsive,
        boolean synchronous,
        boolean usable,
        int percent,
        long work,
        long size,
        long position,
        boolean foreign,
        String error) {

    List<Object> words() {
        return List.of(
                attached,
                responsive,
                synchronous,
                usable,
                percent,
                work,
                size,
                position,
                foreign,
                error);
    }

    public static MirrorStatus parse(List<String> words) {
        Iterator<String> next = words.iterator();
        return new MirrorStatus(
                Boolean.parseBoolean(next.next()),
                Boolean.parseBoolean(next.next()),
                Boolean.parseBoolean(next.next()),
                Boolean.parseBoolean(next.next()),
                Integer.parseInt(next.next()),
                Long.parseLong(next.next()),
                Long.parseLong(next.next()),
                Long.parseLong(next.next()),
                Boolean.parseBoolean(next.next()),
                next.next());
    }
}
