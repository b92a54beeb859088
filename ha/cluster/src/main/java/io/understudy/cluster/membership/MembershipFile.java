package io.understudy.cluster.membership;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.cluster.casting.CastingFile;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.membership.MembershipRecord;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** {@code DATA/membership.json}, which exists once a witness was added or removed. */
public record MembershipFile(Path data) {
    private Path file() {
        return data.resolve("membership.json");
    }

    /** Returns the record; empty if the membership has never changed. */
    public Optional<MembershipRecord> read() throws IOException {
        if (!Files.exists(file())) {
            return Optional.empty();
        }
        Phrase damaged = Phrase.of("witness.record-damaged", file());
        try {
            MembershipRecord record =
                    PeerJson.read(Files.readAllBytes(file()), MembershipRecord.class);
            if (record == null) {
                throw new PhrasedIOException(damaged);
            }
            return Optional.of(record);
        } catch (JsonProcessingException e) {
            throw new PhrasedIOException(damaged, e);
        }
    }

    void write(MembershipRecord record) throws IOException {
        DurableFile.replace(file(), PeerJson.write(record));
    }

    /**
     * Returns the configuration in force. A witness that was only written into a pair's node file
     * is refused: with it the stale node could outvote the one that has the casting vote.
     */
    public Checked<NodeConfiguration> applyTo(NodeConfiguration nodeFile) throws IOException {
        Optional<MembershipRecord> record = read();
        if (record.isPresent()) {
            return record.get().applyTo(nodeFile);
        }
        return nodeFile.arbiter().isEmpty() && CastingFile.exists(data)
                ? MembershipRecord.editedByHand(nodeFile)
                : Checked.of(nodeFile);
    }

    /** Returns the configuration in force if a readable record overrides the node file. */
    public Optional<NodeConfiguration> override(NodeConfiguration nodeFile) {
        try {
            return read().map(record -> record.applyTo(nodeFile))
                    .filter(Checked::isGood)
                    .map(Checked::orThrow);
        } catch (IOException reportedAtStart) {
            return Optional.empty();
        }
    }

    /** Returns whether the launcher may give the casting vote for its stopped server. */
    public boolean usesCastingVote() {
        try {
            return read().map(record -> record.phase().usesCastingVote()).orElse(true);
        } catch (IOException unknown) {
            return false;
        }
    }
}
