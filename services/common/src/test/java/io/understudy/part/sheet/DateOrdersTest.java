package io.understudy.part.sheet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DateOrdersTest {

    @ParameterizedTest
    @CsvSource({
        "01.02.2027;31.12.2027, 2027-02-01;2027-12-31",
        "1/2/2027;12/31/2027 6:00 PM, 2027-01-02;2027-12-31 6:00 PM",
        "1. 2. 2027;13. 1. 2027., 2027-02-01;2027-01-13",
        "01-02-2027;３１-12-2027, 2027-02-01;2027-12-31",
        "05/05/2027;2027-01-02, 2027-05-05;2027-01-02",
        // No proof, proofs of both orders, and a proof with another separator.
        "01.02.2027;03.04.2027, 01.02.2027;03.04.2027",
        "01/02/2027;31/12/2027;12/31/2027, 01/02/2027;31/12/2027;12/31/2027",
        "01/02/2027;31.12.2027, 01/02/2027;2027-12-31",
        // An impossible date and a year of two digits prove nothing.
        "01.02.2027;31.02.2027;31.12.27, 01.02.2027;31.02.2027;31.12.27"
    })
    void aColumnIsReadOnlyInAnOrderThatItProves(String column, String expected) {
        List<String> cells = List.of(column.split(";"));
        DateOrders orders = new DateOrders();
        cells.forEach(cell -> orders.observe(Map.of("ends", cell)));
        assertEquals(
                List.of(expected.split(";")),
                cells.stream().map(cell -> orders.resolve("ends", cell)).toList());
    }

    @Test
    void otherFieldsStayAsTheyAre() {
        DateOrders orders = new DateOrders();
        orders.observe(Map.of("ends", "31.12.2027", "password", "31.12.2027"));
        assertEquals("31.12.2027", orders.resolve("password", "31.12.2027"));
    }
}
