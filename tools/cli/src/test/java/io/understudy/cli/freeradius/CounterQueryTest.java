package io.understudy.cli.freeradius;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.aaa.policy.QuotaType;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CounterQueryTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    never | SUM(AcctInputOctets) + SUM(AcctOutputOctets) | | Max-All-Octets
                    monthly | COALESCE(SUM(`acctoutputoctets`+`acctinputoctets`),0) AS total | ; | Max-All-Octets
                    monthly | SUM(acctinputoctets) | AND UNIX_TIMESTAMP(acctstarttime) + acctsessiontime > '%%b' | Max-Monthly-Input-Octets
                    weekly | SUM(acctoutputoctets) | AND acctstarttime > FROM_UNIXTIME('%b') | Max-Weekly-Output-Octets
                    never | SUM(acctinputoctets+acctoutputoctets) | AND MONTH(acctstarttime) = MONTH(NOW()) AND YEAR(acctstarttime) = YEAR(NOW()) | Max-Monthly-Octets
                    daily | SUM(acctinputoctets+acctoutputoctets) | AND DATE(acctstarttime) = CURDATE() | Max-Daily-Octets
                    daily | SUM(AcctSessionTime - GREATEST((%%b - EXTRACT(epoch FROM AcctStartTime)), 0)) | AND EXTRACT(epoch FROM AcctStartTime) + AcctSessionTime > '%%b' | Max-Daily-Session
                    never | IFNULL( MAX(TIME_TO_SEC(TIMEDIFF(NOW(), acctstarttime))),0) | ORDER BY acctstarttime LIMIT 1; | Expire-After
                    never | SUM(acctinputoctets + acctoutputoctets) / 1048576 | |
                    never | 2 * SUM(acctoutputoctets) | |
                    never | IFNULL(SUM(acctoutputoctets), 100) | |
                    never | SUM(acctoutputoctets) | AND nasipaddress = '10.0.0.1' |
                    never | SUM(acctoutputoctets) | OR callingstationid = 'x' |
                    monthly | SUM(acctoutputoctets) | AND MONTH(acctstarttime) = MONTH(NOW()) |
                    hourly | SUM(acctoutputoctets) | AND UNIX_TIMESTAMP(acctstarttime) > %%b |
                    """)
    void onlyAQueryThatCountsAsAQuotaDoesIsRecognised(
            String reset, String counted, String condition, String quota) {
        String query =
                "SELECT "
                        + counted
                        + " FROM radacct WHERE UserName='%{User-Name}' "
                        + Objects.toString(condition, "");
        assertEquals(
                Optional.ofNullable(quota),
                CounterQuery.recognise(query, reset).map(QuotaType::attribute));
    }
}
