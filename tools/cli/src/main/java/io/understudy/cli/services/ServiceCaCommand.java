package io.understudy.cli.services;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import picocli.CommandLine.Command;

/** {@code understudy service ca}: prints the CA certificate that clients should trust. */
@Command(name = "authority")
public final class ServiceCaCommand extends ServiceCommand {

    public ServiceCaCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        // The licence server keeps its CA in its database.
        String pem =
                service().equals("licences")
                        ? client().get("/api/v1/licences/address").path("authority").asText()
                        : client().text(path() + "/authority", "application/x-pem-file");
        tell(
                NodeClient.JSON.createObjectNode().put("authority", pem),
                () -> console.out().println(pem.strip()));
        console.out().flush();
        return ExitCode.DONE;
    }
}
