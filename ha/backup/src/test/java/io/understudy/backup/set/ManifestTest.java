package io.understudy.backup.set;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cluster.peer.PeerJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Sets outlive the version that made them, and two versions send them to one another. */
class ManifestTest {

    private static final String HASH = "0f".repeat(32);
    private static final String WRITTEN =
            """
            {"id":"20261218T040000123Z-alpha-0001",\
            "origin":{"cluster":"office","instance":"imc","database":"aclm_db",\
            "engine":"POSTGRESQL","engineVersion":"15.14","productVersion":"0.1.0",\
            "from":"alpha","epoch":7,"taken":"2026-12-18T04:00:00.123Z","run":"run-1",\
            "traits":{"encoding":"UTF8"}},\
            "blocks":1,"rawBytes":9,"storedBytes":20,"blocksHash":"HASH","keyId":null,\
            "rows":{"public.acl":3},"ended":"2026-12-18T04:00:09.123Z"}"""
                    .replace("HASH", HASH);

    @Test
    void isWrittenAndReadInPlainTexts() throws IOException {
        Manifest manifest =
                new Manifest(
                        SetSamples.id(1),
                        SetSamples.origin(),
                        1,
                        9,
                        20,
                        HASH,
                        null,
                        Map.of("public.acl", 3L),
                        SetSamples.TAKEN.plusSeconds(9));
        assertEquals(WRITTEN, new String(PeerJson.write(manifest), StandardCharsets.UTF_8));
        byte[] kept = WRITTEN.getBytes(StandardCharsets.UTF_8);
        assertEquals(manifest, PeerJson.read(kept, Manifest.class));
    }
}
