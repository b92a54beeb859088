package io.understudy.cli.hostname;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Prints the addresses of this host's own name and of another. */
final class AskingMain {

    private AskingMain() {}

    public static void main(String[] arguments) {
        try {
            InetAddress own = InetAddress.getLocalHost();
            System.out.println(own + " " + InetAddress.getByName("other"));
        } catch (UnknownHostException e) {
            System.out.println(e.getClass().getSimpleName() + " " + e.getMessage());
        }
    }
}
