package io.understudy.aaa.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs PEAP/MSCHAPv2 logins against a port on loopback, with wpa_supplicant's eapol_test. */
final class PeapLoad {

    /** eapol_test pauses 100 ms between logins, so it takes many to keep a server busy. */
    private static final int CLIENTS =
            Math.min(32 * Runtime.getRuntime().availableProcessors(), 256);

    private PeapLoad() {}

    /**
     * Lets each client log in as a user of its own, with a full handshake every time.
     *
     * @param directory has the CA's certificate
     * @return the number of logins
     */
    static long run(Path directory, int port, int loginsPerClient)
            throws IOException, InterruptedException {
        List<Process> clients = new ArrayList<>();
        try {
            for (int user = 0; user < CLIENTS; user++) {
                clients.add(
                        new ProcessBuilder(
                                        "eapol_test",
                                        "-c" + profile(directory, user),
                                        "-a127.0.0.1",
                                        "-p" + port,
                                        "-s" + BenchmarkServers.SECRET,
                                        "-r" + (loginsPerClient - 1),
                                        "-t300")
                                .directory(directory.toFile())
                                .redirectErrorStream(true)
                                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                .start());
            }
            for (Process client : clients) {
                int status = client.waitFor();
                if (status != 0) {
                    throw new IOException("eapol_test for port " + port + " ended with " + status);
                }
            }
        } finally {
            clients.forEach(Process::destroyForcibly);
        }
        return (long) CLIENTS * loginsPerClient;
    }

    private static Path profile(Path directory, int user) throws IOException {
        return Files.writeString(
                directory.resolve("peap-" + user + ".conf"),
                "fast_reauth=0\nnetwork={\nkey_mgmt=WPA-EAP\n"
                        + Supplicant.password(
                                "PEAP auth=MSCHAPV2",
                                BenchmarkServers.user(user),
                                BenchmarkServers.password(user))
                        + "}\n");
    }
}
