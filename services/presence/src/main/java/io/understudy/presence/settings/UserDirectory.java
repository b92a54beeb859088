package io.understudy.presence.settings;

import io.understudy.part.settings.PartFile;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The site's directory, which is asked for the passwords of users who have none in the database.
 *
 * @param attribute in which an entry has the user's name
 * @param reader the entry as which users are searched; empty for none
 * @param authorityFile by which the directory's certificate is checked; empty for the host's own
 */
public record UserDirectory(
        URI url,
        String base,
        String attribute,
        String reader,
        Optional<Path> passwordFile,
        Optional<Path> authorityFile,
        Optional<Duration> syncInterval) {

    static Optional<UserDirectory> of(PartFile file) {
        return file.text(PresenceKeys.LDAP_URL).map(url -> read(file, url));
    }

    private static UserDirectory read(PartFile file, String url) {
        // Passwords go to it as they are.
        if (!url.matches("(ldaps://[\\w.-]+|ldap://127\\.[\\d.]+)(:\\d{1,5})?/?")) {
            throw new IllegalArgumentException(
                    PresenceKeys.LDAP_URL
                            + " takes ldaps://HOST or ldaps://HOST:PORT, not '"
                            + url
                            + "'");
        }
        return new UserDirectory(
                URI.create(url),
                file.text(PresenceKeys.LDAP_BASE)
                        .orElseThrow(
                                () ->
                                        new IllegalArgumentException(
                                                PresenceKeys.LDAP_URL
                                                        + " needs "
                                                        + PresenceKeys.LDAP_BASE)),
                file.value(PresenceKeys.LDAP_ATTRIBUTE),
                file.value(PresenceKeys.LDAP_READER),
                file.path(PresenceKeys.LDAP_PASSWORD),
                file.path(PresenceKeys.LDAP_CA),
                file.optionalNumber(PresenceKeys.LDAP_SYNC).map(Duration::ofMinutes));
    }
}
