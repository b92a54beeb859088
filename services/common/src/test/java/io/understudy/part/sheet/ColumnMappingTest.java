package io.understudy.part.sheet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.part.view.SheetColumn;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Headings and the user's choice decide which column holds which field. */
class ColumnMappingTest {

    private static ColumnMapping map(SheetSubject subject, String headings, String columns)
            throws SheetException {
        List<String> fields =
                subject == SheetSubject.DEVICES
                        ? List.of(
                                "address",
                                "name",
                                "loginname",
                                "password",
                                "enablePassword",
                                "port")
                        : List.of("name", "password", "groups", "note");
        return ColumnMapping.of(
                List.of(headings.split(",")),
                new Headings(subject, fields),
                ColumnChoice.parse(columns, ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    USERS    | Name,Username,Password          | ''          | ,name,password
                    USERS    | 学号,姓名,初始密码,用户组        | ''          | name,,password,groups
                    USERS    | Employee ID,Name                | ''          | ,name
                    USERS    | *账号（必填）,PWD,Remarks,Note   | ''          | name,password,,note
                    DEVICES  | IP Address,Username,Hostname    | ''          | address,loginname,name
                    DEVICES  | 设备IP,设备名称,用户名,enable密码,端口 | ''     | address,name,loginname,enablePassword,port
                    LICENCES | Name,Account                    | ''          | ,name
                    USERS    | Name,Username,Password          | name        | name,,password
                    USERS    | Name,Username,Password          | note,auto,- | note,name,
                    USERS    | Login,Password,Password         | ,,password  | name,,password
                    """)
    void mapsColumns(SheetSubject subject, String headings, String columns, String fields)
            throws Exception {
        ColumnMapping mapping = map(subject, headings, columns);
        assertEquals(
                fields,
                mapping.columns().stream()
                        .map(SheetColumn::field)
                        .collect(Collectors.joining(",")));
        assertEquals(List.of(), mapping.unresolved());
    }

    @Test
    void equallyGoodColumnsAndAMissingNameAreLeftToTheUser() throws Exception {
        assertEquals(
                List.of("name", "password"),
                map(SheetSubject.USERS, "Kennung,Password,密码", "").unresolved());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    name,nickname | sheet-columns-field
                    name,-,name   | sheet-columns-field
                    name,-,-,note | sheet-columns-count
                    name,note     | sheet-columns-secret
                    """)
    void refusesAChoiceThatDoesNotFit(String columns, String reason) {
        SheetException refused =
                assertThrows(
                        SheetException.class,
                        () -> map(SheetSubject.USERS, "Login,Password,Room", columns));
        assertEquals(reason, refused.refusal().key());
    }
}
