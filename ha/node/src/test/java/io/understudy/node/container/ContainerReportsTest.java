package io.understudy.node.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.alarm.Fault;
import io.understudy.core.config.service.ContainerConfiguration;
import io.understudy.core.config.service.ContainerRuntime;
import io.understudy.core.config.service.ContainerVolume;
import io.understudy.node.container.ContainerImages.Pull;
import io.understudy.node.container.ContainerImages.Report;
import io.understudy.node.face.ImageView.ImagePull;
import io.understudy.node.face.ImageView.PullState;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Evaluates the nodes' reports about one container service. */
class ContainerReportsTest {

    private static final Pull RUNNING = new Pull("nms:1", PullState.RUNNING, null, null);

    private static Report report(String node, String image, String id, Pull pull) {
        return new Report(
                node,
                new ContainerSurvey("nms", "web", image, id, "", null, List.of(), List.of()),
                pull);
    }

    private static Pull done(String id) {
        return new Pull("nms:1", PullState.DONE, id, null);
    }

    private static ImagePull outcome(Pull alpha, Pull beta) {
        return PullOutcome.view(
                        "nms",
                        "web",
                        List.of(
                                report("alpha", "nms:1", "a", alpha),
                                report("beta", "nms:1", "a", beta)))
                .pull();
    }

    private static List<Fault> faults(String node, Report beta) {
        return ContainerAlarms.faults(
                node, "podman", List.of(report("alpha", "nms:1", "a", null), beta));
    }

    @Test
    void aPullIsDoneOnlyWhenBothNodesGotTheSameImage() {
        assertNull(outcome(null, null));
        assertEquals(PullState.RUNNING, outcome(done("a"), RUNNING).state());
        assertEquals(
                new ImagePull("nms:1", PullState.DONE, "a", null), outcome(done("a"), done("a")));
        assertFailed("alpha got the image a, but beta got b", outcome(done("a"), done("b")));
        assertFailed("alpha has no record", outcome(null, done("a")));
        assertFailed(
                "on beta: denied",
                outcome(done("a"), Pull.failed("nms:1", Phrase.plain("denied"))));
    }

    private static void assertFailed(String reason, ImagePull pull) {
        assertEquals(PullState.FAILED, pull.state());
        assertTrue(pull.problem().toString().startsWith(reason), pull::toString);
    }

    @Test
    void bothNodesRaiseTheSameAlarmForDifferentImages() {
        Report beta = report("beta", "nms:1", "b", null);
        assertEquals(
                List.of("nms:1 is a on alpha, and b on beta."),
                faults("alpha", beta).stream().map(fault -> fault.why().toString()).toList());
        assertEquals(faults("alpha", beta), faults("beta", beta));
    }

    @Test
    void imagesDoNotDifferDuringAPullOrAChangeOfConfiguration() {
        assertEquals(List.of(), faults("alpha", report("beta", "nms:1", "b", RUNNING)));
        assertEquals(List.of(), faults("alpha", report("beta", "nms:2", "b", null)));
        assertEquals(List.of(), faults("alpha", new Report("beta", null, null)));
    }

    @ParameterizedTest
    @CsvSource({
        "other, /srv/nms/uploads, true",
        "other, /srv/nms2, false",
        "other, /etc/ssl, false",
        "other, /, false",
        "same, /etc/ssl, true",
        "same, , true",
        "same, /srv/wiki, false"
    })
    void anotherContainerDuplicatesTheServiceByItsDataOrItsImage(
            String image, String mounted, boolean expected) {
        ContainerConfiguration service =
                new ContainerConfiguration(
                        ContainerRuntime.DOCKER,
                        "nms:1",
                        List.of(),
                        Optional.empty(),
                        Stream.of("/srv/nms:/data", "/etc/ssl:/etc/ssl:ro")
                                .map(text -> ContainerVolume.parse(text).orElseThrow())
                                .toList(),
                        Optional.empty(),
                        List.of());
        ContainerEngine.Container other =
                new ContainerEngine.Container(
                        "1",
                        "old",
                        image,
                        0,
                        "TERM",
                        true,
                        Stream.ofNullable(mounted).toList(),
                        false);
        assertEquals(expected, ContainerInspector.duplicates(other, service, "same"));
    }
}
