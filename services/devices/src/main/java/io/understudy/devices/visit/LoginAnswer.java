package io.understudy.devices.visit;

/** The device's word on a login that it has asked a server for. */
enum LoginAnswer {
    /** It has no command for it. */
    NO_COMMAND,
    /** The server has answered, yes or no. */
    ANSWERED,
    /** One of the servers has answered; the command cannot name one. */
    ANSWERED_BY_ONE,
    /**
     * No answer that it takes. If the server has seen the login all the same, they do not share a
     * secret: a device drops what is signed with another one.
     */
    UNANSWERED
}
