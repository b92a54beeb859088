package io.understudy.storage.adoption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Account;
import io.understudy.text.PhrasedIOException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * Reads a site's configuration files, and copies them to a new standby. Only files that the
 * server's own account could read are read, since this node runs as root.
 */
public record ConfigurationFiles(ServerLayout layout) {

    private static final int MAX_BYTES = 1024 * 1024;
    private static final int MAX_FILES = 200;

    /** A file as it is sent; the name is relative to the main file's directory. */
    public record Sent(String name, String permissions, String text) {}

    /** Returns a file's text, with a character for each byte. */
    public String read(Path file) throws IOException {
        PosixFileAttributes is = Files.readAttributes(file, PosixFileAttributes.class);
        if (!is.isRegularFile() || is.size() > MAX_BYTES) {
            throw new PhrasedIOException("storage.not-a-configuration", file);
        }
        if (layout.account().filter(account -> !mayRead(account, is)).isPresent()) {
            throw new AccessDeniedException(
                    file.toString(), null, "the server's account cannot read it");
        }
        return Files.readString(file, ISO_8859_1);
    }

    private static boolean mayRead(Account account, PosixFileAttributes is) {
        return is.permissions().contains(PosixFilePermission.OTHERS_READ)
                || is.owner().getName().equals(account.user())
                || (is.group().getName().equals(account.group())
                        && is.permissions().contains(PosixFilePermission.GROUP_READ));
    }

    /** Returns the files of an included directory, in the order in which servers read them. */
    public static List<Path> in(Path directory, String extension) throws IOException {
        return DurableFile.list(directory).stream()
                .filter(Files::isRegularFile)
                .filter(file -> file.getFileName().toString().endsWith(extension))
                .filter(file -> !file.getFileName().toString().startsWith("."))
                .toList();
    }

    /** Writes those of the files that are below the main file's directory and not in the data. */
    public void send(Collection<Path> files, OutputStream stream) throws IOException {
        Path base = layout.configFile().getParent();
        List<Path> shared =
                files.stream()
                        .map(Path::normalize)
                        .filter(file -> file.startsWith(base) && !file.startsWith(layout.data()))
                        .filter(Files::isRegularFile)
                        .distinct()
                        .toList();
        DataOutputStream out = new DataOutputStream(stream);
        out.writeInt(shared.size());
        for (Path file : shared) {
            byte[] content = read(file).getBytes(ISO_8859_1);
            out.writeUTF(base.relativize(file).toString());
            out.writeUTF(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            out.writeInt(content.length);
            out.write(content);
        }
    }

    /** Reads what {@link #send} wrote, and nothing beyond it. */
    public static List<Sent> receive(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(stream);
        List<Sent> files = new ArrayList<>();
        int count = bounded(in.readInt(), MAX_FILES);
        for (int i = 0; i < count; i++) {
            String name = in.readUTF();
            String permissions = in.readUTF();
            byte[] content = new byte[bounded(in.readInt(), MAX_BYTES)];
            in.readFully(content);
            files.add(new Sent(name, permissions, new String(content, ISO_8859_1)));
        }
        return files;
    }

    private static int bounded(int number, int limit) throws IOException {
        if (number < 0 || number > limit) {
            throw new PhrasedIOException("storage.configuration-damaged");
        }
        return number;
    }

    /** Replaces the files that differ. The former ones are saved below {@code backup} first. */
    public void install(List<Sent> files, Path backup) throws IOException {
        for (Sent sent : files) {
            Path file = target(sent.name());
            byte[] content = sent.text().getBytes(ISO_8859_1);
            boolean exists = Files.exists(file);
            if (exists && Arrays.equals(Files.readAllBytes(file), content)) {
                continue;
            }
            if (exists) {
                Path saved = backup.resolve(sent.name());
                DurableFile.makeDirectories(saved.getParent());
                DurableFile.replace(saved, Files.readAllBytes(file));
            }
            PosixFileAttributes former =
                    Files.readAttributes(
                            exists ? file : file.getParent(), PosixFileAttributes.class);
            Files.deleteIfExists(file.resolveSibling(file.getFileName() + ".new"));
            DurableFile.replace(file, content);
            Files.setPosixFilePermissions(
                    file, PosixFilePermissions.fromString(sent.permissions()));
            if (layout.account().isPresent()) {
                new Account(former.owner().getName(), layout.account().get().group()).own(file);
            }
        }
    }

    /** Follows only root's symbolic links, such as Debian's my.cnf. */
    private Path target(String name) throws IOException {
        Path base = layout.configFile().getParent().toRealPath();
        Path file = base.resolve(name).normalize();
        Path existing = file.getParent();
        while (existing.startsWith(base) && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (!existing.toRealPath().startsWith(base)) {
            throw new PhrasedIOException("storage.configuration-outside", name, base);
        }
        Files.createDirectories(file.getParent());
        if (!Files.isSymbolicLink(file)) {
            return file;
        }
        if (!Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).getName().equals("root")) {
            throw new PhrasedIOException("storage.symbolic-link", file);
        }
        return file.toRealPath();
    }
}
