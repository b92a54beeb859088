package io.understudy.core.view;

import java.util.List;

/**
 * An open invitation to hosts that are to become members.
 *
 * @param line what is typed on each of them; null for those who may not invite
 * @param until when the code ends, ISO 8601
 * @param leftMillis how long that is from now on; 0: it has ended
 * @param guests who is waited for, and who has come
 * @param problem why it ended early, or null
 */
public record InvitationView(
        String line, String until, long leftMillis, List<Guest> guests, String problem) {

    /** Copies the list. */
    public InvitationView {
        guests = List.copyOf(guests);
    }

    /** Returns the same without the code. */
    public InvitationView withoutLine() {
        return new InvitationView(null, until, leftMillis, guests, problem);
    }

    /**
     * A member that was invited.
     *
     * @param role {@code primary}, {@code secondary} or {@code witness}
     * @param joined when its host took the seat, ISO 8601; null: not yet
     */
    public record Guest(String name, String role, String address, String joined) {}
}
