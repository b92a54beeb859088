package io.understudy.host.process;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What some processes have open now.
 *
 * @param written the regular files that are open for writing
 * @param sockets by inode
 * @param users of the processes
 */
public record OpenFiles(Set<Path> written, Set<String> sockets, Set<Integer> users) {

    private static final int MAX_PROCESSES = 100;
    private static final int MAX_DESCRIPTORS = 2_000;

    public static OpenFiles of(List<Long> processes) {
        OpenFiles found = new OpenFiles(new TreeSet<>(), new HashSet<>(), new HashSet<>());
        processes.stream().limit(MAX_PROCESSES).forEach(found::add);
        return found;
    }

    private void add(long pid) {
        Path process = Path.of("/proc/" + pid);
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            users.add((Integer) Files.getAttribute(process, "unix:uid"));
            Iterator<Path> next = descriptors.iterator();
            for (int count = 0; count < MAX_DESCRIPTORS && next.hasNext(); count++) {
                add(next.next());
            }
        } catch (IOException | DirectoryIteratorException ended) {
            // The others go on.
        }
    }

    private void add(Path descriptor) {
        try {
            Path target = Files.readSymbolicLink(descriptor);
            String name = target.toString();
            if (name.startsWith("socket:[")) {
                sockets.add(name.substring("socket:[".length(), name.length() - 1));
            } else if (target.isAbsolute()
                    && !name.startsWith("/dev/")
                    && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE)
                    && Files.isRegularFile(target)) {
                written.add(target);
            }
        } catch (IOException closed) {
            // The process goes on working meanwhile.
        }
    }
}
