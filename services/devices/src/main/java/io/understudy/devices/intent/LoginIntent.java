package io.understudy.devices.intent;

import io.understudy.part.view.SheetFault;
import java.util.ArrayList;
import java.util.List;

/**
 * Both servers authenticate.
 *
 * @param servers their IPv4 addresses in the order in which a device is to ask them: the virtual
 *     one or the primary's first, the standby's own second
 * @param loginPort usually 1812
 * @param accountingPort usually 1813
 * @param secret what the devices share with both servers
 * @param scheme the name of the RADIUS scheme or server group on the device. One that is there is
 *     completed, one that is not is made, and which logins use it stays the device's business.
 * @param timers when a device leaves a silent server
 */
public record LoginIntent(
        List<String> servers,
        int loginPort,
        int accountingPort,
        HiddenWord secret,
        String scheme,
        LoginTimers timers) {

    /** The usual port of logins. */
    public static final int USUAL_LOGIN_PORT = 1812;

    /** The usual port of accounting. */
    public static final int USUAL_ACCOUNTING_PORT = 1813;

    public LoginIntent {
        servers = List.copyOf(servers);
    }

    /**
     * Returns what is wrong with it, by the field names {@code servers}, {@code loginPort}, {@code
     * accountingPort}, {@code secret}, {@code scheme}, {@code answerSeconds}, {@code tries}, {@code
     * quietMinutes}.
     */
    public List<SheetFault> faults() {
        List<SheetFault> faults = new ArrayList<>();
        SafeWords.addresses("servers", servers, faults);
        SafeWords.port("loginPort", loginPort, faults);
        SafeWords.port("accountingPort", accountingPort, faults);
        SafeWords.secret("secret", secret, faults);
        SafeWords.name("scheme", scheme, faults);
        faults.addAll(timers.faults());
        return faults;
    }
}
