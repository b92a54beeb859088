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

    public static final String WEB_PORT = "presence.web-port";
    public static final String SERVER_PORT = "presence.s2s-port";

    private static final String UPLOAD_URL = "presence.upload-url";
    private static final String UPLOAD_MAX = "presence.upload-max-mb";
    private static final String UPLOAD_TOTAL = "presence.upload-total-mb";
    private static final String UPLOAD_RETENTION = "presence.upload-retention-days";
    private static final String ARCHIVE_RETENTION = "presence.archive-retention-days";
    private static final String PUSH_SERVICES = "presence.push-services";

    static final List<String> KEYS =
            List.of(
                    WEB_PORT,
                    SERVER_PORT,
                    UPLOAD_URL,
                    UPLOAD_MAX,
                    UPLOAD_TOTAL,
                    UPLOAD_RETENTION,
                    ARCHIVE_RETENTION,
                    PUSH_SERVICES);

    private static final long MEGABYTE = 1 << 20;
    private static final int MAX_PORT = 65_535;
    private static final int MAX_DAYS = 36_500;

    /** Reads the settings; throws IllegalArgumentException with the key of a wrong one. */
    static ChatFeatures read(PartFile file, String domain) {
        OptionalInt webPort = numberOrOff(file, WEB_PORT, 5443, MAX_PORT);
        String url =
                file.text(UPLOAD_URL)
                        .orElse("https://" + domain + ":" + webPort.orElse(0) + "/upload");
        if (!url.matches("https://[\\w.:\\[\\]-]+(/[\\w.~-]+)*/?")) {
            throw new IllegalArgumentException(
                    UPLOAD_URL
                            + " takes a URL like https://chat.example.org:5443/upload, not '"
                            + url
                            + "'");
        }
        return new ChatFeatures(
                webPort,
                url.replaceAll("/$", ""),
                file.number(UPLOAD_MAX, 50, 1024) * MEGABYTE,
                file.number(UPLOAD_TOTAL, 5000, 10_000_000) * MEGABYTE,
                Duration.ofDays(file.number(UPLOAD_RETENTION, 30, MAX_DAYS)),
                numberOrOff(file, ARCHIVE_RETENTION, 365, MAX_DAYS).stream()
                        .mapToObj(Duration::ofDays)
                        .findFirst(),
                pushServices(file),
                file.number(SERVER_PORT, 5269, MAX_PORT));
    }

    private static OptionalInt numberOrOff(PartFile file, String key, int usual, int max) {
        if (file.text(key).filter("off"::equalsIgnoreCase).isPresent()) {
            return OptionalInt.empty();
        }
        try {
            return OptionalInt.of(file.number(key, usual, max));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + ", or off", e);
        }
    }

    private static List<String> pushServices(PartFile file) {
        String text = file.text(PUSH_SERVICES).orElse("").toLowerCase(Locale.ROOT);
        List<String> domains =
                Stream.of(text.split("[,，、\\s]+")).filter(one -> !one.isEmpty()).toList();
        for (String domain : domains) {
            if (!domain.matches(PresenceSettings.DOMAIN_NAME)) {
                throw new IllegalArgumentException(
                        PUSH_SERVICES
                                + " takes domains like push.example.org, not '"
                                + domain
                                + "'");
            }
        }
        return domains;
    }
}
