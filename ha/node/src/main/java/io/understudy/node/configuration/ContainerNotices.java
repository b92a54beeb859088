package io.understudy.node.configuration;

import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.node.service.ServiceChecks;
import java.util.List;
import java.util.Map;

/** Names the volumes of containers whose data does not move with the instance. */
final class ContainerNotices {

    private ContainerNotices() {}

    static List<Sentence> of(ServiceChecks.Findings hosts) {
        return hosts.surveys().values().stream()
                .flatMap(List::stream)
                .filter(survey -> !survey.unreplicated().isEmpty())
                .map(
                        survey ->
                                Map.of(
                                        "instance", survey.instance(),
                                        "service", survey.service(),
                                        "paths", String.join(", ", survey.unreplicated())))
                .distinct()
                .map(values -> Configurations.notice("CONTAINER_NOT_REPLICATED", values))
                .toList();
    }
}
