package io.understudy.backup.archive;

import io.understudy.cluster.join.HostFile;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.join.OpenSeat;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code DATA/restore.json}: which archive a data directory comes from, and what remains to do.
 *
 * @param archive the archive's ID
 * @param members what the other members receive when they join; empty once all have
 * @param databases what this member must still take from the archive
 */
public record RestoreRecord(
        String archive, Phase phase, List<Member> members, List<Store> databases) {

    static final String FILE = "restore.json";

    /** How far the restore has come. */
    public enum Phase {
        /** The data directory is incomplete. Repeating the restore starts again. */
        WRITING,
        /** This member has joined, and holds an instance that the restored node does not. */
        AWAITING_DATABASES,
        /** The data directory is complete. */
        WRITTEN
    }

    /** A member that is to join, and the databases that it must restore itself. */
    public record Member(OpenSeat seat, List<HostFile> files, List<Store> databases) {}

    /** Reads the record; empty if the directory was not restored. */
    public static Optional<RestoreRecord> read(Path data) throws IOException {
        Path file = data.resolve(FILE);
        return Files.exists(file)
                ? Optional.ofNullable(PeerJson.read(Files.readAllBytes(file), RestoreRecord.class))
                : Optional.empty();
    }

    void write(Path data) throws IOException {
        DurableFile.replace(data.resolve(FILE), PeerJson.write(this));
    }

    /** Returns a member's seat with the node file that the archive has for it. */
    public OpenSeat restored(OpenSeat seat) {
        return members.stream()
                .map(Member::seat)
                .filter(own -> own.name().equals(seat.name()))
                .findFirst()
                .orElse(seat);
    }

    /** Returns the files to hand to a member when it joins. */
    public List<HostFile> filesFor(String name) {
        List<HostFile> files = new ArrayList<>();
        for (Member member : members) {
            if (member.seat().name().equals(name)) {
                files.addAll(member.files());
                Phase next =
                        member.databases().isEmpty() ? Phase.WRITTEN : Phase.AWAITING_DATABASES;
                RestoreRecord own = new RestoreRecord(archive, next, List.of(), member.databases());
                files.add(HostFile.of(FILE, "rw-------", PeerJson.write(own)));
            }
        }
        return files;
    }

    /** Forgets a member that has joined, so that a later replacement gets no outdated files. */
    public static void joined(Path data, String name) throws IOException {
        Optional<RestoreRecord> found = read(data);
        if (found.isPresent()) {
            RestoreRecord old = found.get();
            List<Member> left =
                    old.members.stream().filter(one -> !one.seat().name().equals(name)).toList();
            new RestoreRecord(old.archive, old.phase, left, old.databases).write(data);
        }
    }
}
