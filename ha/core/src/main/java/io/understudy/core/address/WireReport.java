package io.understudy.core.address;

import io.understudy.core.config.address.VirtualAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the guard heard on the wire and how its means are, as it tells the app server: lines of
 * text, the last one {@link #END}.
 *
 * @param rivals other hosts that claim an address of ours, the last claim of each address
 * @param ports why the ports are not guarded; empty text: they are, as far as any are to be
 * @param gate why the kernel ends addresses by whole seconds only; empty text: it has the gate
 * @param renewals why the guard cannot send lease renewals; empty if it can
 */
public record WireReport(List<Rival> rivals, String ports, String gate, String renewals) {

    /** Ends a report. */
    public static final String END = "end";

    private static final String RIVAL = "rival";
    private static final String PORTS = "ports";
    private static final String GATE = "gate";
    private static final String RENEWALS = "renewals";

    /** Nothing was heard. */
    public static final WireReport NOTHING = new WireReport(List.of(), "", "", "");

    /** Copies the list; makes one line of each text. */
    public WireReport {
        rivals = List.copyOf(rivals);
        renewals = renewals.replaceAll("\\s+", " ").trim();
        ports = ports.replaceAll("\\s+", " ").trim();
        gate = gate.replaceAll("\\s+", " ").trim();
    }

    /**
     * A claim.
     *
     * @param address whose
     * @param mac who claims it, lower case with colons
     * @param before whether it was there before the address came to this host: it answered the
     *     question that was asked then
     * @param nanos when, on the host's monotonic clock
     */
    public record Rival(VirtualAddress address, String mac, boolean before, long nanos) {}

    /** Returns the report as lines, {@link #END} included. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Rival r : rivals) {
            VirtualAddress at = r.address();
            String where = at.address() + " " + at.prefix() + " " + at.device();
            String what = r.mac() + " " + r.before() + " " + r.nanos();
            lines.add(RIVAL + " " + where + " " + what);
        }
        if (!ports.isEmpty()) {
            lines.add(PORTS + " " + ports);
        }
        if (!gate.isEmpty()) {
            lines.add(GATE + " " + gate);
        }
        if (!renewals.isEmpty()) {
            lines.add(RENEWALS + " " + renewals);
        }
        lines.add(END);
        return lines;
    }

    /** Reads lines; what is not understood is passed over, as a newer guard may say more. */
    public static WireReport read(List<String> lines) {
        List<Rival> rivals = new ArrayList<>();
        String ports = "";
        String gate = "";
        String renewals = "";
        for (String line : lines) {
            String[] words = line.split(" ");
            if (words[0].equals(RIVAL) && words.length == 7) {
                rival(words).ifPresent(rivals::add);
            } else if (words[0].equals(PORTS)) {
                ports = line.substring(PORTS.length());
            } else if (words[0].equals(GATE)) {
                gate = line.substring(GATE.length());
            } else if (words[0].equals(RENEWALS)) {
                renewals = line.substring(RENEWALS.length());
            }
        }
        return new WireReport(rivals, ports, gate, renewals);
    }

    private static Optional<Rival> rival(String[] words) {
        try {
            long nanos = Long.parseLong(words[6]);
            return VirtualAddress.parse(words[1] + "/" + words[2] + " dev " + words[3])
                    .map(a -> new Rival(a, words[4], Boolean.parseBoolean(words[5]), nanos));
        } catch (NumberFormatException damaged) {
            return Optional.empty();
        }
    }
}
