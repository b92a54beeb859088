package io.understudy.web.plain;

import io.understudy.ejb.management.ClassPathScanner;
import io.understudy.web.Api;
import io.understudy.web.audit.AuditFilter;
import io.understudy.web.json.BodyLimit;
import io.understudy.web.json.JsonBody;
import io.understudy.web.part.NulCharacterFilter;
import io.understudy.web.problem.ProblemMapper;
import io.understudy.web.security.AccessFilter;
import io.understudy.web.text.TextCompression;
import jakarta.servlet.Servlet;
import jakarta.servlet.annotation.WebServlet;
import java.util.List;
import org.glassfish.grizzly.servlet.ServletRegistration;
import org.glassfish.grizzly.servlet.WebappContext;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.servlet.ServletContainer;

/** Puts this module's resources, providers and servlets into a Grizzly context. */
public final class RestApplication {

    private static final List<Class<?>> RESOURCES =
            ClassPathScanner.find("io/understudy/web/\\w+/\\w+Resource.class");

    private RestApplication() {}

    /** Returns the resources and providers, without the beans that they need. */
    public static ResourceConfig configuration() {
        ResourceConfig config =
                new ResourceConfig(
                        NulCharacterFilter.class,
                        JsonBody.class,
                        BodyLimit.class,
                        TextCompression.class,
                        ProblemMapper.class,
                        AccessFilter.class,
                        AuditFilter.class);
        RESOURCES.forEach(config::register);
        return config.addProperties(new Api().getProperties());
    }

    public static void addResources(WebappContext context, ResourceConfig config) {
        ServletRegistration rest = context.addServlet("rest", new ServletContainer(config));
        rest.addMapping("/api/v1/*");
        rest.setAsyncSupported(true);
    }

    /** Maps a servlet as its annotation says. */
    public static void addServlet(WebappContext context, Servlet servlet) {
        WebServlet declared = servlet.getClass().getAnnotation(WebServlet.class);
        ServletRegistration added = context.addServlet(declared.name(), servlet);
        added.addMapping(declared.urlPatterns());
        added.setAsyncSupported(declared.asyncSupported());
    }
}
