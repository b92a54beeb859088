package io.understudy.cli.setup;

import io.understudy.cli.Console;
import io.understudy.cli.node.Distribution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Shows how to open a member's ports where firewalld runs. The rules belong to the host's owner, so
 * nothing is changed.
 *
 * @param root the host's root directory
 */
record HostFirewall(Console console, Path root) {

    private static final String SERVICE = "understudy.xml";

    HostFirewall(Console console) {
        this(console, Path.of("/"));
    }

    void advise() {
        if (!new HostProcesses(root.resolve("proc")).names().contains("firewalld")) {
            return;
        }
        console.say("firewall.runs");
        if (Stream.of("usr/lib", "etc")
                .map(base -> root.resolve(base).resolve("firewalld/services").resolve(SERVICE))
                .noneMatch(Files::exists)) {
            Path shipped = Distribution.findAny(console).config("firewalld").resolve(SERVICE);
            console.out().println("    cp " + shipped + " /etc/firewalld/services/");
            console.out().println("    firewall-cmd --reload");
        }
        console.out().println("    firewall-cmd --permanent --add-service=understudy");
        console.out().println("    firewall-cmd --reload");
        console.out().flush();
    }
}
