package io.understudy.storage.adoption;

import io.understudy.storage.data.CopyDirectory;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;

/**
 * What one node found of a database server before its adoption.
 *
 * @param field the database's place in the group file
 * @param source whether this node has the data that is to be protected
 * @param major the part of the version that must be equal on both nodes
 * @param collation the libraries that sort text; empty if the engine brings its own
 * @param extensions on the source those in use, on the other node those that are installed
 * @param bytes the size of the data directory
 * @param reserve the space that the replication log may take in addition
 * @param free the free space beside the data directory
 * @param problems what prevents the adoption
 * @param warnings what is outside the guarantee, or changes
 */
public record ServerSurvey(
        String field,
        boolean source,
        String version,
        String major,
        String collation,
        List<String> extensions,
        long bytes,
        long reserve,
        long free,
        List<Phrase> problems,
        List<Phrase> warnings) {

    private static final long MIB = 1024 * 1024;

    /** Returns what prevents this node from being the standby of {@code origin}. */
    public List<Phrase> problemsAsStandbyOf(ServerSurvey origin) {
        List<Phrase> found = new ArrayList<>();
        if (!major.equals(origin.major)) {
            found.add(Phrase.of("adopt.other-major", version, origin.version));
        }
        if (!collation.equals(origin.collation)) {
            found.add(Phrase.of("adopt.other-collation", collation, origin.collation));
        }
        List<String> missing =
                origin.extensions.stream().filter(name -> !extensions.contains(name)).toList();
        if (!missing.isEmpty()) {
            found.add(Phrase.of("adopt.no-extension", String.join(", ", missing)));
        }
        if (free < origin.copyBytes()) {
            found.add(Phrase.of("adopt.no-space", mib(origin.copyBytes()), mib(free)));
        }
        return found;
    }

    /** Returns what an operator should know about this node, given the source's survey. */
    public List<Phrase> notices(ServerSurvey origin) {
        List<Phrase> found = new ArrayList<>(warnings);
        if (!version.equals(origin.version)) {
            found.add(Phrase.of("heard.check-other-minor", version, origin.version));
        }
        found.add(
                Phrase.of(
                        "heard.check-space",
                        mib(origin.copyBytes()),
                        mib(origin.reserve),
                        mib(free)));
        return found;
    }

    private long copyBytes() {
        return CopyDirectory.spaceFor(bytes);
    }

    private static long mib(long bytes) {
        return (bytes + MIB - 1) / MIB;
    }
}
