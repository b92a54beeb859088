package io.understudy.web.house;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The direction of dependencies between modules; see decision 0001. Run by {@link LayersTest}. */
final class ModuleRules {

    @ArchTest
    static final ArchRule DEPENDENCIES_POINT_ONE_WAY =
            layeredArchitecture()
                    .consideringOnlyDependenciesInLayers()
                    .layer("web")
                    .definedBy("io.understudy.web..")
                    .layer("batch")
                    .definedBy("io.understudy.batch..")
                    .layer("ejb")
                    .definedBy("io.understudy.ejb..")
                    .layer("access")
                    .definedBy("io.understudy.access..")
                    .layer("alerts")
                    .definedBy("io.understudy.alerts..")
                    .layer("backup")
                    .definedBy("io.understudy.backup..")
                    .layer("storage")
                    .definedBy("io.understudy.storage..")
                    .layer("lib")
                    .definedBy("io.understudy.os..", "io.understudy.text..", "io.understudy.json..")
                    .layer("node")
                    .definedBy("io.understudy.node..")
                    .layer("base")
                    .definedBy(
                            "io.understudy.core..",
                            "io.understudy.cluster..",
                            "io.understudy.host..")
                    .layer("daemons")
                    .definedBy(
                            "io.understudy.part..",
                            "io.understudy.aaa..",
                            "io.understudy.devices..",
                            "io.understudy.licences..",
                            "io.understudy.presence..")
                    .whereLayer("web")
                    .mayNotBeAccessedByAnyLayer()
                    .whereLayer("batch")
                    .mayOnlyBeAccessedByLayers("web")
                    .whereLayer("access")
                    .mayOnlyAccessLayers("node", "base", "lib")
                    .whereLayer("alerts")
                    .mayOnlyAccessLayers("node", "base", "lib")
                    .whereLayer("backup")
                    .mayOnlyAccessLayers("node", "storage", "base", "lib")
                    .whereLayer("node")
                    .mayOnlyAccessLayers("storage", "base", "lib")
                    .whereLayer("storage")
                    .mayOnlyAccessLayers("base", "lib")
                    .whereLayer("base")
                    .mayOnlyAccessLayers("lib")
                    .whereLayer("daemons")
                    .mayOnlyAccessLayers("lib")
                    .whereLayer("lib")
                    .mayNotAccessAnyLayer()
                    .because("a lower module gets what it needs as an argument or an interface");

    @ArchTest
    static final ArchRule ONLY_THE_APPLICATION_USES_JAKARTA =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "io.understudy.ejb..", "io.understudy.batch..", "io.understudy.web..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("jakarta..")
                    .because("the other modules run without an app server: move the class to ejb");

    @ArchTest
    static final ArchRule ACCESS_AND_ALERTS_USE_THE_NODE_INTERFACES =
            noClasses()
                    .that()
                    .resideInAnyPackage("io.understudy.access..", "io.understudy.alerts..")
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage("io.understudy.node..")
                                    .and(
                                            resideOutsideOfPackages(
                                                    "..node.access",
                                                    "..node.face",
                                                    "..node.alarm",
                                                    "..node.task")))
                    .because("the rest of node is internal: add a method to NodeAccess");

    @ArchTest
    static final ArchRule WEB_USES_THE_APIS_OF_ACCESS_AND_ALERTS =
            noClasses()
                    .that()
                    .resideInAPackage("io.understudy.web..")
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage("io.understudy.access..", "io.understudy.alerts..")
                                    .and(resideOutsideOfPackages("..api", "..model", "..role")))
                    .because("the services are internal: add a method to access.api or alerts.api");

    @ArchTest
    static final ArchRule ACCESS_HAS_NO_CYCLES =
            slices().matching("io.understudy.access.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule ALERTS_HAVE_NO_CYCLES =
            slices().matching("io.understudy.alerts.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule THE_LAUNCHER_NEEDS_NO_OTHER_COMMANDS =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "..cli.node",
                            "..cli.archive",
                            "..cli.hostname",
                            "..cli.remote",
                            "..cli.text",
                            "..cli.trust")
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage("io.understudy.cli.*")
                                    .and(
                                            resideOutsideOfPackages(
                                                    "..cli.node",
                                                    "..cli.archive",
                                                    "..cli.hostname",
                                                    "..cli.remote",
                                                    "..cli.text",
                                                    "..cli.trust")))
                    .because("the launcher hosts the guard: move what it needs to tools/terminal");
}
