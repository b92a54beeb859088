package io.understudy.devices.intent;

import io.understudy.part.view.SheetFault;
import java.util.ArrayList;
import java.util.List;

/**
 * Both managers receive traps.
 *
 * @param managers their IPv4 addresses, two as a rule; each gets every trap
 * @param port where they listen, usually 162
 * @param version in which traps are sent
 * @param name the community, or for version 3 the name of a user that the device has already
 */
public record TrapIntent(List<String> managers, int port, TrapVersion version, HiddenWord name) {

    /** The port of traps. */
    public static final int USUAL_PORT = 162;

    public TrapIntent {
        managers = List.copyOf(managers);
    }

    /** The versions of SNMP in which a device may send. */
    public enum TrapVersion {
        V2C,
        /** With authentication and encryption. */
        V3
    }

    /**
     * Returns what is wrong with it, by the field names {@code managers}, {@code port}, {@code
     * community}.
     */
    public List<SheetFault> faults() {
        List<SheetFault> faults = new ArrayList<>();
        SafeWords.addresses("managers", managers, faults);
        SafeWords.port("port", port, faults);
        SafeWords.secret("community", name, faults);
        return faults;
    }
}
