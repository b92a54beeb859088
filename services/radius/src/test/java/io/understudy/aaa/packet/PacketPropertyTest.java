package io.understudy.aaa.packet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules that hold for every packet, shown with many made from a seed that each failure names. */
class PacketPropertyTest {

    private static final int PACKETS = 20_000;
    private static final byte[] SECRET = {'s'};

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyBytesAreAPacketOrRefused(long seed) {
        Random random = new Random(seed);
        int packets = 0;
        for (int i = 0; i < PACKETS; i++) {
            byte[] bytes = new byte[random.nextInt(120)];
            random.nextBytes(bytes);
            if (bytes.length > 3 && random.nextBoolean()) {
                bytes[2] = 0;
                bytes[3] = (byte) (bytes.length - random.nextInt(3));
            }
            try {
                Packet packet = Packet.read(ByteBuffer.wrap(bytes));
                packets++;
                Proof.hasMessageAuthenticator(packet, SECRET);
                packet.joined(Attribute.EAP_MESSAGE);
                for (Attribute attribute : packet.attributes()) {
                    assertTrue(attribute.value().length <= 253, "seed " + seed);
                }
            } catch (MalformedPacketException refused) {
                assertTrue(refused.getMessage().length() > 5);
            }
        }
        assertTrue(packets > 10, "the seed makes too few packets: " + packets);
    }

    @ParameterizedTest
    @ValueSource(longs = {4, 5})
    void whatIsWrittenIsReadBack(long seed) throws MalformedPacketException {
        Random random = new Random(seed);
        RadiusRequests requests = new RadiusRequests(new Random(seed), "s");
        for (int i = 0; i < 2_000; i++) {
            Attribute proxy = attribute(random, 0, Attribute.PROXY_STATE);
            Packet request =
                    Packet.read(
                            ByteBuffer.wrap(
                                    requests.login(
                                            true,
                                            requests.authenticator(),
                                            proxy,
                                            RadiusRequests.text(Attribute.USER_NAME, "a"))));
            assertTrue(Proof.hasMessageAuthenticator(request, SECRET));
            List<Attribute> told = new ArrayList<>();
            for (int n = random.nextInt(20); n > 0; n--) {
                told.add(attribute(random, random.nextInt(3) * 9, 1 + random.nextInt(20)));
            }
            byte[] bytes = Proof.answer(request, Packet.ACCESS_ACCEPT, told, SECRET);
            Packet answer = Packet.read(ByteBuffer.wrap(bytes));
            List<Attribute> read = answer.attributes();
            assertEquals(Attribute.MESSAGE_AUTHENTICATOR, read.get(0).type());
            assertArrayEquals(proxy.value(), read.get(read.size() - 1).value());
            assertEquals(told.size() + 2, read.size(), "seed " + seed);
            for (int n = 0; n < told.size(); n++) {
                assertEquals(told.get(n).vendor(), read.get(n + 1).vendor());
                assertEquals(told.get(n).type(), read.get(n + 1).type());
                assertArrayEquals(told.get(n).value(), read.get(n + 1).value());
            }
        }
    }

    private static Attribute attribute(Random random, int vendor, int type) {
        byte[] value = new byte[1 + random.nextInt(60)];
        random.nextBytes(value);
        return new Attribute(vendor, type, value);
    }

    @Test
    void aPacketThatIsCutOffAnywhereIsRefused() {
        byte[] whole =
                new RadiusRequests(new Random(6), "s")
                        .login(
                                true,
                                new byte[16],
                                RadiusRequests.text(1, "alice"),
                                new Attribute(9, 1, new byte[5]));
        for (int length = 0; length < whole.length; length++) {
            ByteBuffer cut = ByteBuffer.wrap(whole, 0, length);
            assertThrows(MalformedPacketException.class, () -> Packet.read(cut));
        }
    }

    @Test
    void anAnswerIsNeverLongerThanAPacketMayBe() throws MalformedPacketException {
        Packet request =
                Packet.read(
                        ByteBuffer.wrap(
                                new RadiusRequests(new Random(7), "s")
                                        .login(
                                                false,
                                                new byte[16],
                                                RadiusRequests.text(Attribute.PROXY_STATE, "p"))));
        List<Attribute> told = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            told.add(RadiusRequests.text(Attribute.REPLY_MESSAGE, "x".repeat(253)));
        }
        byte[] answer = Proof.answer(request, Packet.ACCESS_ACCEPT, told, SECRET);
        assertTrue(answer.length <= Packet.LONGEST);
        Packet read = Packet.read(ByteBuffer.wrap(answer));
        assertEquals("p", read.text(Attribute.PROXY_STATE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "aabbccddeeff",
                "AA-BB-CC-DD-EE-FF",
                "aa:bb:cc:dd:ee:ff",
                "aabb.ccdd.eeff",
                "AABB-CCDD-EEFF",
                "aabbcc-ddeeff"
            })
    void sixSpellingsAreOneAddress(String text) {
        assertEquals("aabbccddeeff", MacAddress.read(text).orElseThrow().digits());
        assertTrue(MacAddress.read(text).orElseThrow().spellings().contains(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "aabbccddeef",
                "aa-bb:cc-dd-ee-ff",
                "aabb.ccdd.eefg",
                "alice",
                "",
                "aabbccddeeff0"
            })
    void otherTextIsNone(String text) {
        assertTrue(MacAddress.read(text).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.300", "10.0.0.0/33", "host", "10.0.0.0/", "1.2.3", "::1/129"})
    void aRangeIsOneOrNothing(String text) {
        assertTrue(AddressRange.read(text).isEmpty());
    }
}
