package io.understudy.ejb;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.delivery.DeadlineSocketFactory;
import io.understudy.alerts.delivery.NotificationSender;
import io.understudy.ejb.licences.LicenceErrors;
import io.understudy.licences.view.LicenceFile;
import io.understudy.os.threads.Threads;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.Cells;
import io.understudy.text.Phrase;
import io.understudy.text.SingleLine;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.regex.Pattern;

/** Mails an issued licence through the alerts' mail server. */
public final class LicenceMail {

    private static final Pattern ADDRESS =
            Pattern.compile("[\\w.+'=-]{1,64}@[A-Za-z0-9][A-Za-z0-9.-]{0,252}");

    private LicenceMail() {}

    /** Returns once the server has accepted the mail. */
    public static void send(
            LicenceFile file,
            String recipient,
            Optional<AlertDestination> server,
            String node,
            Locale locale)
            throws ServiceException {
        String address = Cells.narrow(Objects.toString(recipient, "")).strip();
        if (!ADDRESS.matcher(address).matches()) {
            throw LicenceErrors.invalid("licences-mail-address", SingleLine.of(address));
        }
        AlertDestination relay =
                server.orElseThrow(() -> LicenceErrors.invalid("licences-mail-no-server"));
        ScheduledExecutorService timer = Threads.scheduler("understudy-licence-mail");
        try {
            new MailSender(node, new DeadlineSocketFactory(timer, NotificationSender.LIMIT))
                    .sendFile(
                            relay,
                            address,
                            Phrase.of("licences-mail-subject", file.name()).in(locale),
                            Phrase.of("licences-mail-text").in(locale),
                            file);
        } catch (IOException e) {
            throw LicenceErrors.invalid("licences-mail-failed", relay.address(), e.getMessage());
        } finally {
            timer.shutdownNow();
        }
    }
}
