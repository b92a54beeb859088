package io.understudy.node.container;

import io.understudy.core.config.service.ContainerRuntime;
import io.understudy.host.child.Children;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Syncs and reads each image once after the node's start: a power loss can leave its files empty.
 * Used by one thread at a time.
 */
final class ImageIntegrity {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Children children;
    private final Map<String, String> checked = new HashMap<>();

    ImageIntegrity(Children children) {
        this.children = children;
    }

    /** Returns the survey, with a problem if its image is damaged. */
    ContainerSurvey check(ContainerSurvey survey, ContainerRuntime runtime)
            throws InterruptedException {
        String id = survey.imageId();
        if (survey.problem() != null) {
            // It may come back with the same ID.
            checked.remove(survey.image());
            return survey;
        }
        try {
            if (!id.equals(checked.get(survey.image())) && !id.equals(survey.runningId())) {
                ContainerEngine engine = ContainerEngine.of(runtime, children, LIMIT);
                engine.syncImages();
                Optional<String> damage = engine.damage(id);
                if (damage.isPresent()) {
                    return new ContainerSurvey(
                            survey.instance(),
                            survey.service(),
                            survey.image(),
                            id,
                            survey.runningId(),
                            Phrase.of(
                                    "container.damaged-image",
                                    survey.image(),
                                    runtime.program(),
                                    damage.get()),
                            survey.duplicates(),
                            survey.unreplicated());
                }
                checked.put(survey.image(), id);
            }
        } catch (IOException e) {
            System.getLogger(ImageIntegrity.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "cannot check the image " + survey.image(),
                            e);
        }
        return survey;
    }
}
