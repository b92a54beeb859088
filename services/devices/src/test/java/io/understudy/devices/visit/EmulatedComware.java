package io.understudy.devices.visit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An emulator of H3C's Comware 7, as far as RADIUS schemes and trap targets go. */
final class EmulatedComware extends EmulatedShell {

    private static final Pattern SERVER =
            Pattern.compile(
                    "(primary|secondary) (authentication|accounting) (\\S+)(?: (\\d+))?"
                            + "(?: key (simple|cipher) (\\S+))?");
    private static final String REFUSED =
            "          ^\n % Unrecognized command found at '^' position.\n";

    final EmulatedConfiguration configuration = new EmulatedConfiguration();
    private final String name;

    /** Whether it knows the timed way back, which came with later releases. */
    volatile boolean isNew = true;

    /** A server that does not answer it. */
    volatile String deadServer = "";

    /** Hears of logins that it asks servers for: name, server. */
    volatile BiConsumer<String, String> radius = (user, server) -> {};

    EmulatedComware(String name) {
        this.name = name;
        configuration.in("").add("version 7.1.070, Release 6328P03");
        configuration.in("").add("sysname " + name);
        configuration.in("interface GigabitEthernet1/0/1").add("description uplink");
        configuration.in("domain system");
        configuration.in("").add("snmp-agent");
        configuration.save();
    }

    List<String> scheme(String scheme) {
        return configuration.in("radius scheme " + scheme.toLowerCase(Locale.ROOT));
    }

    @Override
    Terminal login() {
        return new View();
    }

    @Override
    public void close() throws IOException {
        configuration.close();
        super.close();
    }

    private final class View implements Terminal {

        /** Null in user view, empty in system view. */
        private String view;

        @Override
        public String prompt() {
            return view == null
                    ? "<" + name + ">"
                    : "["
                            + name
                            + (view.isEmpty() ? "" : "-" + view.replace(" scheme ", "-"))
                            + "]";
        }

        @Override
        public String say(String line) {
            if (line.isEmpty()) {
                return "";
            }
            return view == null ? inUserView(line) : inConfiguration(line);
        }

        private String inUserView(String line) {
            if (line.startsWith("test-aaa user ")) {
                String[] words = line.split(" ");
                if (words[8].equals(deadServer)) {
                    return "The request timed out.\n";
                }
                radius.accept(words[2], words[8]);
                String server = "authentication " + words[8] + " key cipher $c$3$";
                if (scheme(words[6]).stream().anyMatch(one -> one.contains(server + "wrong"))) {
                    return "The request timed out.\n";
                }
                return "The user authentication request was rejected by the RADIUS server.\n";
            }
            switch (line) {
                case "display version":
                    return """
                    H3C Comware Software, Version 7.1.070, Release 6328P03
                    Copyright (c) 2004-2024 New H3C Technologies Co., Ltd. All rights reserved.
                    H3C S6805-54HF uptime is 12 weeks, 0 days, 3 hours, 4 minutes
                    """;
                case "display current-configuration":
                    return "#\n" + configuration.text() + "return\n";
                case "display saved-configuration":
                    return "#\n" + configuration.saved() + "return\n";
                case "display current-configuration diff":
                    return configuration.text().equals(configuration.saved())
                            ? ""
                            : "--- Startup configuration\n+++ Current configuration\n+ x\n";
                case "undo terminal monitor":
                    logLine = "";
                    return "The current terminal is disabled to display logs.\n";
                case "screen-length disable":
                    linesOfAPage = 0;
                    return "";
                case "save force":
                    configuration.save();
                    return "Validating file. Please wait...\n"
                            + "Configuration is saved to device successfully.\n";
                case "system-view":
                    view = "";
                    return "System View: return to User View with Ctrl+Z.\n";
                default:
                    return REFUSED;
            }
        }

        private String inConfiguration(String line) {
            if (line.equals("return")) {
                view = null;
            } else if (line.equals("quit")) {
                view = view.isEmpty() ? null : "";
            } else if (isNew && line.startsWith("configuration commit delay ")) {
                configuration.setWayBack(Integer.parseInt(line.substring(27)));
            } else if (isNew && line.equals("configuration commit")) {
                configuration.keep();
            } else {
                return view.startsWith("radius scheme ") ? inScheme(line) : inSystemView(line);
            }
            return "";
        }

        private String inSystemView(String typed) {
            // Comware compares scheme names without case, and prints them in lower case.
            String line = typed.contains("radius scheme ") ? typed.toLowerCase(Locale.ROOT) : typed;
            if (line.matches("radius scheme \\S+")) {
                view = line;
                configuration.in(line);
            } else if (line.matches("undo radius scheme \\S+")) {
                if (!configuration.has(line.substring(5))) {
                    return "The RADIUS scheme doesn't exist.\n";
                }
                configuration.remove(line.substring(5));
            } else if (line.startsWith("snmp-agent target-host trap address udp-domain ")) {
                configuration.in("").add(line.replace(" udp-port 162 ", " "));
            } else if (line.startsWith("undo snmp-agent target-host ")) {
                String[] words = line.split(" ");
                configuration
                        .in("")
                        .removeIf(
                                one ->
                                        one.contains("udp-domain " + words[6] + " ")
                                                && one.contains("securityname " + words[9] + " "));
            } else {
                return REFUSED;
            }
            return "";
        }

        private String inScheme(String line) {
            List<String> lines = configuration.in(view);
            Matcher server = SERVER.matcher(line);
            if (server.matches()) {
                return setServer(lines, server);
            }
            String undone = line.startsWith("undo ") ? line.substring(5) : "";
            if (undone.matches("primary (authentication|accounting)")
                    || undone.matches("secondary (authentication|accounting) \\S+( \\d+)?")) {
                String shown = undone.replaceAll(" (1812|1813)$", "");
                return lines.removeIf(one -> (one + " ").startsWith(shown + " "))
                        ? ""
                        : "The server doesn't exist.\n";
            }
            String setting = "timer quiet|timer response-timeout|retry|accounting-on enable|nas-ip";
            Matcher known = Pattern.compile("(undo )?(" + setting + ")( \\S+)?").matcher(line);
            if (!known.matches()) {
                return REFUSED;
            }
            lines.removeIf(one -> one.startsWith(known.group(2)));
            if (known.group(1) == null) {
                lines.add(line);
            }
            return "";
        }

        /** No two servers of a kind may have the same address and port. */
        private String setServer(List<String> lines, Matcher wanted) {
            String kind = wanted.group(2);
            String usual = kind.equals("accounting") ? "1813" : "1812";
            String port = wanted.group(4) == null ? usual : wanted.group(4);
            String place = wanted.group(3) + (port.equals(usual) ? "" : " " + port);
            String key =
                    wanted.group(6) == null
                            ? ""
                            : wanted.group(5).equals("cipher")
                                    ? " key cipher " + wanted.group(6)
                                    : " key cipher $c$3$" + wanted.group(6).hashCode();
            boolean first = wanted.group(1).equals("primary");
            List<String> others = new ArrayList<>(lines);
            others.removeIf(one -> first && one.startsWith("primary " + kind));
            if (others.stream().anyMatch(one -> (one + " ").contains(kind + " " + place + " "))) {
                return "Error: The server already exists in the scheme.\n";
            }
            lines.removeIf(one -> first && one.startsWith("primary " + kind));
            lines.add(first ? 0 : lines.size(), wanted.group(1) + " " + kind + " " + place + key);
            return "";
        }
    }
}
