package io.understudy.cli.hostname;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class OwnNameAgentTest {

    private static final ClassLoader APPLICATION = OwnNameAgentTest.class.getClassLoader();

    private final OwnNameAgent agent = new OwnNameAgent();

    /** Declares both method names itself, and has constants that take two slots of the pool. */
    public static final class Caller implements Callable<InetAddress> {

        public static final long WIDE = 1L << 40;
        public static final double FRACTION = 0.25;

        public static InetAddress getLocalHost() throws UnknownHostException {
            return InetAddress.getLocalHost();
        }

        public static InetAddress getLoopbackAddress() {
            throw new AssertionError("the class's own methods must keep their names");
        }

        @Override
        public InetAddress call() throws UnknownHostException {
            return getLocalHost();
        }
    }

    private static final class Loader extends ClassLoader {
        Class<?> define(byte[] code) {
            return defineClass(null, code, 0, code.length);
        }
    }

    @Test
    void redirectsTheCallAndKeepsMethodsOfTheSameName() throws Exception {
        Class<?> changed = new Loader().define(transform(APPLICATION, Caller.class));

        Object address = ((Callable<?>) changed.getConstructor().newInstance()).call();

        assertSame(InetAddress.getLoopbackAddress(), address);
        assertEquals(InetAddress.class, changed.getMethod("getLocalHost").getReturnType());
    }

    @Test
    void leavesClassesOfTheJdkUnchanged() throws IOException {
        assertNull(transform(null, InetAddress.class));
        assertNull(transform(null, Caller.class));
        assertNull(transform(ClassLoader.getPlatformClassLoader(), Caller.class));
    }

    @Test
    void leavesClassesWithoutTheCallUnchanged() throws IOException {
        assertNull(transform(APPLICATION, OwnNameAgentTest.class));
    }

    private byte[] transform(ClassLoader loader, Class<?> type) throws IOException {
        String name = type.getName().replace('.', '/');
        try (InputStream code = type.getResourceAsStream("/" + name + ".class")) {
            return agent.transform(loader, name, null, null, code.readAllBytes());
        }
    }
}
