package io.understudy.aaa.change;

/**
 * The answer to an order.
 *
 * @param cause the device's number for why it refuses (RFC 5176, section 3.5); 0 if it gives none
 * @param words the same for people, with what to do
 */
public record ChangeAnswer(ChangeOutcome outcome, int cause, String words) {

    static ChangeAnswer of(ChangeOutcome outcome, String words) {
        return new ChangeAnswer(outcome, 0, words);
    }

    /** Returns what a device means by a number of Error-Cause. */
    static String meaning(int cause) {
        return switch (cause) {
            case 0 -> "it gives no reason";
            case 401, 405, 406 -> "it does not support this";
            case 402 -> "an attribute that identifies the session is missing";
            case 403 -> "it has another address or name than the session says";
            case 404, 407 -> "it does not accept one of the values";
            case 501 -> "it is set up not to allow it; allow this server there";
            case 502 -> "it cannot reach the device that has the session";
            case 503 -> "it has no such session";
            case 504 -> "it cannot end this session";
            case 506 -> "it is too busy; try again";
            case 507 -> "it has begun, and will end it later";
            case 508 -> "it finds several sessions that fit";
            default -> "its reason has the number " + cause;
        };
    }
}
