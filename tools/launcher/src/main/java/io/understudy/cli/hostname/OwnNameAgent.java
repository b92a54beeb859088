package io.understudy.cli.hostname;

import java.io.ByteArrayOutputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.ProtectionDomain;

/**
 * Java agent for an app server on a host whose name does not resolve. It redirects the app server's
 * calls of {@code InetAddress.getLocalHost()} to {@code getLoopbackAddress()}, which has the same
 * signature and performs no lookup. Classes of the JDK are never changed.
 *
 * <p>This class is alone in the agent's jar, so it must not have nested classes. Tags and offsets
 * are those of the JVM specification, section 4.4.
 */
public final class OwnNameAgent implements ClassFileTransformer {

    private static final byte[] REPLACEMENT = "getLoopbackAddress".getBytes(StandardCharsets.UTF_8);

    private static final int POOL_COUNT_OFFSET = 8;
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int METHOD_REF = 10;
    private static final int NAME_AND_TYPE = 12;

    /** Called by the virtual machine before the app server's main method. */
    public static void premain(String arguments, Instrumentation instrumentation) {
        instrumentation.addTransformer(new OwnNameAgent());
    }

    @Override
    public byte[] transform(
            ClassLoader loader,
            String name,
            Class<?> redefined,
            ProtectionDomain domain,
            byte[] code) {
        if (loader == null || loader == ClassLoader.getPlatformClassLoader()) {
            return null;
        }
        ByteBuffer file = ByteBuffer.wrap(code);
        int[] offsets = constantOffsets(file);
        for (int index = 1; index < offsets.length - 1; index++) {
            if (offsets[index] > 0 && isGetLocalHost(file, offsets, offsets[index])) {
                return redirect(file, offsets, offsets[index]);
            }
        }
        return null;
    }

    /** Returns the offset of each constant by its index, followed by that of the pool's end. */
    private static int[] constantOffsets(ByteBuffer file) {
        int count = file.getChar(POOL_COUNT_OFFSET);
        int[] offsets = new int[count + 1];
        int offset = POOL_COUNT_OFFSET + 2;
        int index = 1;
        while (index < count) {
            offsets[index] = offset;
            int tag = file.get(offset);
            offset +=
                    switch (tag) {
                        case UTF8 -> 3 + file.getChar(offset + 1);
                        case LONG, DOUBLE -> 9;
                        // Class, String, MethodType, Module, Package
                        case 7, 8, 16, 19, 20 -> 3;
                        // MethodHandle
                        case 15 -> 4;
                        default -> 5;
                    };
            index += tag == LONG || tag == DOUBLE ? 2 : 1;
        }
        offsets[count] = offset;
        return offsets;
    }

    private static boolean isGetLocalHost(ByteBuffer file, int[] offsets, int constant) {
        return file.get(constant) == METHOD_REF
                && name(file, offsets, file.getChar(constant + 1)).equals("java/net/InetAddress")
                && name(file, offsets, file.getChar(constant + 3)).equals("getLocalHost");
    }

    /** Returns the name in a Class or NameAndType constant. */
    private static String name(ByteBuffer file, int[] offsets, int index) {
        int text = offsets[file.getChar(offsets[index] + 1)];
        return new String(file.array(), text + 3, file.getChar(text + 1), StandardCharsets.UTF_8);
    }

    /**
     * Appends the new name to the pool and points the method reference at it. The old name stays,
     * because the class may also use it for a method of its own.
     */
    private static byte[] redirect(ByteBuffer file, int[] offsets, int reference) {
        int count = offsets.length - 1;
        int end = offsets[count];
        char descriptor = file.getChar(offsets[file.getChar(reference + 3)] + 3);
        ByteBuffer added = ByteBuffer.allocate(3 + REPLACEMENT.length + 5);
        added.put((byte) UTF8).putChar((char) REPLACEMENT.length).put(REPLACEMENT);
        added.put((byte) NAME_AND_TYPE).putChar((char) count).putChar(descriptor);

        ByteArrayOutputStream changed = new ByteArrayOutputStream();
        changed.write(file.array(), 0, end);
        changed.writeBytes(added.array());
        changed.write(file.array(), end, file.capacity() - end);
        return ByteBuffer.wrap(changed.toByteArray())
                .putChar(POOL_COUNT_OFFSET, (char) (count + 2))
                .putChar(reference + 3, (char) (count + 1))
                .array();
    }
}
