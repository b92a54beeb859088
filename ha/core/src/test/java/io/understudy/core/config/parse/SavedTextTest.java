package io.understudy.core.config.parse;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {

    private static final String FILE = "group: campus\ndescription: 校园网管\nnodes: [alpha, beta]\n";
    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE", "GB18030"})
    void aByteOrderMarkChangesNothing(String encoding) {
        byte[] saved = ("\uFEFF" + FILE).getBytes(Charset.forName(encoding));
        assertEquals(FILE, SavedText.read(saved).orThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void unicodeIsReadWithoutAMarkToo(String encoding) {
        assertEquals(FILE, SavedText.read(FILE.getBytes(Charset.forName(encoding))).orThrow());
    }

    @ParameterizedTest
    @CsvSource({"GB18030, 校园网管", "Big5, 備份", "EUC-KR, 캠퍼스", "Shift_JIS, 校内網", "ISO-8859-1, Ü"})
    void aLegacyEncodingIsRefusedWithItsLineAndTheNextStep(String encoding, String text) {
        byte[] saved = ("a: b\r\n\r\n" + text + ": c\r\n").getBytes(Charset.forName(encoding));
        for (Checked<String> read : List.of(SavedText.read(saved), SavedText.settings(saved))) {
            Problem problem = read.problems().get(0);
            assertEquals("line 3", problem.field());
            assertTrue(problem.sentence().contains("iconv -f ENCODING"), problem::sentence);
        }
    }

    @Test
    void onlySettingsMayHaveCommentsInALegacyEncoding() {
        byte[] saved = "  # 主机配置\r\na = 4\r\n!备份".getBytes(Charset.forName("GB18030"));
        assertEquals("#\r\na = 4\r\n!", SavedText.settings(saved).orThrow());
        assertEquals("line 1", SavedText.read(saved).problems().get(0).field());

        byte[] inValue = "a = 4 # 主机配置".getBytes(Charset.forName("GB18030"));
        assertFalse(SavedText.settings(inValue).isGood());
    }

    @Test
    void aFileThatIsNoTextIsRefused() {
        assertFalse(SavedText.read(new byte[] {'a', 'b', 0, 0, 'c'}).isGood());
        assertFalse(SavedText.read(new byte[] {(byte) 0xff, (byte) 0xfe, 'a'}).isGood(), "cut");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aSecretIsTheSameHoweverItWasSaved(String encoding) {
        byte[] saved = ("\uFEFF" + SECRET + " \r\n").getBytes(Charset.forName(encoding));
        assertArrayEquals(SECRET.getBytes(StandardCharsets.US_ASCII), SavedText.secret(saved));
    }

    @Test
    void aSecretOfRandomBytesStaysAsItIs() {
        byte[] random = new byte[64];
        for (int i = 0; i < random.length; i++) {
            random[i] = (byte) (0xff - i);
        }
        assertArrayEquals(random, SavedText.secret(random));
    }

    @Test
    void aPasswordIsTheFirstLineWithoutWhatAnEditorAdds() {
        byte[] saved = "\uFEFF a=b #1 \t\r\n\r\n".getBytes(StandardCharsets.UTF_8);
        assertEquals(" a=b #1", SavedText.password(saved).orThrow());
        assertEquals("", SavedText.password(new byte[0]).orThrow());
    }

    @Test
    void aPasswordInAnOlderEncodingIsRefusedAndNotTold() {
        byte[] saved = "#geheim密码".getBytes(Charset.forName("GB18030"));
        String said = SavedText.password(saved).problems().get(0).sentence();
        assertTrue(said.contains("UTF-8"), said);
        assertFalse(said.contains("geheim"), said);
    }
}
