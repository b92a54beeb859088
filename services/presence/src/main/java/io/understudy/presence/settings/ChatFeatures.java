package io.understudy.presence.settings;

import io.understudy.part.settings.PartFile;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The settings of the message archive, WebSocket, file upload and push notifications.
 *
 * @param webPort for WebSocket and file upload; empty if both are off
 * @param uploadUrl under which clients reach the web port's {@code /upload}
 * @param archiveRetention empty to keep messages forever
 * @param pushServices the domains of the push gateways that may be contacted
 * @param serverPort at which those gateways verify this domain; used only if there are any
 */
public record ChatFeatures(
        OptionalInt webPort,
        String uploadUrl,
        long maxUploadBytes,
        long totalUploadBytes,
        Duration uploadRetention,
        Optional<Duration> archiveRetention,
        List<String> pushServices,
        int serverPort) {

    private static final long MEGABYTE = 1 << 20;

    /** Reads the settings; throws IllegalArgumentException with the key of a wrong one. */
    static ChatFeatures read(PartFile file, String domain) {
        OptionalInt webPort =
                file.optionalNumber(PresenceKeys.WEB_PORT)
                        .map(OptionalInt::of)
                        .orElse(OptionalInt.empty());
        String url =
                file.text(PresenceKeys.UPLOAD_URL)
                        .orElse("https://" + domain + ":" + webPort.orElse(0) + "/upload");
        if (!url.matches("https://[\\w.:\\[\\]-]+(/[\\w.~-]+)*/?")) {
            throw new IllegalArgumentException(
                    PresenceKeys.UPLOAD_URL
                            + " takes a URL like https://chat.example.org:5443/upload, not '"
                            + url
                            + "'");
        }
        return new ChatFeatures(
                webPort,
                url.replaceAll("/$", ""),
                file.number(PresenceKeys.UPLOAD_MAX) * MEGABYTE,
                file.number(PresenceKeys.UPLOAD_TOTAL) * MEGABYTE,
                Duration.ofDays(file.number(PresenceKeys.UPLOAD_DAYS)),
                file.optionalNumber(PresenceKeys.ARCHIVE_DAYS).map(Duration::ofDays),
                pushServices(file),
                file.number(PresenceKeys.S2S_PORT));
    }

    private static List<String> pushServices(PartFile file) {
        String text = file.value(PresenceKeys.PUSH_SERVICES).toLowerCase(Locale.ROOT);
        List<String> domains =
                Stream.of(text.split("[,，、\\s]+")).filter(one -> !one.isEmpty()).toList();
        for (String domain : domains) {
            if (!domain.matches(PresenceSettings.DOMAIN_NAME)) {
                throw new IllegalArgumentException(
                        PresenceKeys.PUSH_SERVICES
                                + " takes domains like push.example.org, not '"
                                + domain
                                + "'");
            }
        }
        return domains;
    }
}
