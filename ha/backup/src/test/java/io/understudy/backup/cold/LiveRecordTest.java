package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.backup.cold.LiveRecord.Live;
import io.understudy.core.instance.InstanceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveRecordTest {

    private static final InstanceName IMC = InstanceName.of("imc");
    private static final Live LIVE =
            new Live(
                    "20261218T030000000Z-alpha-0001",
                    "2026-12-18T03:00:00Z",
                    4,
                    true,
                    Live.UNKNOWN);

    @TempDir Path directory;

    @Test
    void knowsNothingOfADatabaseThatWasNeverRestored() throws IOException {
        assertEquals(Live.UNKNOWN, new LiveRecord(directory).of(IMC, "ead"));
    }

    @Test
    void whatWasBeingPutInItsPlaceIsKnownAfterAKill() throws IOException {
        new LiveRecord(directory).keep(IMC, "ead", LIVE);
        assertEquals(LIVE, new LiveRecord(directory).of(IMC, "ead"));
        assertEquals(Live.UNKNOWN, new LiveRecord(directory).of(IMC, "vlan_db"));
    }

    @Test
    void aDamagedRecordIsNoRecordOfNothing() throws IOException {
        LiveRecord record = new LiveRecord(directory);
        record.keep(IMC, "ead", LIVE);
        Files.writeString(directory.resolve("imc").resolve("ead.json"), "{");
        assertThrows(IOException.class, () -> record.of(IMC, "ead"));
    }
}
