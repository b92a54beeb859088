package io.understudy.storage.mariadb.snapshot;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Complaints of programs are told with the setting or command that mends them. */
class MariaTroubleTest {

    private static final Access ACCESS =
            new Access("config_db", "127.0.0.1", 3306, "copier", "s3cret", Path.of("scratch"));

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
1153 (08S01) | Got a packet bigger than 'max_allowed_packet' bytes       | max_allowed_packet
1290 (HY000) | running with the --secure-timestamp=YES option            | secure_timestamp=NO
1227 (42000) | you need (at least one of) the BINLOG REPLAY privilege(s) | secure_timestamp=NO
1298 (HY000) | Unknown or incorrect time zone: 'Asia/Seoul'              | mariadb-tzinfo-to-sql
1419 (HY000) | You do not have the SUPER privilege and binary logging    | log_bin_trust_function
1451 (23000) | Cannot delete or update a parent row                      | GRANT ALL ON
1114 (HY000) | The table 't' is full                                     | Free space
""")
    void theMendIsNamed(String code, String said, String mend) {
        EngineException trouble =
                MariaTrouble.of(
                        ACCESS,
                        "heard.copy-loading",
                        "mariadb",
                        "config_db_incoming",
                        "--------------\nINSERT INTO t VALUES ('private')\n--------------\n\nERROR "
                                + code
                                + " at line 26: "
                                + said);
        assertTrue(trouble.next().toString().contains(mend), trouble.next()::toString);
        assertFalse(trouble.getMessage().contains("private"), trouble::getMessage);
        assertFalse(trouble.getMessage().contains("---"), trouble::getMessage);
    }
}
