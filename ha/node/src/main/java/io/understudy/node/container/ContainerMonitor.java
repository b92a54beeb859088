package io.understudy.node.container;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.ContainerConfiguration;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.host.child.Children;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps the latest survey of each container service of this node. Thread-safe. */
public final class ContainerMonitor {

    private static final System.Logger LOG = System.getLogger(ContainerMonitor.class.getName());

    /** Long, because a standby whose engine does not answer in time is not ready. */
    private static final Duration ENGINE_LIMIT = Duration.ofSeconds(15);

    private final NodeName node;
    private final Children children;
    private final Path data;
    private final ImageIntegrity images;
    private final Supplier<List<GroupConfiguration>> groups;
    private volatile List<ContainerSurvey> surveys = List.of();

    public ContainerMonitor(
            NodeName node,
            Children children,
            Path data,
            Supplier<List<GroupConfiguration>> groups) {
        this.node = node;
        this.children = children;
        this.data = data;
        this.images = new ImageIntegrity(children);
        this.groups = groups;
    }

    /** Returns the instances of this node. */
    public List<InstanceConfiguration> instances() {
        return groups.get().stream()
                .flatMap(group -> group.instances().stream())
                .filter(instance -> instance.concerns(node))
                .toList();
    }

    /** Asks the engines again; blocks for them. Without container services it runs nothing. */
    public synchronized void refresh() throws InterruptedException {
        ContainerInspector inspector = new ContainerInspector(node, children, data, ENGINE_LIMIT);
        List<ContainerSurvey> found = new ArrayList<>();
        for (InstanceConfiguration instance : instances()) {
            for (ContainerSurvey survey : inspector.survey(instance)) {
                ContainerConfiguration container =
                        instance.services().stream()
                                .filter(one -> one.name().equals(survey.service()))
                                .findFirst()
                                .flatMap(ServiceConfiguration::container)
                                .orElseThrow();
                found.add(images.check(survey, container.runtime()));
            }
        }
        surveys = List.copyOf(found);
        try {
            inspector.removeLeftovers();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a killed container stays until the next check", e);
        }
    }

    /** Returns the survey of a service; empty until its present image has been checked. */
    Optional<ContainerSurvey> survey(InstanceConfiguration instance, ServiceConfiguration service) {
        return surveys.stream()
                .filter(one -> one.instance().equals(instance.name().value()))
                .filter(one -> one.service().equals(service.name()))
                .filter(
                        one ->
                                service.container()
                                        .filter(c -> c.image().equals(one.image()))
                                        .isPresent())
                .findFirst();
    }

    /**
     * Returns a failed check if a critical container could not start here, which keeps this node
     * from taking the instance over. Never blocks.
     *
     * @param serving whether the instance's services were started here; they then need not move
     */
    public List<ServiceFacts> facts(InstanceConfiguration instance, boolean serving) {
        if (serving || surveys.isEmpty()) {
            return List.of();
        }
        return instance.services().stream()
                .filter(ServiceConfiguration::critical)
                .flatMap(service -> survey(instance, service).stream())
                .filter(survey -> survey.problem() != null)
                .limit(1)
                .map(ContainerMonitor::failedCheck)
                .toList();
    }

    /** Returns the last surveys of the containers that run here. Never blocks. */
    public List<ContainerSurvey> running(InstanceConfiguration instance) {
        return instance.services().stream()
                .flatMap(service -> survey(instance, service).stream())
                .filter(survey -> !survey.runningId().isEmpty())
                .toList();
    }

    private static ServiceFacts failedCheck(ContainerSurvey survey) {
        return new ServiceFacts(
                ServiceFacts.CONTAINERS,
                true,
                ServiceCondition.FAILED,
                0,
                Optional.empty(),
                Optional.of(Phrase.of("container.not-ready", survey.service(), survey.problem())));
    }
}
