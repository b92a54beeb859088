package io.understudy.devices.speak;

import io.understudy.devices.push.PushTrouble;
import io.understudy.devices.push.PushTrouble.Cause;
import java.util.LinkedHashMap;
import java.util.Map;

/** A device cannot be spoken to, or does not do what it is asked. */
public final class DeviceTroubleException extends Exception {

    private static final long serialVersionUID = 1L;

    private static final int MOST_WORDS = 200;

    private final transient PushTrouble trouble;

    public DeviceTroubleException(PushTrouble trouble) {
        super(trouble.words());
        this.trouble = trouble;
    }

    /**
     * Says what is the matter.
     *
     * @param words cause, object and next step
     * @param namesAndValues of the values of that cause, in turn
     */
    public static DeviceTroubleException of(Cause cause, String words, String... namesAndValues) {
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i + 1 < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i], shorten(namesAndValues[i + 1]));
        }
        return new DeviceTroubleException(new PushTrouble(cause, values, words));
    }

    /** Returns words of a device on one line, without what a terminal would act on. */
    public static String shorten(String said) {
        String line = said.replaceAll("\\p{Cntrl}+", " ").strip();
        return line.length() <= MOST_WORDS ? line : line.substring(0, MOST_WORDS) + "…";
    }

    public PushTrouble trouble() {
        return trouble;
    }
}
