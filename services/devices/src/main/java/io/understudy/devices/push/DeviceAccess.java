package io.understudy.devices.push;

import io.understudy.devices.intent.SafeWords;
import io.understudy.part.view.SheetFault;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The way to one device.
 *
 * @param name what people call it; for messages only, never sent
 * @param address its IPv4 address or host name
 * @param port of SNMP 161, of SSH 22, of NETCONF 830 as a rule
 * @param kind the name of its template, like {@code comware-7}; {@code snmp} and {@code netconf}
 *     for devices that are configured in these ways
 * @param key what proves to the device that it may be changed
 * @param silence how long the device may say nothing before it counts as hanging. Stacks of
 *     switches need minutes for some commands.
 * @param charset of the text that the device prints and is sent over SSH
 */
public record DeviceAccess(
        String name,
        String address,
        int port,
        String kind,
        DeviceKey key,
        Duration silence,
        Charset charset) {

    /** Enough for most devices. */
    public static final Duration USUAL_SILENCE = Duration.ofSeconds(20);

    /** The kind of devices that are configured by SNMP. */
    public static final String SNMP = "snmp";

    /** The kind of devices that are configured by NETCONF. */
    public static final String NETCONF = "netconf";

    private static final int MOST_PORT = 65535;
    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,252}");

    /** Returns the same device at another address. */
    public DeviceAccess at(String other) {
        return new DeviceAccess(name, other, port, kind, key, silence, charset);
    }

    /** Returns whether a text can be an IPv4 address or a host name. */
    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** Returns what is wrong with it, by the names of its fields. */
    public List<SheetFault> faults() {
        List<SheetFault> faults = new ArrayList<>();
        if (!isAddress(address)) {
            faults.add(new SheetFault(0, "address", "NO_ADDRESS", address));
        }
        if (port < 1 || port > MOST_PORT) {
            faults.add(new SheetFault(0, "port", "OUT_OF_RANGE", String.valueOf(port)));
        }
        if (!kind.isEmpty() && !SafeWords.isName(kind)) {
            faults.add(new SheetFault(0, "kind", "NO_NAME", kind));
        }
        return faults;
    }
}
