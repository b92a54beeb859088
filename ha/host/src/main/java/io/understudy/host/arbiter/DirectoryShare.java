package io.understudy.host.arbiter;

import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mounted share, in which the node that creates a file first owns it. Every access runs in a
 * child process with a timeout, because a mount can hang. Thread safe.
 */
public final class DirectoryShare implements Share {
    private static final int NO_MARKER = 10;
    private static final int OTHER_CLUSTER = 11;
    private static final int USED_BEFORE = 12;

    /**
     * The working directory pins the mount, so an unmount cannot redirect a later step. A hard link
     * creates name and content at once; shares without links get O_EXCL.
     */
    private static final String ENTER =
            """
    cluster=$2 node=$3 file=$4
    umask 022
    cd -- "$1" || exit 1
    write() { printf '%s\\n' "$2" | dd of="$1" conv=excl,fsync status=none; }
    create() {
        [ ! -e "$1" ] || return 0
        draft=draft-$node-$$
        { write "$draft" "$2" && ln -T "$draft" "$1"; } 2>/dev/null ||
            write "$1" "$2" || [ -e "$1" ]
        created=$?
        rm -f "$draft"
        return $created
    }
    marked() {
        [ -e understudy-cluster ] || exit 10
        named=$(head -c 256 understudy-cluster) || exit 1
        [ "${named%[[:space:]]}" = "$cluster" ] || exit 11
    }
    """;

    private static final String PREPARE =
            """
    create understudy-cluster "$cluster" && marked
    """;

    private static final String REQUIRE_UNUSED =
            """
    for old in term-*; do [ ! -e "$old" ] || exit 12; done
    """;

    /** The full stop shows whether the name was written completely, with its line end. */
    private static final String CLAIM =
            """
    marked && create "$file" "$node" && printf '\\nowner=' && head -c 256 "$file" && echo .
    """;

    private static final Pattern OWNER = Pattern.compile("\nowner=(\\S+)\n\\.\n$");

    private final BoundedCommands commands = new BoundedCommands();
    private final Path directory;
    private final String cluster;
    private final String node;
    private final long generation;
    private final Duration limit;

    public DirectoryShare(Path directory, String cluster, String node) {
        this(directory, cluster, node, 0, ACCESS_LIMIT);
    }

    DirectoryShare(Path directory, String cluster, String node, long generation, Duration limit) {
        this.generation = generation;
        this.directory = directory;
        this.cluster = cluster;
        this.node = node;
        this.limit = limit;
    }

    @Override
    public void prepare() throws PhrasedIOException {
        run(PREPARE, "");
    }

    @Override
    public void prepareNew() throws PhrasedIOException {
        run(REQUIRE_UNUSED + PREPARE, "");
    }

    @Override
    public void check() throws PhrasedIOException {
        String id = UUID.randomUUID().toString();
        race(id);
        endRace(id);
    }

    @Override
    public String claimTerm(String term) throws PhrasedIOException {
        return claim(Share.fileName("term-", term, generation));
    }

    @Override
    public boolean holdTerm(String term) throws PhrasedIOException {
        return claimTerm(term).equals(node);
    }

    @Override
    public String race(String id) throws PhrasedIOException {
        return claim(Share.fileName("race-", id, generation));
    }

    /** The owner that the other node has read proves it. */
    @Override
    public boolean showsBoth(String id) {
        return true;
    }

    @Override
    public void endRace(String id) throws PhrasedIOException {
        run("marked && rm -f \"$file\"", Share.fileName("race-", id, generation));
    }

    private String claim(String file) throws PhrasedIOException {
        Matcher owner = OWNER.matcher(run(CLAIM, file));
        if (!owner.find()) {
            throw new PhrasedIOException("heard.arbiter.share-no-owner", directory.resolve(file));
        }
        return owner.group(1);
    }

    private String run(String script, String file) throws PhrasedIOException {
        CommandResult result;
        try {
            result =
                    commands.run(
                            List.of(
                                    "/bin/sh",
                                    "-s",
                                    "--",
                                    directory.toString(),
                                    cluster,
                                    node,
                                    file),
                            ENTER + script,
                            limit);
        } catch (IOException e) {
            throw new PhrasedIOException("heard.arbiter.share-failed", directory, e);
        }
        if (result.succeeded()) {
            return result.output();
        }
        if (result.timedOut()) {
            throw new PhrasedIOException("heard.arbiter.share-hangs", directory);
        }
        throw new PhrasedIOException(
                switch (result.status()) {
                    case NO_MARKER -> Phrase.of("heard.arbiter.share-unmarked", directory);
                    case OTHER_CLUSTER ->
                            Phrase.of("heard.arbiter.share-foreign", directory, cluster);
                    case USED_BEFORE -> Phrase.of("heard.arbiter.share-used", directory);
                    default ->
                            Phrase.of("heard.arbiter.share-failed", directory, result.lastLine());
                });
    }
}
