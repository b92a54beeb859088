package io.understudy.web.plain;

import io.understudy.backup.run.JobLauncher;
import io.understudy.node.task.ClusterJobs;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.Local;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.glassfish.hk2.api.Injectee;
import org.glassfish.hk2.api.InjectionResolver;
import org.glassfish.hk2.api.JustInTimeInjectionResolver;
import org.glassfish.hk2.api.ServiceHandle;
import org.glassfish.hk2.api.ServiceLocator;
import org.glassfish.hk2.api.ServiceLocatorFactory;
import org.glassfish.hk2.utilities.AbstractActiveDescriptor;
import org.glassfish.hk2.utilities.BuilderHelper;
import org.glassfish.hk2.utilities.DescriptorImpl;
import org.glassfish.hk2.utilities.ServiceLocatorUtilities;
import org.glassfish.hk2.utilities.reflection.ParameterizedTypeImpl;

/**
 * Creates and injects the singleton EJBs and the application-scoped beans with HK2, which Jersey
 * needs anyway. The service beans are missing, because they need JPA.
 */
final class NodeBeans implements JustInTimeInjectionResolver {

    private final ServiceLocator locator = ServiceLocatorFactory.getInstance().create(null);

    private NodeBeans() {}

    /**
     * Returns a locator that creates each bean at its first use, and whose shutdown destroys them
     * in reverse order.
     *
     * @param singletons the EJBs, or subclasses of them
     */
    static ServiceLocator locator(List<Class<?>> singletons) {
        NodeBeans beans = new NodeBeans();
        beans.add(beans, JustInTimeInjectionResolver.class);
        beans.add(beans.new ByType(), generic(InjectionResolver.class, EJB.class));
        beans.add(beans.new ByType(), generic(InjectionResolver.class, Resource.class));
        beans.add(new ClusterJobs(), ClusterJobs.class);
        beans.add(executor(), ManagedScheduledExecutorService.class);
        beans.add(contexts(), ContextService.class);
        singletons.forEach(beans::addSingleton);
        return beans.locator;
    }

    private void addSingleton(Class<?> type) {
        DescriptorImpl bean = BuilderHelper.link(type).in(Singleton.class).build();
        for (Class<?> declaring : List.of(type, type.getSuperclass())) {
            for (Local local : declaring.getAnnotationsByType(Local.class)) {
                for (Class<?> view : local.value()) {
                    bean.addAdvertisedContract(view.getName());
                    add(instanceOf(view), generic(Instance.class, view));
                }
            }
        }
        ServiceLocatorUtilities.addOneDescriptor(locator, bean);
    }

    @Override
    public synchronized boolean justInTimeResolution(Injectee wanted) {
        if (!(wanted.getRequiredType() instanceof Class<?> type)) {
            return false;
        }
        if (!type.isAnnotationPresent(ApplicationScoped.class)) {
            if (type.getName().startsWith("io.understudy.ejb.")) {
                throw new Unsupported("service beans (JPA), such as " + type.getSimpleName());
            }
            return false;
        }
        if (locator.getBestDescriptor(BuilderHelper.createContractFilter(type.getName())) == null) {
            addSingleton(type);
        }
        return true;
    }

    private void add(Object bean, Type contract) {
        AbstractActiveDescriptor<Object> constant =
                BuilderHelper.createConstantDescriptor(bean, null, contract);
        constant.setScopeAnnotation(Singleton.class);
        ServiceLocatorUtilities.addOneDescriptor(locator, constant, false);
    }

    private Object instanceOf(Class<?> view) {
        return proxy(
                Instance.class,
                (self, method, arguments) ->
                        switch (method.getName()) {
                            case "isResolvable" -> true;
                            case "get" -> locator.getService(view);
                            default -> throw new Unsupported(method.toString());
                        });
    }

    private static Object executor() {
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);
        return proxy(
                ManagedScheduledExecutorService.class,
                (self, method, arguments) -> {
                    try {
                        return method.invoke(threads, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** There are no contexts, so an object is its own contextual proxy. */
    private static Object contexts() {
        Object noBatch =
                proxy(
                        JobLauncher.class,
                        (self, method, arguments) -> {
                            throw new Unsupported("Jakarta Batch, which runs backups");
                        });
        return proxy(
                ContextService.class,
                (self, method, arguments) ->
                        arguments[0] instanceof JobLauncher ? noBatch : arguments[0]);
    }

    private static Object proxy(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) ->
                        method.getDeclaringClass() == Object.class
                                ? method.invoke(handler, arguments)
                                : handler.invoke(self, method, arguments));
    }

    private static Type generic(Class<?> type, Class<?> argument) {
        return new ParameterizedTypeImpl(type, argument);
    }

    /** Resolves {@code @EJB} and {@code @Resource} fields. */
    private final class ByType implements InjectionResolver<Object> {

        @Override
        public Object resolve(Injectee field, ServiceHandle<?> root) {
            Object found = locator.getService(field.getRequiredType());
            if (found == null) {
                throw new Unsupported(field.getRequiredType().getTypeName());
            }
            return found;
        }

        @Override
        public boolean isConstructorParameterIndicator() {
            return false;
        }

        @Override
        public boolean isMethodParameterIndicator() {
            return false;
        }
    }
}
