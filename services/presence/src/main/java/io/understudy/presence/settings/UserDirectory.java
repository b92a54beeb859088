package io.understudy.presence.settings;

import io.understudy.part.settings.PartFile;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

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
        Optional<Path> authorityFile) {

    private static final String URL = "directory.url";
    private static final String BASE = "directory.base";
    private static final String ATTRIBUTE = "directory.attribute";
    private static final String READER = "directory.reader";
    private static final String PASSWORD = "directory.password-file";
    private static final String AUTHORITY = "directory.authority-file";

    static final Set<String> KEYS = Set.of(URL, BASE, ATTRIBUTE, READER, PASSWORD, AUTHORITY);

    static Optional<UserDirectory> of(PartFile file) {
        return file.text(URL).map(url -> read(file, url));
    }

    private static UserDirectory read(PartFile file, String url) {
        // Passwords go to it as they are.
        if (!url.matches("(ldaps://[\\w.-]+|ldap://127\\.[\\d.]+)(:\\d{1,5})?/?")) {
            throw new IllegalArgumentException(
                    URL + " takes ldaps://HOST or ldaps://HOST:PORT, not '" + url + "'");
        }
        return new UserDirectory(
                URI.create(url),
                file.text(BASE)
                        .orElseThrow(() -> new IllegalArgumentException(URL + " needs " + BASE)),
                file.text(ATTRIBUTE).orElse("uid"),
                file.text(READER).orElse(""),
                file.path(PASSWORD),
                file.path(AUTHORITY));
    }
}
