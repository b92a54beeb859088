package io.understudy.node.container;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.node.container.ContainerImages.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The check that raises the alarms of container services. */
public record ContainerAlarms(NodeName self, ContainerMonitor monitor, ContainerImages images) {

    /** Each check runs three commands of the engine. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Surveys this host and compares its images with the other node's; blocks for both. */
    public List<Fault> check() throws InterruptedException {
        monitor.refresh();
        List<Fault> faults = new ArrayList<>();
        for (InstanceConfiguration instance : monitor.instances()) {
            for (ServiceConfiguration service : instance.services()) {
                if (service.container().isPresent()) {
                    String program = service.container().get().runtime().program();
                    faults.addAll(
                            faults(
                                    self.value(),
                                    program,
                                    images.reports(instance, service.name())));
                }
            }
        }
        return faults;
    }

    /** Returns the faults that {@code node} raises for one service. */
    static List<Fault> faults(String node, String program, List<Report> reports) {
        List<Report> known = reports.stream().filter(report -> report.survey() != null).toList();
        List<Fault> faults = new ArrayList<>();
        known.stream()
                .filter(report -> report.node().equals(node))
                .forEach(report -> faults.addAll(ofHost(node, program, report.survey())));
        if (known.size() == 2
                && known.stream().noneMatch(Report::isPulling)
                && known.get(0).survey().differsFrom(known.get(1).survey())) {
            faults.add(difference(known.get(0), known.get(1)));
        }
        return faults;
    }

    private static List<Fault> ofHost(String node, String program, ContainerSurvey survey) {
        List<Fault> faults = new ArrayList<>();
        String service = survey.service();
        if (survey.problem() != null) {
            faults.add(
                    Fault.of(
                            "CONTAINER_NOT_READY",
                            Severity.WARNING,
                            service,
                            node,
                            survey.problem()));
        }
        if (!survey.duplicates().isEmpty()) {
            faults.add(
                    Fault.of(
                            "CONTAINER_STARTS_AT_BOOT",
                            Severity.ALARM,
                            service,
                            node,
                            String.join(" ", survey.duplicates()),
                            program));
        }
        if (!survey.runningId().isEmpty()
                && !survey.imageId().isEmpty()
                && !survey.runningId().equals(survey.imageId())) {
            faults.add(
                    Fault.of(
                            "CONTAINER_IMAGE_PENDING",
                            Severity.WARNING,
                            service,
                            node,
                            survey.instance(),
                            survey.image(),
                            ContainerEngine.shortId(survey.runningId()),
                            survey.shortId()));
        }
        return faults.stream()
                .map(fault -> fault.inInstance(survey.instance()).onNode(node).about(service))
                .toList();
    }

    private static Fault difference(Report home, Report backup) {
        ContainerSurvey survey = home.survey();
        return Fault.of(
                        "CONTAINER_IMAGE_DIFFERS",
                        Severity.WARNING,
                        survey.service(),
                        survey.instance(),
                        survey.image(),
                        home.node(),
                        survey.shortId(),
                        backup.node(),
                        backup.survey().shortId())
                .inInstance(survey.instance())
                .about(survey.service());
    }
}
