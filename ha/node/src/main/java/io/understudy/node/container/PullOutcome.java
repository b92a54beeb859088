package io.understudy.node.container;

import io.understudy.node.container.ContainerImages.Pull;
import io.understudy.node.container.ContainerImages.Report;
import io.understudy.node.face.ImageView;
import io.understudy.node.face.ImageView.PullState;
import io.understudy.text.Phrase;
import java.util.List;

/** Combines the nodes' pulls. A pull is done only if both nodes got the same image. */
final class PullOutcome {

    private PullOutcome() {}

    static ImageView view(String instance, String service, List<Report> reports) {
        return new ImageView(
                instance,
                service,
                reports.stream().map(PullOutcome::nodeImage).toList(),
                pull(reports));
    }

    private static ImageView.NodeImage nodeImage(Report report) {
        ContainerSurvey survey = report.survey();
        return survey == null
                ? new ImageView.NodeImage(report.node(), null, null)
                : new ImageView.NodeImage(
                        report.node(),
                        survey.image(),
                        survey.imageId().isEmpty() ? null : survey.imageId());
    }

    private static ImageView.ImagePull pull(List<Report> reports) {
        List<Report> pulled = reports.stream().filter(report -> report.pull() != null).toList();
        if (pulled.isEmpty()) {
            return null;
        }
        Report first = pulled.get(0);
        String image = first.pull().image();
        if (reports.stream().anyMatch(Report::isPulling)) {
            return new ImageView.ImagePull(image, PullState.RUNNING, null, null);
        }
        for (Report report : reports) {
            Pull pull = report.pull();
            if (pull == null || !pull.image().equals(image)) {
                return failed(image, Phrase.of("container.pull-lost", report.node()));
            }
            if (pull.state() == PullState.FAILED) {
                return failed(image, Phrase.of("on-node", report.node(), pull.problem()));
            }
            if (!pull.imageId().equals(first.pull().imageId())) {
                return failed(
                        image,
                        Phrase.of(
                                "container.pull-differs",
                                first.node(),
                                ContainerEngine.shortId(first.pull().imageId()),
                                report.node(),
                                ContainerEngine.shortId(pull.imageId())));
            }
        }
        return new ImageView.ImagePull(image, PullState.DONE, first.pull().imageId(), null);
    }

    private static ImageView.ImagePull failed(String image, Phrase problem) {
        return new ImageView.ImagePull(image, PullState.FAILED, null, problem);
    }
}
