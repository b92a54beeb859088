package io.understudy.web.plain;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.ejb.HttpsManager;
import io.understudy.ejb.RunningNode;
import io.understudy.ejb.management.ClassPathScanner;
import io.understudy.node.access.NodeAccess;
import io.understudy.web.event.EventStream;
import io.understudy.web.https.AuthorityServlet;
import io.understudy.web.https.PlainHttp;
import io.understudy.web.manual.ManualServlet;
import io.understudy.web.node.HttpPortHandover;
import io.understudy.web.openapi.OpenApiServlet;
import io.understudy.web.security.ClientAddressFilter;
import io.understudy.web.security.SecurityHeaders;
import jakarta.ejb.Startup;
import jakarta.servlet.Filter;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.jar.JarFile;
import java.util.logging.LogManager;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.HttpServer;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.http.server.StaticHttpHandler;
import org.glassfish.grizzly.servlet.WebappContext;
import org.glassfish.hk2.api.ServiceLocator;
import org.glassfish.hk2.utilities.ServiceLocatorUtilities;
import org.glassfish.jersey.servlet.ServletProperties;

/**
 * A real node without the app server. The launcher starts it with Payara Micro's command line, from
 * a distribution that the system tests make; see decision 0066.
 */
public final class PlainNode {

    private static final System.Logger LOG = System.getLogger(PlainNode.class.getName());

    private PlainNode() {}

    public static void main(String[] arguments) {
        try {
            run(List.of(arguments));
        } catch (IOException | InterruptedException | RuntimeException | LinkageError e) {
            LOG.log(System.Logger.Level.ERROR, "the plain node cannot start", e);
            System.exit(1);
        }
    }

    private static void run(List<String> options) throws IOException, InterruptedException {
        try (InputStream logging = Files.newInputStream(path(options, "--logproperties"))) {
            LogManager.getLogManager().readConfiguration(logging);
        }
        expandClassPath();
        // Without Hazelcast's file, the node joins no data grid.
        System.clearProperty("understudy.grid.file");

        HttpServer server = new HttpServer();
        ServiceLocator beans = startSingletons(server);
        Optional<NodeAccess> node = beans.getService(RunningNode.class).access();
        if (node.isPresent()) {
            deploy(beans, server, path(options, "--deploy").resolveSibling("webapp"));
            NodeConfiguration own = node.get().node();
            server.addListener(new NetworkListener("http", own.address(), own.httpPort()));
            new HttpPortHandover().init();
            server.start();
            LOG.log(System.Logger.Level.INFO, "the plain node serves");
        }
        new CountDownLatch(1).await();
    }

    private static Path path(List<String> options, String name) {
        return Path.of(options.get(options.indexOf(name) + 1));
    }

    /** With {@code -jar}, the property that the scanner reads names only the first jar. */
    private static void expandClassPath() throws IOException {
        Path start = Path.of(System.getProperty("java.class.path"));
        try (JarFile jar = new JarFile(start.toFile())) {
            String names = jar.getManifest().getMainAttributes().getValue("Class-Path");
            System.setProperty(
                    "java.class.path",
                    Stream.of(names.split(" "))
                            .map(name -> start.resolveSibling(name).toString())
                            .collect(Collectors.joining(File.pathSeparator)));
        }
    }

    private static ServiceLocator startSingletons(HttpServer server) {
        List<Class<?>> singletons =
                ClassPathScanner.find("io/understudy/(ejb|batch/\\w+)/\\w+.class").stream()
                        .filter(type -> type.isAnnotationPresent(Startup.class))
                        .<Class<?>>map(
                                type -> type == HttpsManager.class ? GrizzlyHttps.class : type)
                        .toList();
        ServiceLocator beans = NodeBeans.locator(singletons);
        ServiceLocatorUtilities.addOneConstant(beans, server);
        Runtime.getRuntime().addShutdownHook(new Thread(beans::shutdown, "undeploy"));
        singletons.forEach(beans::getService);
        return beans;
    }

    private static void deploy(ServiceLocator beans, HttpServer server, Path pages) {
        WebappContext context = new WebappContext("understudy");
        context.setAttribute(ServletProperties.SERVICE_LOCATOR, beans);
        RestApplication.addResources(context, RestApplication.configuration());
        for (HttpServlet servlet :
                List.of(
                        new EventStream(),
                        new AuthorityServlet(),
                        new ManualServlet(),
                        new OpenApiServlet(),
                        new MicroProfile())) {
            beans.inject(servlet);
            RestApplication.addServlet(context, servlet);
        }
        for (Filter filter :
                List.of(new SecurityHeaders(), new ClientAddressFilter(), new PlainHttp())) {
            beans.inject(filter);
            context.addFilter(filter.getClass().getName(), filter)
                    .addMappingForUrlPatterns(null, "/*");
        }
        context.deploy(server);
        if (server.getServerConfiguration().getHttpHandlersWithMapping().isEmpty()) {
            throw new IllegalStateException("the deployment failed; Grizzly has logged why");
        }
        server.getServerConfiguration()
                .addHttpHandler(new StaticHttpHandler(pages.toString()), "/");
    }

    @WebServlet(
            name = "microprofile",
            urlPatterns = {"/metrics/*", "/health/*"})
    private static final class MicroProfile extends HttpServlet {

        private static final long serialVersionUID = 1L;

        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response) {
            throw new Unsupported(request.getRequestURI());
        }
    }
}
