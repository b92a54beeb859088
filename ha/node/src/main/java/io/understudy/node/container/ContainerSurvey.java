package io.understudy.node.container;

import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What one host has for one container service. It is also sent to other nodes.
 *
 * @param imageId empty if the image is missing
 * @param runningId the image of the service's running container; empty if none runs
 * @param problem why the container could not start here; null if it could
 * @param duplicates other containers of this service that the engine restarts by itself
 * @param unreplicated the writable volumes that are neither replicated nor declared local
 */
public record ContainerSurvey(
        String instance,
        String service,
        String image,
        String imageId,
        String runningId,
        Phrase problem,
        List<String> duplicates,
        List<String> unreplicated) {

    /** Returns why the service must not be applied, given the surveys of the other nodes. */
    public List<Phrase> obstacles(Map<NodeName, List<ContainerSurvey>> others) {
        List<Phrase> all = new ArrayList<>();
        if (problem != null) {
            all.add(problem);
        }
        if (!unreplicated.isEmpty()) {
            all.add(Phrase.of("container.not-replicated", String.join(", ", unreplicated)));
        }
        duplicates.forEach(name -> all.add(Phrase.of("container.starts-at-boot", name)));
        others.forEach(
                (node, surveys) ->
                        surveys.stream()
                                .filter(this::differsFrom)
                                .map(
                                        other ->
                                                Phrase.of(
                                                        "container.differs",
                                                        image,
                                                        shortId(),
                                                        node,
                                                        other.shortId()))
                                .forEach(all::add));
        return all;
    }

    /** Returns whether both hosts have an image of this name, but not the same one. */
    boolean differsFrom(ContainerSurvey other) {
        return instance.equals(other.instance)
                && service.equals(other.service)
                && image.equals(other.image)
                && !imageId.isEmpty()
                && !other.imageId.isEmpty()
                && !imageId.equals(other.imageId);
    }

    /** Returns the image's ID as the engines list it. */
    String shortId() {
        return ContainerEngine.shortId(imageId);
    }
}
