package io.understudy.core.config.groupfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.parse.Checked;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdoptionKeysTest {

    private static Checked<List<GroupConfiguration>> read(String database) throws IOException {
        String yaml =
                "{group: campus, nodes: [alpha, beta], instances: [{name: a, databases: [{%s}]}]}";
        return GroupFile.read(
                new YAMLMapper().readValue(yaml.formatted(database), Object.class),
                ValidationContext.unknown());
    }

    @Test
    void anAdoptedServerGetsItsEnginesPortAndIsWrittenBack() throws IOException {
        List<GroupConfiguration> groups =
                read("name: mysql, engine: mariadb, adopt: /var/lib//mysql/, unit: db.service")
                        .orThrow();

        DatabaseConfiguration database = groups.get(0).instances().get(0).databases().get(0);
        assertEquals(3306, database.port());
        assertEquals(
                Optional.of(
                        new Adoption(
                                "/var/lib/mysql",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of("db.service"))),
                database.adoption());
        assertEquals(
                groups,
                GroupFile.read(GroupFile.toTree(groups.get(0)), ValidationContext.unknown())
                        .orThrow());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    engine: mariadb                                          | add the server's data directory
                    engine: mysql                                            | add the server's data directory
                    engine: command, protection: cold, directory: /srv/db    | commands is missing
                    engine: command, protection: cold, directory: /srv/db, commands: {backup: [a], restore: [b]} | verify is missing
                    engine: postgresql, programs: /opt/db/bin                | add the server's data directory
                    engine: mariadb, adopt: mysql                            | write an absolute path
                    engine: mariadb, adopt: /data                            | write an absolute path
                    engine: mariadb, adopt: /srv/db, unit: ../db.service     | the unit's full name
                    engine: mariadb, adopt: /srv/db, withoutStandby: wait    | cannot be rebuilt
                    engine: postgresql, adopt: /srv/db, copies: true         | backup schedule
                    engine: postgresql, adopt: /srv/db, settings: {work_mem: 8MB} | own configuration files
                    """)
    void aWrongEntryIsRefusedWithANextStep(String keys, String words) throws IOException {
        String problems =
                read("name: db, " + keys).problems().stream()
                        .map(p -> p.sentence())
                        .toList()
                        .toString();
        assertTrue(problems.contains(words), problems);
    }
}
