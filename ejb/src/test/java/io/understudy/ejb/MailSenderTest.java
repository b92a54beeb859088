package io.understudy.ejb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.AlertSettingsFile;
import io.understudy.alerts.delivery.DeadlineSocketFactory;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.licences.view.LicenceFile;
import io.understudy.part.control.ServiceException;
import io.understudy.testsupport.Timing;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MailSenderTest {

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final MailSender post =
            new MailSender("alpha", new DeadlineSocketFactory(timer, Duration.ofSeconds(2)));

    @AfterEach
    void end() {
        timer.shutdownNow();
    }

    private static AlertDestination duty(int port, String... more) {
        Map<String, Object> one = new HashMap<>();
        one.put("name", "duty");
        one.put("kind", "mail");
        one.put("address", "127.0.0.1:" + port);
        one.put("security", "none");
        one.put("sender", "understudy@example.org");
        one.put("to", List.of("ann@example.org", "bob@example.org"));
        for (int i = 0; i < more.length; i += 2) {
            one.put(more[i], more[i + 1]);
        }
        return AlertSettingsFile.read(Map.of("destinations", List.of(one)))
                .orThrow()
                .destinations()
                .get(0);
    }

    private static NotificationText text(String by) {
        return NotificationText.of(
                NotificationText.trial("duty", by, "2026-01-02T03:12:00Z"),
                new NotificationText.Context(
                        "campus", "alpha", Locale.SIMPLIFIED_CHINESE, ZoneOffset.UTC));
    }

    @Test
    void everyReceiverGetsOneMessageForAllThatIsDueInTheSitesLanguage() throws Exception {
        List<NotificationText> taken = new ArrayList<>();
        try (MailServer server = new MailServer(false)) {
            post.send(
                    duty(server.port(), "user", "understudy", "password", "secret"),
                    List.of(text("ann"), text("bob")),
                    taken::add);
            assertEquals(2, taken.size());
            assertEquals(1, server.messages().size());
            assertTrue(server.commands().contains("RCPT TO:<bob@example.org>"));
            assertTrue(
                    server.commands().stream().anyMatch(c -> c.startsWith("AUTH ")),
                    server.commands()::toString);
            MimeMessage message =
                    new MimeMessage(
                            Session.getInstance(new Properties()),
                            new ByteArrayInputStream(
                                    server.messages().get(0).getBytes(StandardCharsets.UTF_8)));
            assertTrue(message.getSubject().startsWith("信息"), message.getSubject());
            assertTrue(message.getSubject().endsWith("(+1)"), message.getSubject());
            assertTrue(message.getContent().toString().contains("bob"));
        }
    }

    @Test
    void aReceiverThatIsNoMoreKeepsItFromNoOther() throws Exception {
        List<NotificationText> taken = new ArrayList<>();
        try (MailServer server = new MailServer(false)) {
            server.refuse("bob@example.org");
            IOException partly =
                    assertThrows(
                            IOException.class,
                            () -> post.send(duty(server.port()), List.of(text("x")), taken::add));
            assertTrue(partly.getMessage().contains("550 nobody here"), partly.getMessage());
            assertEquals(1, server.messages().size());
            assertEquals(1, taken.size());
        }
    }

    @Test
    void aServerThatDripsIsLeftWhenItsTimeIsOver() throws Exception {
        try (MailServer server = new MailServer(true)) {
            long begun = System.nanoTime();
            assertThrows(
                    IOException.class,
                    () -> post.send(duty(server.port()), List.of(text("x")), taken -> {}));
            Timing.recordSince("mail to a dripping server fails", begun, Duration.ofSeconds(6));
        }
    }

    @Test
    void withoutTheEncryptionThatIsAskedForNothingIsSent() throws Exception {
        try (MailServer server = new MailServer(false)) {
            IOException refused =
                    assertThrows(
                            IOException.class,
                            () ->
                                    post.send(
                                            duty(server.port(), "security", "starttls"),
                                            List.of(text("x")),
                                            taken -> {}));
            assertTrue(refused.getMessage().contains("STARTTLS"), refused.getMessage());
            assertEquals(List.of(), server.messages());
        }
    }

    @Test
    void aLicenceGoesToTheApplicantOnlyAsAnAttachment() throws Exception {
        LicenceFile file = new LicenceFile("网管-alpha.pair.txt", "signed");
        try (MailServer server = new MailServer(false)) {
            Optional<AlertDestination> relay = Optional.of(duty(server.port()));
            assertThrows(
                    ServiceException.class,
                    () ->
                            LicenceMail.send(
                                    file, "a@b.c\r\nBcc: x@y.z", relay, "alpha", Locale.ENGLISH));
            LicenceMail.send(file, " li＠example.org", relay, "alpha", Locale.ENGLISH);
            assertEquals(
                    List.of("RCPT TO:<li@example.org>"),
                    server.commands().stream().filter(line -> line.startsWith("RCPT")).toList());
            MimeMessage message =
                    new MimeMessage(
                            Session.getInstance(new Properties()),
                            new ByteArrayInputStream(
                                    server.messages().get(0).getBytes(StandardCharsets.UTF_8)));
            var attachment = ((MimeMultipart) message.getContent()).getBodyPart(1);
            assertEquals(
                    file,
                    new LicenceFile(attachment.getFileName(), attachment.getContent().toString()));
        }
    }
}
