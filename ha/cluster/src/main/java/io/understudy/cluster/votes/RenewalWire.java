package io.understudy.cluster.votes;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.lease.ListNumber;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The guard's renewals and their answers in binary, so that the guard needs no JSON library. */
final class RenewalWire {

    private RenewalWire() {}

    static void write(DataOutputStream out, LeaseRenewal renewal) throws IOException {
        write(out, renewal.number());
        out.writeShort(renewal.entries().size());
        for (Map.Entry<InstanceName, LeaseRenewal.Entry> entry : renewal.entries().entrySet()) {
            out.writeUTF(entry.getKey().value());
            write(out, entry.getValue().first());
            out.writeLong(entry.getValue().length().toNanos());
        }
    }

    static LeaseRenewal readRenewal(DataInputStream in) throws IOException {
        ListNumber number = readNumber(in);
        Map<InstanceName, LeaseRenewal.Entry> entries = new HashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            entries.put(
                    InstanceName.of(in.readUTF()),
                    new LeaseRenewal.Entry(readNumber(in), Duration.ofNanos(in.readLong())));
        }
        return new LeaseRenewal(number, entries);
    }

    static void write(DataOutputStream out, LeaseRenewal.Answer answer) throws IOException {
        write(out, answer.number());
        out.writeShort(answer.extended().size());
        for (InstanceName instance : answer.extended()) {
            out.writeUTF(instance.value());
        }
    }

    static LeaseRenewal.Answer readAnswer(DataInputStream in) throws IOException {
        ListNumber number = readNumber(in);
        Set<InstanceName> extended = new HashSet<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            extended.add(InstanceName.of(in.readUTF()));
        }
        return new LeaseRenewal.Answer(number, extended);
    }

    private static void write(DataOutputStream out, ListNumber number) throws IOException {
        out.writeLong(number.life());
        out.writeLong(number.number());
    }

    private static ListNumber readNumber(DataInputStream in) throws IOException {
        return new ListNumber(in.readLong(), in.readLong());
    }
}
