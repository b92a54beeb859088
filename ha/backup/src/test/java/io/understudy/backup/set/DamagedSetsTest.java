package io.understudy.backup.set;

import static io.understudy.backup.set.SetFolderTest.refused;
import static io.understudy.backup.set.SetSamples.DATABASE;
import static io.understudy.backup.set.SetSamples.IMC;
import static io.understudy.backup.set.SetSamples.TAKEN;
import static io.understudy.backup.set.SetSamples.dump;
import static io.understudy.backup.set.SetSamples.id;
import static io.understudy.backup.set.SetSamples.origin;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import com.sun.management.ThreadMXBean;
import io.understudy.backup.set.SetException.Kind;
import io.understudy.cluster.tls.NativeCrypto;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing but what was sealed is ever taken for a set. */
class DamagedSetsTest {

    private static final System.Logger LOG = System.getLogger(DamagedSetsTest.class.getName());
    private static final int SETS = 1000;
    private static final long MOST_ALLOCATED = 16L << 20;
    private static final String[] FILES = {"manifest", "blocks", "data"};

    @TempDir Path root;
    private Optional<SetKey> key;
    private SetFolder folder;
    private Path plain;
    private Path sibling;
    private Path encrypted;
    private Path foreign;

    @BeforeEach
    void someSetsAreMade() throws IOException {
        key = Optional.of(SetSamples.key(root, "a"));
        plain = made(SetSamples.SEAL, Optional.empty(), 1);
        sibling = made(SetSamples.SEAL, Optional.empty(), 2);
        encrypted = made(SetSamples.SEAL, key, 3);
        foreign = made(SetSamples.OTHER_CLUSTER, Optional.empty(), 1);
        folder = new SetFolder(root.resolve("tried"), SetSamples.SEAL, key, System::nanoTime);
    }

    private Path made(SetSeal seal, Optional<SetKey> with, int number) throws IOException {
        Path place = root.resolve("made" + seal + number);
        SetFolder maker = new SetFolder(place, seal, with, System::nanoTime);
        SetSamples.write(maker, id(number), dump(2 * Block.RAW + 1000 * number, number));
        return place.resolve("imc/aclm_db/" + id(number));
    }

    /** Puts the files there as set {@code id(1)}, or {@code id(3)} for the encrypted one. */
    private SetId place(Path from, SetId id) throws IOException {
        Path to = root.resolve("tried/imc/aclm_db/" + id);
        if (Files.exists(to)) {
            for (String file : FILES) {
                Files.deleteIfExists(to.resolve(file));
            }
        }
        Files.createDirectories(to);
        for (String file : FILES) {
            Files.copy(from.resolve(file), to.resolve(file));
        }
        return id;
    }

    @Test
    void noneOfAThousandDamagedSetsIsAccepted() throws IOException {
        long seed = Long.getLong("understudy.seed", new Random().nextLong());
        LOG.log(System.Logger.Level.INFO, "-Dunderstudy.seed={0}", Long.toString(seed));
        Random random = new Random(seed);
        Map<Kind, Integer> kinds = new EnumMap<>(Kind.class);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (int i = 0; i < SETS; i++) {
            boolean secret = random.nextInt(4) == 0;
            SetId id = place(secret ? encrypted : plain, id(secret ? 3 : 1));
            String what = "seed " + seed + ", set " + i + ": " + damage(id, random);
            long before = threads.getCurrentThreadAllocatedBytes();
            SetException refusal = null;
            try {
                SetSamples.verify(folder, IMC, DATABASE, id);
            } catch (SetException e) {
                refusal = e;
            }
            long allocated = threads.getCurrentThreadAllocatedBytes() - before;
            assertNotNull(refusal, what + " was accepted");
            assertTrue(allocated < MOST_ALLOCATED, what + " allocated " + allocated);
            kinds.merge(refusal.kind(), 1, Integer::sum);
        }
        LOG.log(System.Logger.Level.INFO, "refused: {0}", kinds);
        assertTrue(kinds.size() >= 5, kinds.toString());
    }

    /** Damages the set in one of many ways and says how. */
    private String damage(SetId id, Random random) throws IOException {
        Path set = root.resolve("tried/imc/aclm_db/" + id);
        String name = FILES[random.nextInt(FILES.length)];
        Path file = set.resolve(name);
        byte[] was = Files.readAllBytes(file);
        byte[] now = was.clone();
        int at = random.nextInt(was.length);
        int way = random.nextInt(10);
        switch (way) {
            case 0, 1 -> now[at] ^= (byte) (1 << random.nextInt(8));
            case 2 -> now = Arrays.copyOf(was, at);
            case 3 -> now = Arrays.copyOf(was, was.length + 1 + random.nextInt(5000));
            case 4 -> {
                byte[] noise = new byte[1 + random.nextInt(Math.min(400, was.length - at))];
                random.nextBytes(noise);
                noise[0] = (byte) ~was[at];
                System.arraycopy(noise, 0, now, at, noise.length);
            }
            case 5 -> now = Files.readAllBytes(sibling.resolve(name));
            case 6 -> now = Files.readAllBytes(foreign.resolve("manifest"));
            case 7 -> {
                return "blocks change places, " + swap(set, random);
            }
            case 8 -> {
                return "block of another set, " + splice(set, random);
            }
            default -> {
                Files.delete(file);
                return "without " + name;
            }
        }
        assertTrue(!Arrays.equals(was, now), "no damage");
        Files.write(file, now);
        return "way " + way + " at " + at + " of " + name;
    }

    /** Lets two blocks change places, in the list too. */
    private static String swap(Path set, Random random) throws IOException {
        byte[] list = Files.readAllBytes(set.resolve("blocks"));
        byte[] data = Files.readAllBytes(set.resolve("data"));
        int first = ByteBuffer.wrap(list).getInt(8);
        int second = ByteBuffer.wrap(list).getInt(BlockEntry.BYTES + 8);
        boolean listToo = random.nextBoolean();
        if (listToo) {
            rotate(list, 0, BlockEntry.BYTES, BlockEntry.BYTES);
            Files.write(set.resolve("blocks"), list);
        }
        rotate(data, 0, first, second);
        Files.write(set.resolve("data"), data);
        return "list too: " + listToo;
    }

    private static void rotate(byte[] bytes, int at, int first, int second) {
        byte[] head = Arrays.copyOfRange(bytes, at, at + first);
        System.arraycopy(bytes, at + first, bytes, at, second);
        System.arraycopy(head, 0, bytes, at + second, first);
    }

    /** Puts blocks of another good set there, with their entries, under this one's manifest. */
    private String splice(Path set, Random random) throws IOException {
        boolean manifestToo = random.nextInt(4) == 0;
        Files.write(set.resolve("data"), Files.readAllBytes(sibling.resolve("data")));
        Files.write(set.resolve("blocks"), Files.readAllBytes(sibling.resolve("blocks")));
        if (manifestToo) {
            Files.write(set.resolve("manifest"), Files.readAllBytes(sibling.resolve("manifest")));
        }
        return "manifest too: " + manifestToo;
    }

    @Test
    void aSetThatAnotherClusterSealedIsNamedSo() throws IOException {
        SetId id = place(foreign, id(1));
        assertEquals(
                Kind.OTHER_CLUSTER, refused(() -> SetSamples.verify(folder, IMC, DATABASE, id)));
    }

    @Test
    void aSetInAnothersPlaceIsNamedSo() throws IOException {
        SetId id = place(sibling, id(1));
        assertEquals(Kind.MISPLACED, refused(() -> SetSamples.verify(folder, IMC, DATABASE, id)));
    }

    /** Only a member can seal; even its sets may not hold more than they say. */
    @Test
    void aBlockThatGrowsBeyondItsSizeIsRefused() throws IOException {
        SetId id = place(plain, id(1));
        byte[] bomb = Zstd.compress(new byte[64 << 20]);
        byte[] hash = NativeCrypto.sha256().digest(bomb);
        ByteBuffer list = ByteBuffer.allocate(BlockEntry.BYTES);
        new BlockEntry(BlockEntry.ZSTD, Block.RAW, bomb.length, hash).write(list);
        Manifest manifest =
                new Manifest(
                        id,
                        origin(),
                        1,
                        Block.RAW,
                        bomb.length,
                        HexFormat.of().formatHex(NativeCrypto.sha256().digest(list.array())),
                        null,
                        Map.of(),
                        TAKEN);
        Path set = root.resolve("tried/imc/aclm_db/" + id);
        Files.write(set.resolve("data"), bomb);
        Files.write(set.resolve("blocks"), list.array());
        Files.write(set.resolve("manifest"), SetDirectory.seal(SetSamples.SEAL, manifest));
        assertEquals(Kind.DAMAGED, refused(() -> SetSamples.verify(folder, IMC, DATABASE, id)));
    }
}
