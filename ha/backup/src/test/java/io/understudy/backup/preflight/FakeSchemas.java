package io.understudy.backup.preflight;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.copy.HostFacts;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Snapshots;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/** A node's engine for trials: it gives one schema, and fails where it is told to. */
class FakeSchemas implements EngineSource, Snapshots {

    static final String SCHEMA = "CREATE TABLE device (id INT)";

    /** The engine's answer instead of what it says of itself. */
    EngineException refusesToSay;

    /** The engine's answer instead of its schema. */
    EngineException refusesToDump;

    /** The engine's answer at the end of a load. */
    EngineException refusesToLoad;

    /** The schema that was loaded last. */
    String loaded;

    /** How often something that was loaded was dropped again. */
    int dropped;

    @Override
    public Snapshots engine(ColdDatabase database) {
        return this;
    }

    @Override
    public Access access(ColdDatabase database) {
        return new Access(database.name(), "/srv", 0, "nms", "", Path.of("scratch"));
    }

    @Override
    public Dump outline(Access access) throws EngineException {
        if (refusesToDump != null) {
            throw refusesToDump;
        }
        return new Dump() {
            @Override
            public InputStream content() {
                return new ByteArrayInputStream(SCHEMA.getBytes(StandardCharsets.UTF_8));
            }

            @Override
            public Map<String, Long> finish() {
                return Map.of();
            }

            @Override
            public void close() {
                // A fake runs no program.
            }
        };
    }

    @Override
    public LoadingDump load(Access access, Beside into) {
        if (into != Beside.TRIAL) {
            throw new AssertionError("a trial has a database of its own");
        }
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        return new LoadingDump() {
            @Override
            public OutputStream content() {
                return content;
            }

            @Override
            public void finish() throws EngineException {
                loaded = content.toString(StandardCharsets.UTF_8);
                if (refusesToLoad != null) {
                    throw refusesToLoad;
                }
            }

            @Override
            public void close() {
                // A fake runs no program.
            }
        };
    }

    @Override
    public Map<String, Long> rows(Access access, Beside which) {
        return Map.of("device", 0L);
    }

    @Override
    public void drop(Access access, Beside which) {
        dropped++;
    }

    @Override
    public HostFacts.Engine facts(ColdDatabase database) throws EngineException {
        if (refusesToSay != null) {
            throw refusesToSay;
        }
        return PreflightTest.GOOD;
    }

    @Override
    public HostFacts.Engine facts(Access access) {
        throw live();
    }

    @Override
    public Dump dump(Access access) {
        throw live();
    }

    @Override
    public void swap(Access access, Consumer<String> ended) {
        throw live();
    }

    @Override
    public void back(Access access, Consumer<String> ended) {
        throw live();
    }

    @Override
    public boolean has(Access access, Beside which) {
        return false;
    }

    private static AssertionError live() {
        return new AssertionError("a trial does not touch what is live");
    }
}
