package io.understudy.web.node;

import io.understudy.access.account.model.SessionTicket;
import io.understudy.alerts.api.Alerts;
import io.understudy.core.view.InfoView;
import io.understudy.core.view.InfoView.Field;
import io.understudy.core.view.InfoView.Section;
import io.understudy.web.security.Caller;
import io.understudy.web.security.RecentSessions;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds to {@code server-info} what only the running application knows. The lists need their own
 * permissions; without them a caller sees only counts.
 */
final class ServerInfoDetails {

    private ServerInfoDetails() {}

    static InfoView add(
            InfoView info,
            List<RecentSessions.Session> sessions,
            Optional<Alerts> alerts,
            Caller caller) {
        List<String> traps = alerts.map(ServerInfoDetails::trapDestinations).orElse(List.of());
        boolean listsTraps = caller.isGranted("notices.read") && !traps.isEmpty();
        Map<String, String> values =
                Map.of(
                        "session-timeout-minutes", Long.toString(SessionTicket.IDLE.toMinutes()),
                        "sessions", Integer.toString(sessions.size()),
                        "trap-destinations",
                                listsTraps
                                        ? String.join(", ", traps)
                                        : Integer.toString(traps.size()));
        List<Section> sections = new ArrayList<>();
        for (Section section : info.sections()) {
            List<Field> fields =
                    section.fields().stream()
                            .map(
                                    field ->
                                            new Field(
                                                    field.key(),
                                                    values.getOrDefault(
                                                            field.key(), field.value())))
                            .toList();
            sections.add(new Section(section.name(), section.number(), fields));
        }
        // At the end, so that the earlier sections keep their positions.
        for (int i = 0; i < sessions.size() && caller.isGranted("people.read"); i++) {
            sections.add(
                    section(sessions.get(i), i + 1, OffsetDateTime.parse(info.time()).getOffset()));
        }
        return new InfoView(info.kind(), info.node(), info.time(), info.dormant(), sections);
    }

    private static List<String> trapDestinations(Alerts alerts) {
        List<String> addresses = new ArrayList<>();
        if (alerts.view().settings().get("destinations") instanceof List<?> destinations) {
            for (Object one : destinations) {
                if (one instanceof Map<?, ?> destination
                        && "snmp".equals(destination.get("kind"))) {
                    addresses.add(String.valueOf(destination.get("address")));
                }
            }
        }
        return addresses;
    }

    private static Section section(RecentSessions.Session session, int number, ZoneOffset offset) {
        return new Section(
                "server-session",
                number,
                List.of(
                        new Field("session-id", session.id()),
                        new Field("session-user", session.user()),
                        new Field("session-address", session.address()),
                        new Field("session-start", time(session.started(), offset)),
                        new Field("session-last-access", time(session.lastAccess(), offset))));
    }

    private static String time(Instant instant, ZoneOffset offset) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                instant.truncatedTo(ChronoUnit.SECONDS).atOffset(offset));
    }
}
