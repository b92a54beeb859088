package io.understudy.aaa.tunnel;

import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Device;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** The rules, as tunnels need them. Each call is recorded as one login. */
public interface TunnelledLogins {

    /**
     * Decides a password that came through a tunnel.
     *
     * @param request the device's, with name and password from the tunnel
     * @param device with the secret that covers the password
     * @param then given the verdict, perhaps from another thread
     */
    void decide(Packet request, Device device, InetSocketAddress from, Consumer<LoginVerdict> then);

    /** Decides on a user whom a certificate has proven to be the one of the request. */
    void decideProven(
            Packet request, Device device, InetSocketAddress from, Consumer<LoginVerdict> then);

    /** Writes down a login that ended before there was a password. */
    void failed(Packet request, Device device, InetSocketAddress from, String why);
}
