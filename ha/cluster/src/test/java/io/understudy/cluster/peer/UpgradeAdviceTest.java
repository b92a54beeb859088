package io.understudy.cluster.peer;

import static io.understudy.cluster.testing.TestNodes.ALPHA;
import static io.understudy.cluster.testing.TestNodes.BETA;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.peer.Introduction.Contradiction;
import io.understudy.cluster.peer.Introduction.Refused;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The next step for members whose versions are too far apart. */
class UpgradeAdviceTest {

    @ParameterizedTest
    @CsvSource({
        "0.3.0, 0.1.0-SNAPSHOT, 'Stop beta, upgrade it, and start it again.'",
        "0.1.0, 0.3.0, 'Stop alpha, upgrade it, and start it again.'",
        "0.3.0, 0.10.0, Upgrade step by step."
    })
    void stepByStepIsNotAdvisedForTheFirstVersion(String alpha, String beta, String advice) {
        String sentence =
                new Refused(BETA, Contradiction.MEMBER_VERSION_REFUSED, beta, alpha)
                        .sentence(ALPHA)
                        .toString();
        assertTrue(sentence.endsWith(advice), sentence);
    }
}
