package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.core.config.parse.SavedText;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Set;

/** The key that sets are encrypted with where they are kept. The same file is on both nodes. */
public final class SetKey {

    private static final int FEWEST = 32;
    private static final int MOST = 4096;
    private static final Set<PosixFilePermission> OWNER_ONLY =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private final byte[] content;
    private final String id;

    private SetKey(byte[] content) {
        this.content = content;
        this.id = HexFormat.of().formatHex(derive("id"), 0, 8);
    }

    /**
     * Reads a key file: any text of at least 32 characters, white space at the ends not counted.
     *
     * @throws SetException if it is missing, too short or open to others
     */
    public static SetKey load(Path file) throws SetException {
        try {
            if (!OWNER_ONLY.containsAll(Files.getPosixFilePermissions(file))) {
                throw unusable(file, Phrase.of("heard.copy-key-open", file), null);
            }
            if (Files.size(file) > MOST) {
                throw unusable(file, Phrase.of("heard.copy-key-long", file, MOST), null);
            }
            byte[] text = SavedText.secret(Files.readAllBytes(file));
            if (text.length < FEWEST) {
                throw unusable(file, Phrase.of("heard.copy-key-short", file, FEWEST), null);
            }
            return new SetKey(text);
        } catch (SetException e) {
            throw e;
        } catch (IOException e) {
            throw unusable(file, Phrase.of("heard.copy-key-unread", file, e), e);
        }
    }

    private static SetException unusable(Path file, Phrase why, Throwable cause) {
        return new SetException(
                Kind.OTHER_KEY, why, Phrase.of("heard.do-key", ShellWord.of(file)), cause);
    }

    /** Returns by what the key is told from others; says nothing of it. */
    public String id() {
        return id;
    }

    /** Returns the 32 bytes that are used for one set only. */
    byte[] of(SetId set) {
        return derive("set " + set);
    }

    private byte[] derive(String purpose) {
        return NativeCrypto.hmac(content, purpose.getBytes(StandardCharsets.US_ASCII));
    }

    /** Says nothing of the key. */
    @Override
    public String toString() {
        return "SetKey[" + id + "]";
    }
}
