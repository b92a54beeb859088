package io.understudy.devices.store;

import io.understudy.part.store.PartPostgres;
import io.understudy.part.store.SealedSecrets;
import io.understudy.part.store.WritableCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;

/** A PostgreSQL server with the tables of devices. */
public final class DevicePostgres extends PartPostgres {

    public DevicePostgres() throws Exception {
        WritableCopy copy = DeviceTables.writable(this::place);
        copy.connect();
        copy.close();
    }

    /** Returns a key that seals as that of a service does. */
    public SealedSettings seal() throws IOException {
        Path key = Files.createTempFile("understudy-devices-", ".key");
        Files.writeString(key, Base64.getEncoder().encodeToString(new byte[32]));
        try {
            return new SealedSettings(SealedSecrets.read(key, new SecureRandom()));
        } finally {
            Files.delete(key);
        }
    }
}
