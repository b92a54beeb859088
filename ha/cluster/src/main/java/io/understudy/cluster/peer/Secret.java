package io.understudy.cluster.peer;

import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.core.config.parse.SavedText;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the members of a cluster share. Nothing ever uses the content itself: every use derives its
 * own key, so that what leaks in one place opens no other. A line {@code nodes ...} at the end of
 * the file is another secret, which only nodes have: so the disk of a witness opens no data.
 */
public final class Secret {

    /**
     * A secret's content must have at least this many bytes, white space at the ends not counted.
     */
    public static final int MINIMUM_BYTES = 32;

    private static final int MAXIMUM_BYTES = 4096;
    private static final Set<PosixFilePermission> OWNER_ONLY =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    /** A former secret may have the word within its line, and blanks. */
    private static final Pattern BOTH =
            Pattern.compile("(?s)(.*\\S)\\s*\\n\\s*nodes (\\S[^\\n]{30,}\\S)");

    private static final Pattern CUT = Pattern.compile("(?s).*\\S\\s*\\n\\s*nodes(\\s.*)?");

    private final byte[] content;
    private final Optional<Secret> ofNodes;

    private Secret(byte[] content, Optional<Secret> ofNodes) {
        this.content = content;
        this.ofNodes = ofNodes;
    }

    /** Returns a new secret as a node's file has it, with what only nodes have. */
    public static String fresh() {
        return random() + "\nnodes " + random();
    }

    private static String random() {
        byte[] random = new byte[MINIMUM_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /**
     * Returns what a witness gets of a secret: it votes, and needs no key to anything that is kept.
     *
     * @param file the text of a node's file
     */
    public static String forWitness(String file) {
        Matcher both = BOTH.matcher(file.strip());
        return both.matches() ? both.group(1) : file;
    }

    /**
     * Returns what only nodes have; empty in a cluster that was made without it, or on a witness.
     */
    Optional<Secret> onlyOfNodes() {
        return ofNodes;
    }

    /**
     * Returns what only nodes share, for all that is kept: passwords, people, the authority of
     * HTTPS. In a cluster that was made without it this is the secret itself.
     */
    public Secret ofNodes() {
        return ofNodes.orElse(this);
    }

    /**
     * Reads a secret file.
     *
     * @param file a regular file that only its owner can read
     * @return the secret
     * @throws SecretException if the file is missing, readable by others, or too short; the message
     *     names the mend
     */
    public static Secret load(Path file) {
        String what = "The cluster's secret file " + file;
        try {
            if (!Files.isRegularFile(file)) {
                throw new SecretException(
                        what
                                + " does not exist or is not a file. Copy it from another member,"
                                + " or make the first one with: (umask 077; openssl rand -hex 32 > "
                                + ShellWord.of(file)
                                + ")");
            }
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            if (!OWNER_ONLY.containsAll(permissions)) {
                throw new SecretException(
                        "%s has permissions %s and others may read it. Run: chmod 600 %s"
                                .formatted(
                                        what,
                                        PosixFilePermissions.toString(permissions),
                                        ShellWord.of(file)));
            }
            if (Files.size(file) > MAXIMUM_BYTES) {
                throw new SecretException(
                        "%s is larger than %d bytes and cannot be one. Check cluster.secret-file."
                                .formatted(what, MAXIMUM_BYTES));
            }
            return of(Files.readAllBytes(file), what);
        } catch (IOException e) {
            throw new SecretException(
                    "%s cannot be read (%s). Make it readable for the user that runs Understudy."
                            .formatted(what, e.getMessage()),
                    e);
        }
    }

    /**
     * Makes a secret from bytes at hand, for members that live in one process and for tests.
     *
     * @param content at least {@link #MINIMUM_BYTES} bytes
     * @throws SecretException if it is too short
     */
    public static Secret of(byte[] content) {
        return of(content, "The cluster's secret");
    }

    private static Secret of(byte[] content, String what) {
        String text = new String(SavedText.secret(content), StandardCharsets.ISO_8859_1);
        Matcher both = BOTH.matcher(text);
        Optional<Secret> ofNodes =
                both.matches()
                        ? Optional.of(new Secret(bytes(both.group(2)), Optional.empty()))
                        : Optional.empty();
        if (ofNodes.isEmpty() && CUT.matcher(text).matches()) {
            throw new SecretException(
                    "%s has a line 'nodes' without %d characters after it. Copy the file from the other node."
                            .formatted(what, MINIMUM_BYTES));
        }
        byte[] trimmed = bytes(forWitness(text));
        if (trimmed.length < MINIMUM_BYTES) {
            String mend = "Write a new one on every member, for example with: openssl rand -hex 32";
            throw new SecretException(
                    "%s has %d bytes; at least %d are needed. %s"
                            .formatted(what, trimmed.length, MINIMUM_BYTES, mend));
        }
        return new Secret(trimmed, ofNodes);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Makes a new random secret file with permissions 0600.
     *
     * @param file must not exist
     * @return the secret that was written
     * @throws SecretException if the file exists or cannot be written
     */
    public static Secret create(Path file) {
        byte[] text = bytes(fresh() + "\n");
        try (var channel =
                Files.newByteChannel(
                        file,
                        EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(OWNER_ONLY))) {
            channel.write(java.nio.ByteBuffer.wrap(text));
        } catch (IOException e) {
            boolean there = Files.exists(file, LinkOption.NOFOLLOW_LINKS);
            String mend =
                    "Remove it if no member uses it any more, or name another cluster.secret-file.";
            throw new SecretException(
                    "The cluster's secret file %s cannot be made (%s). %s"
                            .formatted(file, there ? "it exists already" : e.getMessage(), mend),
                    e);
        }
        return of(text);
    }

    /**
     * Returns the key for one purpose: HMAC-SHA-256 of the purpose under the secret (RFC 2104).
     *
     * @param purpose what the key is for; different purposes give independent keys
     * @return 32 bytes, the same on every member
     */
    public byte[] derive(String purpose) {
        return NativeCrypto.hmac(content, purpose.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns {@link #derive} as 64 hexadecimal digits, for passwords. */
    public String deriveHex(String purpose) {
        return HexFormat.of().formatHex(derive(purpose));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Secret that
                && java.security.MessageDigest.isEqual(content, that.content)
                && ofNodes.equals(that.ofNodes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(derive("hashCode"));
    }

    /** Says nothing of the content. */
    @Override
    public String toString() {
        return "Secret[hidden]";
    }
}
