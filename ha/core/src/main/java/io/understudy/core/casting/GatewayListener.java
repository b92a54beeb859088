package io.understudy.core.casting;

/** Takes what the gateway sends, on the threads that receive it. Must not block for long. */
public interface GatewayListener {

    /** It has answered a ping that the vote was waiting for. */
    void pinged();

    void replied(TokenReply reply);

    /** It has asked by ARP who has this node's token. */
    void queried();
}
