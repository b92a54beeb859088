package io.understudy.part.sheet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.part.sheet.SheetReader.Entry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tables as spreadsheets of different languages save them. */
class SheetReaderTest {

    private static final Headings FIELDS =
            new Headings(SheetSubject.USERS, List.of("name", "password", "groups", "note"));
    private static final ColumnChoice AUTO = new ColumnChoice(List.of(), OptionalInt.empty());

    private record Table(SheetLayout layout, List<Entry> entries) {}

    private static Table read(byte[] file, String encoding) throws Exception {
        try (SheetReader reader =
                SheetReader.open(() -> new ByteArrayInputStream(file), encoding, FIELDS, AUTO)) {
            List<Entry> entries = new ArrayList<>();
            for (var entry = reader.next(); entry.isPresent(); entry = reader.next()) {
                entries.add(entry.get());
            }
            return new Table(reader.layout(), entries);
        }
    }

    private static String refusal(byte[] file) {
        return assertThrows(SheetException.class, () -> read(file, "")).getMessage();
    }

    private static Table read(String text, String charset, String encoding) throws Exception {
        return read(text.getBytes(Charset.forName(charset)), encoding);
    }

    /** Names and headings as people write them there; the mark is what Excel writes first. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "GB18030; GB18030; GB18030; '用户名,密码,备注'; '王小明,secret,三楼会议室'",
                "x-windows-950; Big5; Big5; '使用者名稱,密碼,備註'; '王恒碁,secret,三樓會議室'",
                "x-windows-949; EUC-KR; EUC-KR; '사용자 이름,비밀번호,비고'; '김똠방,secret,회의실'",
                "windows-31j; Shift_JIS; Shift_JIS; 'ユーザー名,パスワード,備考'; '髙橋太郎,secret,会議室①'",
                "UTF-8; EUC-KR; UTF-8; '\ufeff用户名,密码,备注'; '王小明,secret,三楼'",
                "UTF-8; ''; UTF-8; 'User name;Password;Note'; 'jürgen;secret;café'",
                "UTF-16LE; ''; UTF-16LE; '\ufeffユーザー名\tパスワード\t備考'; '山田太郎\tsecret\t会議室'",
                "windows-1252; windows-1252; windows-1252; 'user,password,note'; 'jürgen,secret,café'"
            })
    void aTableIsReadInTheEncodingThatItsProgramWrote(
            String charset, String named, String encoding, String head, String row)
            throws Exception {
        Table sheet = read(head + "\r\n" + row + "\r\n", charset, named);
        assertEquals(encoding, sheet.layout().encoding());
        assertEquals(List.of("name", "password", "note"), sheet.layout().mapping().fields());
        String[] cells = row.split("[,;\t]");
        assertEquals(
                Map.of("name", cells[0], "password", "secret", "note", cells[2]),
                sheet.entries().get(0).cells());
    }

    @Test
    void oneInvalidByteRefusesTheWholeFile() {
        String rows = "name,note\n" + "ann,x\n".repeat(50_000) + "bob,café\n";
        byte[] legacy = rows.getBytes(StandardCharsets.ISO_8859_1);
        assertEquals("sheet-encoding-other [UTF-8]", refusal(legacy));
        assertEquals(
                "sheet-encoding-other [Shift_JIS]",
                assertThrows(SheetException.class, () -> read(legacy, "Shift_JIS")).getMessage());
        assertEquals(
                "sheet-encoding-unknown [ANSI]",
                assertThrows(SheetException.class, () -> read(legacy, "ANSI")).getMessage());

        byte[] marked = ("\u00ef\u00bb\u00bf" + rows).getBytes(StandardCharsets.ISO_8859_1);
        assertEquals("sheet-encoding-broken [UTF-8]", refusal(marked));
    }

    @Test
    void titlesEmptyRowsAndStrangeColumnsDoNoHarm() throws Exception {
        Table sheet =
                read(
                        "Guests of May,,\r\n,,\r\nName,Room,Group\r\nann,12,staff\r\n,,\r\n"
                                + "\"bob, jr\",13\r\n'=cmd,14,x\r\n",
                        "UTF-8",
                        "");
        assertEquals(List.of("Room"), sheet.layout().mapping().ignored());
        assertEquals(
                List.of(
                        entry(4, Map.of("name", "ann", "groups", "staff")),
                        entry(6, Map.of("name", "bob, jr", "groups", "")),
                        entry(7, Map.of("name", "=cmd", "groups", "x"))),
                sheet.entries());
    }

    /** A day is a number there that a style shows as one. */
    @Test
    void aWorkbookNeedsNoEncoding() throws Exception {
        String cell = "<c r=\"%s\" t=\"inlineStr\"><is><t>%s</t></is></c>";
        String sheet =
                "<row r=\"1\">"
                        + cell.formatted("A1", "ユーザー名")
                        + cell.formatted("B1", "パスワード")
                        + cell.formatted("C1", "備考")
                        + "</row><row r=\"3\">"
                        + cell.formatted("A3", "山田太郎")
                        + "<c r=\"B3\"><v>12345678</v></c><c r=\"C3\""
                        + " s=\"1\"><v>46387</v></c></row>";
        Table read = read(workbook(sheet), "Big5");
        assertEquals("xlsx", read.layout().encoding());
        assertEquals(
                List.of(
                        entry(
                                3,
                                Map.of(
                                        "name",
                                        "山田太郎",
                                        "password",
                                        "12345678",
                                        "note",
                                        "2026-12-31"))),
                read.entries());
    }

    private static final String SHEETS =
            "application/vnd.openxmlformats-officedocument.spreadsheetml.";

    @Test
    void theTableIsFoundBehindACoverSheet() throws Exception {
        String row = "<row r='%1$d'><c r='A%1$d' t='inlineStr'><is><t>%2$s</t></is></c></row>";
        byte[] file =
                workbook(
                        row.formatted(1, "填表说明"),
                        row.formatted(1, "用户名") + row.formatted(2, "ann"));
        assertEquals(List.of(entry(2, Map.of("name", "ann"))), read(file, "").entries());
    }

    private static byte[] workbook(String rows) throws Exception {
        return workbook(rows, "");
    }

    private static byte[] workbook(String rows, String secondSheet) throws Exception {
        String main = "xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\"";
        String office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
        String packaged = "xmlns=\"http://schemas.openxmlformats.org/package/2006/";
        String relation = "<Relationship Id=\"r%d\" Type=\"" + office + "/%s\" Target=\"%s\"/>";
        Map<String, String> parts = new LinkedHashMap<>();
        String named = "<Override PartName=\"/xl/%s.xml\" ContentType=\"" + SHEETS + "%s+xml\"/>";
        parts.put(
                "[Content_Types].xml",
                "<Types "
                        + packaged
                        + "content-types\">"
                        + named.formatted("workbook", "sheet.main")
                        + named.formatted("styles", "styles")
                        + "</Types>");
        parts.put(
                "_rels/.rels",
                "<Relationships "
                        + packaged
                        + "relationships\">"
                        + relation.formatted(1, "officeDocument", "xl/workbook.xml")
                        + "</Relationships>");
        parts.put(
                "xl/workbook.xml",
                "<workbook "
                        + main
                        + " xmlns:r=\""
                        + office
                        + "\"><sheets>"
                        + "<sheet name=\"a\" sheetId=\"1\" r:id=\"r1\"/>"
                        + "<sheet name=\"b\" sheetId=\"2\" r:id=\"r3\"/></sheets></workbook>");
        parts.put(
                "xl/worksheets/sheet2.xml",
                "<worksheet " + main + "><sheetData>" + secondSheet + "</sheetData></worksheet>");
        parts.put(
                "xl/_rels/workbook.xml.rels",
                "<Relationships "
                        + packaged
                        + "relationships\">"
                        + relation.formatted(1, "worksheet", "worksheets/sheet1.xml")
                        + relation.formatted(2, "styles", "styles.xml")
                        + relation.formatted(3, "worksheet", "worksheets/sheet2.xml")
                        + "</Relationships>");
        parts.put(
                "xl/styles.xml",
                "<styleSheet "
                        + main
                        + "><numFmts><numFmt numFmtId=\"164\" formatCode=\"000000\"/></numFmts>"
                        + "<cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"14\"/><xf numFmtId=\"164\"/>"
                        + "</cellXfs></styleSheet>");
        parts.put(
                "xl/worksheets/sheet1.xml",
                "<worksheet " + main + "><sheetData>" + rows + "</sheetData></worksheet>");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file.toByteArray();
    }

    @Test
    void aPasswordIsTakenAsItIs() throws Exception {
        assertEquals(
                Map.of("name", "=ann", "password", "'=x"),
                read("name,password\n'=ann,'=x\n", "UTF-8", "").entries().get(0).cells());
    }

    @Test
    void emptyRowsTakeNoPlaceOfOthers() throws Exception {
        String table = "name,note\n" + ",\n".repeat(500) + "ann,x\n".repeat(SheetReader.MAX_ROWS);
        assertEquals(SheetReader.MAX_ROWS, read(table, "UTF-8", "").entries().size());
        assertThrows(SheetException.class, () -> read(table + "bob,x\n", "UTF-8", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "'<x>%s</x>', 500000, 540, sheet-unpacked [256]",
        "'<si><t>%s</t></si>', 500000, 90, sheet-workbook-memory []",
        "'<si>%s</si>', 0, 1800000, sheet-workbook-memory []",
        "'<row><c><v>%s</v></c></row>', 2000000, 1, sheet-workbook-memory []"
    })
    void aWorkbookThatUnpacksToMoreThanMemoryIsRefusedUnread(
            String element, int characters, int times, String error) throws Exception {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream book = new ZipOutputStream(file)) {
            byte[] one = element.formatted("a".repeat(characters)).getBytes(StandardCharsets.UTF_8);
            book.setLevel(1);
            book.putNextEntry(new ZipEntry("xl/sharedStrings.xml"));
            book.write("<sst>".getBytes(StandardCharsets.UTF_8));
            for (int i = 0; i < times; i++) {
                book.write(one);
            }
        }
        assertTrue(file.size() < 2 << 20, "the file is small");
        assertEquals(error, refusal(file.toByteArray()));
    }

    @Test
    void cellsThatWouldFillTheHeapAreRefused() throws Exception {
        String row = "<row r='1'><c r='%s' t='%s'><v>%s</v></c></row>";
        assertEquals("sheet-broken []", refusal(workbook(row.formatted("ZZZZZZ1", "n", "1"))));
        assertEquals(
                "sheet-broken []", refusal(workbook(row.formatted("A1", "n", "1E-999999999"))));
        assertEquals(
                "sheet-row-long [1, 65536]",
                refusal(workbook(row.formatted("A1", "str", "a".repeat(70_000)))));
    }

    @Test
    void anUnclosedQuotationMarkInALargeFileIsReportedWithItsLine() {
        String table = "name,note\nann,x\nbob,\"x\n" + "cy,x\n".repeat(100_000);
        assertEquals("sheet-quotation [2]", refusal(table.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void anEmptyFileIsRefusedAndAShortOneIsRead() throws Exception {
        SheetException refused = assertThrows(SheetException.class, () -> read("", "UTF-8", ""));
        assertEquals("sheet-empty []", refused.getMessage());
        assertEquals(
                List.of(entry(2, Map.of("name", "a"))), read("name\na", "UTF-8", "").entries());
    }

    private static Entry entry(int row, Map<String, String> cells) {
        return new Entry(row, cells, false);
    }

    @Test
    void numbersInAWorkbookKeepTheirLeadingZerosAndShowLostDigits() throws Exception {
        String sheet =
                """
                <row r="1"><c r="A1" t="inlineStr"><is><t>name</t></is></c></row>
                <row r="2"><c r="A2" s="2"><v>123</v></c></row>
                <row r="3"><c r="A3"><f>B3+1</f><v>2.026E+11</v></c></row>
                <row r="4"><c r="A4"><v>1.10101199003071E+17</v></c></row>
                <row r="5"><c r="A5" t="e"><f>NA()</f><v>#N/A</v></c></row>
                """;
        assertEquals(
                List.of("000123", "202600000000", "1.10101E+17", "#N/A"),
                read(workbook(sheet), "").entries().stream()
                        .map(entry -> entry.cells().get("name"))
                        .toList());
    }

    @Test
    void spacesAroundValuesCountOnlyInAQuotedSecret() throws Exception {
        String table =
                "name, password, group\nann, Birch-41q , staff\n\u200bbob\u00a0,\" b \",\" x\u3000\"\n"
                        + "name, password, group\n=\"007\",\" \",\n\u00a0,,\n";
        assertEquals(
                List.of(
                        entry(2, Map.of("name", "ann", "password", "Birch-41q", "groups", "staff")),
                        entry(3, Map.of("name", "bob", "password", " b ", "groups", "x")),
                        entry(5, Map.of("name", "007", "password", "", "groups", ""))),
                read(table, "UTF-8", "").entries());
    }

    @Test
    void aDecomposedAccentMakesNoOtherGroup() throws Exception {
        assertEquals(
                List.of(entry(2, Map.of("name", "ann", "groups", "caf\u00e9"))),
                read("name,group\nann,cafe\u0301\n", "UTF-8", "").entries());
    }

    @Test
    void aTitleThatIsAlsoAHeadingIsSkipped() throws Exception {
        assertEquals(
                List.of(entry(3, Map.of("name", "ann", "password", "x"))),
                read("Account\nuser,password\nann,x\n", "UTF-8", "").entries());
    }

    @Test
    void aFirstRowThatMayHoldAPasswordIsNotShownAsHeadings() throws Exception {
        Table sheet = read("ann,Birch-41q\r\nbob,Cedar-52r\r\n", "UTF-8", "");
        assertFalse(sheet.layout().isMapped());
        assertEquals(2, sheet.layout().mapping().columns().size());
        assertFalse(sheet.toString().contains("Birch"), sheet::toString);
    }
}
