package io.understudy.ejb.otp;

import io.nayuki.qrcodegen.QrCode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Encodes texts as QR codes, which the console draws. */
public final class QrCodes {

    private QrCodes() {}

    /** Returns the rows of the code, with 1 for a dark module. */
    public static List<String> rows(String text) {
        QrCode code = QrCode.encodeText(text, QrCode.Ecc.LOW);
        return IntStream.range(0, code.size).mapToObj(y -> row(code, y)).toList();
    }

    private static String row(QrCode code, int y) {
        return IntStream.range(0, code.size)
                .mapToObj(x -> code.getModule(x, y) ? "1" : "0")
                .collect(Collectors.joining());
    }
}
