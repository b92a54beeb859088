package io.understudy.cli.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobRepositoryTest {

    @TempDir private Path data;

    private Path create() throws SQLException {
        String url = JobRepository.URL.replace("${understudy.data.directory}", data.toString());
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE steps AS SELECT 1 AS id");
        }
        return data.resolve("jobs/jobs.mv.db");
    }

    @Test
    void aMissingOrIntactRepositoryIsLeftAlone() throws Exception {
        assertEquals(Optional.empty(), JobRepository.setAsideIfDamaged(data));
        Path file = create();
        byte[] before = Files.readAllBytes(file);

        assertEquals(Optional.empty(), JobRepository.setAsideIfDamaged(data));

        assertArrayEquals(before, Files.readAllBytes(file));
    }

    @Test
    void aTruncatedOrZeroedRepositoryIsSetAside() throws Exception {
        Path file = create();
        byte[] intact = Files.readAllBytes(file);
        for (byte[] damaged : List.of(Arrays.copyOf(intact, 100), new byte[intact.length])) {
            Files.write(file, damaged);

            Path aside = JobRepository.setAsideIfDamaged(data).orElseThrow();

            assertFalse(Files.exists(file));
            assertArrayEquals(damaged, Files.readAllBytes(aside));
        }
    }
}
