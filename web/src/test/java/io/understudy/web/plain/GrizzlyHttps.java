package io.understudy.web.plain;

import io.understudy.access.https.HttpsListener;
import io.understudy.ejb.HttpsManager;
import io.understudy.ejb.RecoveryManager;
import io.understudy.ejb.RunningNode;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.glassfish.grizzly.http.server.HttpServer;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.ssl.SSLContextConfigurator;
import org.glassfish.grizzly.ssl.SSLEngineConfigurator;

/** The node's HTTPS, with a listener of Grizzly in place of Payara Micro's. */
public class GrizzlyHttps extends HttpsManager {

    private static final String LISTENER = "https";

    @Inject private RunningNode node;
    @Inject private HttpServer server;

    @Override
    protected Optional<HttpsListener> listener() {
        return Optional.of(this::reopen);
    }

    private void reopen() throws IOException {
        SSLContextConfigurator keys = new SSLContextConfigurator(false);
        keys.setKeyStoreFile(
                Path.of(System.getProperty(RecoveryManager.DATA), "access/https.p12").toString());
        keys.setKeyStorePass("changeit");
        NetworkListener listener =
                new NetworkListener(
                        LISTENER,
                        NetworkListener.DEFAULT_NETWORK_HOST,
                        node.access().orElseThrow().node().httpsPort());
        listener.setSecure(true);
        listener.setSSLEngineConfig(
                new SSLEngineConfigurator(keys.createSSLContext(true), false, false, false));
        server.removeListener(LISTENER);
        server.addListener(listener);
    }
}
