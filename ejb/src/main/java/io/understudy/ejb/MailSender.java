package io.understudy.ejb;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.AlertDestination.MailEnvelope;
import io.understudy.alerts.config.AlertDestination.MailSecurity;
import io.understudy.alerts.delivery.DeadlineSocketFactory;
import io.understudy.alerts.delivery.NotificationSender;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.licences.view.LicenceFile;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.ParameterList;
import java.io.IOException;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Sends each batch of notifications as one e-mail, with the app server's Jakarta Mail. */
final class MailSender implements NotificationSender {

    private final String node;
    private final DeadlineSocketFactory sockets;

    /**
     * @param node the name for the SMTP greeting
     * @param sockets enforces the delivery timeout
     */
    MailSender(String node, DeadlineSocketFactory sockets) {
        this.node = node;
        this.sockets = sockets;
    }

    @Override
    public void send(
            AlertDestination to, List<NotificationText> notices, Consumer<NotificationText> taken)
            throws IOException {
        try {
            MimeMessage message = message(to, to.mail().orElseThrow().to());
            message.setSubject(subject(notices), "UTF-8");
            message.setText(text(notices), "UTF-8");
            message.setSentDate(Date.from(notices.get(notices.size() - 1).notice().time()));
            transmit(to, message);
        } catch (MessagingException e) {
            if (isForSome(e)) {
                notices.forEach(taken);
            }
            throw new IOException(words(e), e);
        }
        notices.forEach(taken);
    }

    /** Sends a text file through a destination's server to another recipient. */
    void sendFile(
            AlertDestination server,
            String recipient,
            String subject,
            String text,
            LicenceFile file)
            throws IOException {
        try {
            MimeMessage message = message(server, List.of(recipient));
            message.setSubject(subject, "UTF-8");
            MimeBodyPart body = new MimeBodyPart();
            body.setText(text, "UTF-8");
            MimeBodyPart attachment = new MimeBodyPart();
            attachment.setText(file.text(), "UTF-8");
            ParameterList parameters = new ParameterList();
            parameters.set("filename", file.name(), "UTF-8");
            attachment.setHeader("Content-Disposition", "attachment" + parameters);
            message.setContent(new MimeMultipart(body, attachment));
            transmit(server, message);
        } catch (MessagingException e) {
            throw new IOException(words(e), e);
        }
    }

    private MimeMessage message(AlertDestination server, List<String> recipients)
            throws MessagingException {
        MailEnvelope envelope = server.mail().orElseThrow();
        MimeMessage message = new MimeMessage(Session.getInstance(settings(server, envelope)));
        message.setFrom(new InternetAddress(envelope.sender()));
        for (String recipient : recipients) {
            message.addRecipient(RecipientType.TO, new InternetAddress(recipient));
        }
        // Suppresses out-of-office replies.
        message.setHeader("Auto-Submitted", "auto-generated");
        return message;
    }

    private static void transmit(AlertDestination server, MimeMessage message)
            throws MessagingException {
        MailEnvelope envelope = server.mail().orElseThrow();
        if (envelope.user().isEmpty()) {
            Transport.send(message);
        } else {
            Transport.send(message, envelope.user(), envelope.password());
        }
    }

    /** Returns whether some recipients got the mail. That counts as delivered, with an error. */
    private static boolean isForSome(MessagingException thrown) {
        return thrown instanceof SendFailedException failed
                && failed.getValidSentAddresses() != null
                && failed.getValidSentAddresses().length > 0;
    }

    /** Appends the nested cause to a general message such as "Could not connect". */
    private static String words(MessagingException thrown) {
        Exception next = thrown.getNextException();
        if (next != null && isForSome(thrown)) {
            return String.valueOf(next.getMessage()).strip();
        }
        String reason = next == null || next.getMessage() == null ? "" : ": " + next.getMessage();
        return String.valueOf(thrown.getMessage()).strip() + reason.strip();
    }

    private Properties settings(AlertDestination to, MailEnvelope envelope) {
        int colon = to.address().lastIndexOf(':');
        boolean encrypted = envelope.security() == MailSecurity.TLS;
        boolean upgraded = envelope.security() == MailSecurity.STARTTLS;
        String limit = Long.toString(LIMIT.toMillis());
        Properties settings = new Properties();
        settings.put("mail.transport.protocol", "smtp");
        settings.put("mail.from", envelope.sender());
        settings.put("mail.smtp.host", to.address().substring(0, colon).replaceAll("[\\[\\]]", ""));
        settings.put("mail.smtp.port", to.address().substring(colon + 1));
        settings.put("mail.smtp.localhost", node);
        settings.put("mail.smtp.sendpartial", "true");
        settings.put("mail.smtp.auth", Boolean.toString(!envelope.user().isEmpty()));
        settings.put("mail.smtp.ssl.enable", Boolean.toString(encrypted));
        settings.put("mail.smtp.ssl.checkserveridentity", "true");
        settings.put("mail.smtp.starttls.enable", Boolean.toString(upgraded));
        settings.put("mail.smtp.starttls.required", Boolean.toString(upgraded));
        settings.put("mail.smtp.connectiontimeout", limit);
        settings.put("mail.smtp.timeout", limit);
        settings.put("mail.smtp.socketFactory", sockets);
        settings.put("mail.smtp.socketFactory.fallback", "false");
        return settings;
    }

    private static String subject(List<NotificationText> notices) {
        NotificationText gravest =
                notices.stream().max(Comparator.comparing(NotificationText::urgency)).orElseThrow();
        String more = notices.size() == 1 ? "" : " (+" + (notices.size() - 1) + ")";
        return gravest.title().replaceAll("\\p{Cntrl}+", " ") + more;
    }

    private static String text(List<NotificationText> notices) {
        return notices.stream()
                .map(notice -> notice.title() + "\n\n" + String.join("\n", notice.lines()))
                .collect(Collectors.joining("\n\n----\n\n"));
    }
}
