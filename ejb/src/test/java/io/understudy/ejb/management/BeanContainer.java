package io.understudy.ejb.management;

import io.understudy.node.task.ClusterJobs;
import jakarta.annotation.Priority;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hibernate.validator.cdi.ValidationExtension;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;

/**
 * Runs the service beans on Weld, EclipseLink and Hibernate Validator without an app server. The
 * integration tests of the web module cover the real transactions and pools.
 */
public final class BeanContainer implements AutoCloseable {

    private static final List<Class<? extends Annotation>> BEAN_ANNOTATIONS =
            List.of(Stateless.class, ApplicationScoped.class, Dependent.class, Interceptor.class);
    private static final List<Class<?>> BEANS =
            beansIn("io/understudy/ejb/(management|imports|aaa|devices|licences|presence)/.*");

    private final LocalPersistenceUnits units = new LocalPersistenceUnits();
    private final WeldContainer container;

    /**
     * @param run the directory in which the daemons register
     * @param more further bean classes, such as alternatives
     */
    public BeanContainer(Path run, Class<?>... more) {
        this(run, Clock.systemUTC(), more);
    }

    public BeanContainer(Path run, Clock clock, Class<?>... more) {
        container =
                new Weld(UUID.randomUUID().toString())
                        .disableDiscovery()
                        .skipShutdownHook()
                        .property("org.jboss.weld.bootstrap.concurrentDeployment", false)
                        .property("org.jboss.weld.construction.relaxed", false)
                        .addBeanClasses(BEANS.toArray(Class<?>[]::new))
                        .addBeanClasses(more)
                        .addExtension(new ValidationExtension())
                        .addExtension(new AppServerSubstitute(run, clock, units))
                        .initialize();
    }

    public <T> T get(Class<T> type) {
        return container.select(type).get();
    }

    /** Returns a registry of the daemons in a directory. */
    public static ServiceRegistry registry(Path run) {
        return new ServiceRegistry() {
            @Override
            protected Optional<Path> directory() {
                return Optional.of(run);
            }
        };
    }

    /** Returns the bean classes whose file names match, from main and test code. */
    public static List<Class<?>> beansIn(String pattern) {
        return ClassPathScanner.find(pattern).stream()
                .filter(
                        type ->
                                BEAN_ANNOTATIONS.stream()
                                        .anyMatch(one -> type.getDeclaredAnnotation(one) != null))
                .toList();
    }

    @Override
    public void close() {
        container.close();
        units.close();
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface ContainerManaged {}

    @Interceptor
    @ContainerManaged
    @Priority(Interceptor.Priority.PLATFORM_BEFORE)
    static class Demarcation {
        @Inject private PersistenceUnits units;

        @AroundInvoke
        Object intercept(InvocationContext call) throws Exception {
            TransactionAttribute attribute =
                    call.getMethod().getAnnotation(TransactionAttribute.class);
            if (attribute == null) {
                attribute =
                        call.getMethod()
                                .getDeclaringClass()
                                .getAnnotation(TransactionAttribute.class);
            }
            return ((LocalPersistenceUnits) units)
                    .demarcate(
                            attribute == null
                                    ? TransactionAttributeType.REQUIRED
                                    : attribute.value(),
                            call::proceed);
        }
    }

    static class AppServerSubstitute implements Extension {
        private final Path run;
        private final Clock clock;
        private final PersistenceUnits units;

        AppServerSubstitute(Path run, Clock clock, PersistenceUnits units) {
            this.clock = clock;
            this.run = run;
            this.units = units;
        }

        void adapt(@Observes ProcessAnnotatedType<?> event) {
            Class<?> type = event.getAnnotatedType().getJavaClass();
            if (type == JtaPersistenceUnits.class
                    || type == ServiceRegistry.class
                    || type == PlainBeans.class) {
                event.veto();
            } else if (type.isAnnotationPresent(Stateless.class)) {
                event.configureAnnotatedType()
                        .add(ApplicationScoped.Literal.INSTANCE)
                        .add(Demarcation.class.getAnnotation(ContainerManaged.class));
            }
        }

        void addBeans(@Observes AfterBeanDiscovery event) {
            ClusterJobs jobs = new ClusterJobs();
            event.addBean().types(ClusterJobs.class).createWith(any -> jobs);
            event.addBean().types(Clock.class).createWith(context -> clock);
            event.addBean().types(PersistenceUnits.class).createWith(context -> units);
            event.addBean().types(ServiceRegistry.class).createWith(context -> registry(run));
        }
    }
}
