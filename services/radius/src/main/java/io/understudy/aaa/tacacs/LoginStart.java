package io.understudy.aaa.tacacs;

import io.understudy.aaa.packet.MalformedPacketException;

/**
 * The first packet of a login (RFC 8907, section 5.1).
 *
 * @param action 1 for a login
 * @param level that is asked for
 * @param method how the password comes
 * @param service 2 for more rights than before ({@code enable})
 * @param password empty if it is still to be asked for
 */
record LoginStart(
        int action, int level, int method, int service, AdminCaller caller, byte[] password) {

    static final int LOG_IN = 1;
    static final int BY_QUESTIONS = 1;
    static final int BY_PAP = 2;
    static final int ENABLE = 2;

    static LoginStart read(byte[] body) throws MalformedPacketException {
        TacacsFields fields = new TacacsFields(body);
        int action = fields.next();
        int level = fields.next();
        int method = fields.next();
        int service = fields.next();
        byte[] lengths = fields.next(4);
        AdminCaller caller =
                new AdminCaller(
                        fields.text(lengths[0] & 0xff),
                        fields.text(lengths[1] & 0xff),
                        fields.text(lengths[2] & 0xff));
        byte[] password = fields.next(lengths[3] & 0xff);
        fields.end();
        return new LoginStart(action, level, method, service, caller, password);
    }

    LoginStart with(String user) {
        return new LoginStart(
                action,
                level,
                method,
                service,
                new AdminCaller(user, caller.port(), caller.station()),
                password);
    }

    LoginStart withPassword(byte[] typed) {
        return new LoginStart(action, level, method, service, caller, typed);
    }
}
