package io.understudy.ejb.aaa.pool;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.part.control.ServiceException;
import java.math.BigInteger;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Consecutive IPv4 addresses, or consecutive IPv6 prefixes of one length.
 *
 * @param bits 32 or 128
 * @param length the prefix length of each entry
 */
record PoolRange(BigInteger first, BigInteger last, int bits, int length) {

    /** The most entries that one request adds. */
    static final int MAX_SIZE = 65_536;

    /**
     * Parses an address, {@code FIRST-LAST} or a network. Of an IPv4 network the first and last
     * address are left out, as hosts cannot have them.
     *
     * @param prefixLength the size of the parts of an IPv6 network; null for the network itself
     */
    static PoolRange parse(String written, Integer prefixLength) throws ServiceException {
        String text =
                Normalizer.normalize(Objects.toString(written, ""), Normalizer.Form.NFKC).strip();
        List<PoolRange> ends = new ArrayList<>();
        for (String end : text.split("[-~\u2013]", -1)) {
            ends.add(entry(end).orElseThrow(() -> invalid("aaa-pool-range", text)));
        }
        PoolRange from = ends.get(0);
        PoolRange to = ends.get(ends.size() - 1);
        if (ends.size() > 2
                || from.bits != to.bits
                || from.length != to.length
                || from.first.compareTo(to.first) > 0) {
            throw invalid("aaa-pool-range", text);
        }
        BigInteger end = to.first.add(to.step());
        if (from.bits == 32) {
            if (prefixLength != null) {
                throw invalid("aaa-pool-length", text);
            }
            BigInteger margin = from.length < 31 ? BigInteger.ONE : BigInteger.ZERO;
            return new PoolRange(
                    from.first.add(margin), end.subtract(BigInteger.ONE).subtract(margin), 32, 32);
        }
        int length = Objects.requireNonNullElse(prefixLength, from.length);
        if (length < from.length || length > 127) {
            throw invalid("aaa-pool-length", text);
        }
        return new PoolRange(
                from.first, end.subtract(BigInteger.ONE.shiftLeft(128 - length)), 128, length);
    }

    /** Reads one address or prefix; empty if it is none, or has bits set behind its length. */
    static Optional<PoolRange> entry(String text) {
        return AddressRange.read(text)
                .filter(
                        range ->
                                Arrays.equals(
                                        range.first(),
                                        AddressRange.address(text.strip().split("/", 2)[0])))
                .map(
                        range -> {
                            BigInteger value = new BigInteger(1, range.first());
                            return new PoolRange(
                                    value, value, range.first().length * 8, range.prefix());
                        });
    }

    private static ServiceException invalid(String key, String text) {
        return new ServiceException(ServiceException.Kind.MALFORMED_REQUEST, key, text);
    }

    private BigInteger step() {
        return BigInteger.ONE.shiftLeft(bits - length);
    }

    boolean isTooLarge() {
        return last.subtract(first).divide(step()).compareTo(BigInteger.valueOf(MAX_SIZE)) >= 0;
    }

    /** Returns the entries as PostgreSQL reads them. */
    List<String> entries() {
        return Stream.iterate(first, value -> value.compareTo(last) <= 0, step()::add)
                .map(this::text)
                .toList();
    }

    /** Returns both as one range, if the other begins within this one or right after it. */
    Optional<PoolRange> joined(PoolRange next) {
        return Optional.of(new PoolRange(first, next.last, bits, length))
                .filter(
                        both ->
                                next.bits == bits
                                        && next.length == length
                                        && next.first.compareTo(last.add(step())) <= 0);
    }

    String lowestAddress() {
        return address(first);
    }

    String highestAddress() {
        return address(last.add(step()).subtract(BigInteger.ONE));
    }

    /** Returns the range as {@link #parse} reads it. */
    String text() {
        return first.equals(last) ? text(first) : text(first) + "-" + text(last);
    }

    private String text(BigInteger value) {
        return address(value) + (bits == 32 ? "" : "/" + length);
    }

    private String address(BigInteger value) {
        int width = bits == 32 ? 8 : 16;
        List<String> groups = new ArrayList<>();
        for (int shift = bits - width; shift >= 0; shift -= width) {
            groups.add(
                    Integer.toString(
                            value.shiftRight(shift).intValue() & ((1 << width) - 1),
                            bits == 32 ? 10 : 16));
        }
        return bits == 32
                ? String.join(".", groups)
                : String.join(":", groups).replaceFirst("(:0){2,}$", "::");
    }
}
