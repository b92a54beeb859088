package io.understudy.os.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The copies of builds from which a packaged member runs, and the files that choose among them.
 * {@code bin/understudy} and {@code libexec/copy-release} read the same files; see decision 0059.
 *
 * @param installation the package's directory
 * @param release the copy from which this process runs
 */
public record ReleaseCache(Path installation, Path release) {

    private static final String PINNED = "pinned";
    private static final String PREVIOUS = "previous";
    private static final String TRIAL = "trial";
    private static final String FAILED = "failed";
    private static final Pattern NAME = Pattern.compile("[0-9A-Za-z][0-9A-Za-z.+~-]*");

    /** Returns the cache if systemd has started this member from a package. */
    public static Optional<ReleaseCache> ofThisProcess(Map<String, String> environment) {
        String installation = environment.get("UNDERSTUDY_INSTALLATION");
        String release = environment.get("UNDERSTUDY_RELEASE");
        return installation == null || release == null || !environment.containsKey("INVOCATION_ID")
                ? Optional.empty()
                : Optional.of(new ReleaseCache(Path.of(installation), Path.of(release)));
    }

    public Path directory() {
        return release.getParent();
    }

    public String running() {
        return release.getFileName().toString();
    }

    public String installed() throws IOException {
        return Files.readString(installation.resolve("BUILD")).strip();
    }

    public boolean has(String build) {
        return NAME.matcher(build).matches()
                && Files.isDirectory(directory().resolve(build).resolve("lib"));
    }

    /** Returns whether this user can switch from the running build to the installed one. */
    public boolean isUsable() throws IOException {
        return Files.isWritable(directory()) && has(running()) && has(installed());
    }

    /** Returns whether a restart would leave out the installed build. */
    public boolean isPinned() throws IOException {
        return read(PINNED).isPresent();
    }

    /** Returns whether this build has yet to show that it starts. */
    public boolean isOnTrial() {
        return Files.exists(directory().resolve(TRIAL));
    }

    public void endTrial() throws IOException {
        Files.deleteIfExists(directory().resolve(TRIAL));
    }

    /** Returns the last upgrade whose build did not start. */
    public Optional<String> failedUpgrade() throws IOException {
        return read(FAILED);
    }

    /**
     * Chooses the build of the next start.
     *
     * @param upgrade if present, the running build is kept, and returns if the other does not start
     */
    public void select(String build, Optional<String> upgrade) throws IOException {
        endTrial();
        if (upgrade.isPresent()) {
            if (!NAME.matcher(upgrade.get()).matches()) {
                throw new IOException("'" + upgrade.get() + "' is not the ID of an upgrade");
            }
            write(PREVIOUS, running());
            write(TRIAL, upgrade.get() + " 0");
        }
        if (build.equals(installed())) {
            Files.deleteIfExists(directory().resolve(PINNED));
            DurableFile.syncDirectory(directory());
        } else {
            write(PINNED, build);
        }
    }

    private Optional<String> read(String name) throws IOException {
        try {
            return Optional.of(Files.readString(directory().resolve(name)).strip());
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    private void write(String name, String line) throws IOException {
        DurableFile.replace(
                directory().resolve(name),
                (line + "\n").getBytes(StandardCharsets.US_ASCII),
                DurableFile.READABLE);
    }
}
