package io.understudy.devices.intent;

import io.understudy.part.view.SheetFault;
import java.util.ArrayList;
import java.util.List;

/**
 * The timers by which a device gives up on a server that does not answer, and tries it again.
 *
 * @param answerSeconds how long it waits for each answer: 1 to 10
 * @param tries how often it asks: 1 to 5
 * @param quietMinutes how long it then leaves that server alone: 1 to 255
 */
public record LoginTimers(int answerSeconds, int tries, int quietMinutes) {

    /**
     * The device is back at a server one minute after it was silent, in place of five: a takeover
     * that lasts longer than nine seconds then costs logins a minute at most.
     */
    public static final LoginTimers USUAL = new LoginTimers(3, 3, 1);

    private static final int MOST_SECONDS = 10;
    private static final int MOST_TRIES = 5;
    private static final int MOST_MINUTES = 255;

    List<SheetFault> faults() {
        List<SheetFault> faults = new ArrayList<>();
        SafeWords.between("answerSeconds", answerSeconds, 1, MOST_SECONDS, faults);
        SafeWords.between("tries", tries, 1, MOST_TRIES, faults);
        SafeWords.between("quietMinutes", quietMinutes, 1, MOST_MINUTES, faults);
        return faults;
    }
}
