package io.understudy.aaa.traffic;

/** The ways in which a client is served. Success in one says nothing about another. */
public enum Protocol {
    AUTHENTICATION,
    ACCOUNTING,
    TACACS,
    RADSEC
}
