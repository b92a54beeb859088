package io.understudy.host.process;

/** When a child must die. */
public enum ChildKind {
    /** With its instance's lease, and with the app server: whatever serves. */
    LEASED,
    /** With the app server only: for example a database that follows the other node. */
    BOUND;

    /**
     * Returns the one of that {@linkplain #word word}.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static ChildKind of(String word) {
        return switch (word) {
            case "leased" -> LEASED;
            case "bound" -> BOUND;
            default ->
                    throw new IllegalArgumentException(
                            "kind '" + word + "' is neither leased nor bound");
        };
    }

    /** Returns the word of the guard's protocol. */
    public String word() {
        return this == LEASED ? "leased" : "bound";
    }
}
