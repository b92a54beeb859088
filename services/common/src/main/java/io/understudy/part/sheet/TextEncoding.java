package io.understudy.part.sheet;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The encodings in which spreadsheets save text. Unicode is recognised for certain. Of the older
 * ones several fit most files: then the one of the reader's language is taken, and the preview
 * shows names and encoding, so that a person can choose another.
 */
public enum TextEncoding {
    UTF_8("UTF-8", "UTF-8", ""),
    UTF_16LE("UTF-16LE", "UTF-16LE", ""),
    UTF_16BE("UTF-16BE", "UTF-16BE", ""),
    GB18030("GB18030", "GB18030", "zh-cn", 0xa1a1, 0xa3fe, 0xb0a1, 0xd7fe),
    BIG5("Big5", "x-windows-950", "zh-tw", 0xa140, 0xa3fe, 0xa440, 0xc67e),
    EUC_KR("EUC-KR", "x-windows-949", "ko", 0xa1a1, 0xa3fe, 0xb0a1, 0xc8fe),
    SHIFT_JIS("Shift_JIS", "windows-31j", "ja", 0x8140, 0x8396, 0x889f, 0x9872),
    WESTERN("windows-1252", "windows-1252", "en");

    private static final List<TextEncoding> OLDER =
            List.of(EUC_KR, GB18030, BIG5, SHIFT_JIS, WESTERN);

    private final String label;
    private final String charset;
    private final String language;

    /** Where the everyday letters are: first and last of two bytes, in pairs. */
    private final int[] everyday;

    TextEncoding(String label, String charset, String language, int... everyday) {
        this.label = label;
        this.charset = charset;
        this.language = language;
        this.everyday = everyday;
    }

    /** Returns the text of a file in any kind of Unicode, without its mark; else empty. */
    public static Optional<String> unicodeText(byte[] file) {
        return unicode(file).flatMap(encoding -> encoding.decode(file));
    }

    /** Returns the name by which people choose it. */
    String label() {
        return label;
    }

    static Optional<TextEncoding> named(String label) {
        return Arrays.stream(values()).filter(e -> e.label.equalsIgnoreCase(label)).findFirst();
    }

    /**
     * Returns in what a file is.
     *
     * @param language of the reader, a tag like {@code zh-TW}
     */
    static Optional<TextEncoding> of(byte[] file, String language) {
        Optional<TextEncoding> unicode = unicode(file);
        if (unicode.isPresent()) {
            return unicode;
        }
        Map<TextEncoding, Double> fits = new LinkedHashMap<>();
        for (TextEncoding one : OLDER) {
            if (one.decode(file).isPresent()) {
                fits.put(one, one.everydayShare(file));
            }
        }
        double best = fits.values().stream().mapToDouble(v -> v).max().orElse(0);
        Optional<TextEncoding> own =
                fits.entrySet().stream()
                        .filter(fit -> fit.getValue() >= best)
                        .map(Map.Entry::getKey)
                        .filter(one -> one.language.equals(language.toLowerCase(Locale.ROOT)))
                        .findFirst();
        return own.or(
                () ->
                        fits.entrySet().stream()
                                .filter(fit -> fit.getValue() >= best)
                                .map(Map.Entry::getKey)
                                .findFirst());
    }

    private static Optional<TextEncoding> unicode(byte[] file) {
        if (file.length >= 2 && (file[0] & 0xff) == 0xff && (file[1] & 0xff) == 0xfe) {
            return Optional.of(UTF_16LE);
        }
        if (file.length >= 2 && (file[0] & 0xff) == 0xfe && (file[1] & 0xff) == 0xff) {
            return Optional.of(UTF_16BE);
        }
        // Without a mark: a line of a table has a separator, which is zero and a byte there.
        int[] zeros = new int[2];
        for (int i = 0; i < Math.min(file.length, 4000); i++) {
            zeros[i % 2] += file[i] == 0 ? 1 : 0;
        }
        if (zeros[0] + zeros[1] > 0) {
            return Optional.of(zeros[1] >= zeros[0] ? UTF_16LE : UTF_16BE);
        }
        return UTF_8.decode(file).map(text -> UTF_8);
    }

    /** Returns the text without its mark; empty if the file is not in this encoding. */
    Optional<String> decode(byte[] file) {
        try {
            String text =
                    (this == UTF_8 ? StandardCharsets.UTF_8 : Charset.forName(charset))
                            .newDecoder()
                            .onMalformedInput(CodingErrorAction.REPORT)
                            .onUnmappableCharacter(CodingErrorAction.REPORT)
                            .decode(ByteBuffer.wrap(file))
                            .toString();
            return Optional.of(text.startsWith("\ufeff") ? text.substring(1) : text);
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Returns how much of what is no ASCII are letters that people use every day: 0 to 1. */
    private double everydayShare(byte[] file) {
        if (this == WESTERN) {
            return isWestern(file) ? 1 : 0;
        }
        int letters = 0;
        int usual = 0;
        for (int i = 0; i < file.length; i++) {
            if (file[i] >= 0) {
                continue;
            }
            letters++;
            int letter = (file[i] & 0xff) << 8 | (i + 1 < file.length ? file[i + 1] & 0xff : 0);
            i++;
            for (int r = 0; r < everyday.length; r += 2) {
                usual += letter >= everyday[r] && letter <= everyday[r + 1] ? 1 : 0;
            }
        }
        return letters == 0 ? 1 : (double) usual / letters;
    }

    /** In western languages letters with accents stand alone among plain ones. */
    private static boolean isWestern(byte[] file) {
        for (int i = 1; i < file.length; i++) {
            if (file[i] < 0 && file[i - 1] < 0) {
                return false;
            }
        }
        return true;
    }
}
