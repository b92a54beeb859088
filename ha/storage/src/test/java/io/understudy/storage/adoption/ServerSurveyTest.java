package io.understudy.storage.adoption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class ServerSurveyTest {

    private static final long GIB = 1L << 30;
    private static final ServerSurvey SOURCE =
            survey("15.8", "glibc 2.36", List.of("postgis"), 10 * GIB, GIB);

    private static ServerSurvey survey(
            String version, String collation, List<String> extensions, long bytes, long free) {
        return new ServerSurvey(
                "db",
                true,
                version,
                version.split("\\.", 2)[0],
                collation,
                extensions,
                bytes,
                GIB,
                free,
                List.of(),
                List.of());
    }

    @Test
    void aStandbyThatDiffersOrIsTooSmallIsRefusedWithEachCause() {
        ServerSurvey standby = survey("16.2", "glibc 2.28", List.of("plpgsql"), 0, 10 * GIB);

        assertEquals(
                List.of(
                        "adopt.other-major",
                        "adopt.other-collation",
                        "adopt.no-extension",
                        "adopt.no-space"),
                standby.problemsAsStandbyOf(SOURCE).stream().map(Phrase::key).toList());
    }

    @Test
    void anotherMinorVersionIsOnlyMentioned() {
        ServerSurvey standby =
                survey("15.9", "glibc 2.36", List.of("hstore", "postgis"), 0, 12 * GIB);

        assertEquals(List.of(), standby.problemsAsStandbyOf(SOURCE));
        assertEquals(
                List.of(
                        "the server has version 15.9, and the one with the data has 15.8; update the older one",
                        "keep 11328 MiB free for a second copy and 1024 MiB for the replication log; 12288 MiB are free"),
                standby.notices(SOURCE).stream().map(Phrase::toString).toList());
    }

    @Test
    void aRefusalByTheOtherNodeReadsWhollyInChinese() throws IOException {
        List<Phrase> problems =
                survey("16.2", "glibc 2.28", List.of("plpgsql"), 0, 10 * GIB)
                        .problemsAsStandbyOf(SOURCE);
        for (Phrase received : PeerJson.read(PeerJson.write(problems), Phrase[].class)) {
            String chinese = received.in(Locale.CHINA);
            assertFalse(chinese.matches("(?s).*[a-z]{2} [a-z]{2}.*"), chinese);
        }
    }
}
