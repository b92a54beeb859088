package io.understudy.backup.repository;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file name of an archive.
 *
 * @param prefix names the cluster and its generation, and ends with a hyphen
 * @param number counts the cluster's backups; 0 in the names of 1.1.0 and earlier
 */
public record ArchiveName(
        String prefix, Instant created, String node, long number, boolean scheduled) {
    /** Oldest first. A clock may have been wrong, so it decides only among equal numbers. */
    public static final Comparator<ArchiveName> ORDER =
            Comparator.comparingLong(ArchiveName::number)
                    .thenComparing(ArchiveName::created)
                    .thenComparing(ArchiveName::toString);

    public static final String TIME = "([0-9]{8}T[0-9]{6}\\.[0-9]{3}Z)";
    public static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private static final Pattern NAME =
            Pattern.compile(
                    "([^/]+-)"
                            + TIME
                            + "-([\\w-]+?)(?:_([1-9][0-9]{0,17}))?-(manual|scheduled)\\.backup");

    public ArchiveName {
        created = created.truncatedTo(ChronoUnit.MILLIS);
    }

    public static Optional<ArchiveName> parse(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? time(parts.group(2))
                        .map(
                                time ->
                                        new ArchiveName(
                                                parts.group(1),
                                                time,
                                                parts.group(3),
                                                parts.group(4) == null
                                                        ? 0
                                                        : Long.parseLong(parts.group(4)),
                                                parts.group(5).equals("scheduled")))
                : Optional.empty();
    }

    public static Optional<Instant> time(String stamp) {
        try {
            return Optional.of(STAMP.parse(stamp, Instant::from));
        } catch (DateTimeParseException notOurs) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return prefix
                + STAMP.format(created)
                + "-"
                + node
                + (number == 0 ? "" : "_" + number)
                + (scheduled ? "-scheduled" : "-manual")
                + ".backup";
    }
}
