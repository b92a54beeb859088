package io.understudy.web.house;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.conditions.ArchConditions.callMethodWhere;
import static com.tngtech.archunit.lang.conditions.ArchConditions.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import io.understudy.ejb.management.Manages;
import io.understudy.part.control.ServiceException;
import java.util.Set;

/** Who may know whom, and what only a few may touch. Each rule's reason says the mend. */
@AnalyzeClasses(packages = "io.understudy", importOptions = MainCode.class)
class LayersTest {

    /**
     * The only classes that ask for the wall clock; the others are given a {@link java.time.Clock}.
     */
    private static final Set<String> WALL_CLOCK =
            Set.of(
                    // Also works without a node.
                    "io.understudy.node.task.ClusterJobs",
                    "io.understudy.ejb.management.PlainBeans",
                    "io.understudy.cluster.member.Peering",
                    "io.understudy.node.NodeRuntime",
                    // Names a copy that is set aside, for people.
                    "io.understudy.storage.data.CopyDirectory");

    /** What java.net and java.nio have that touches nothing. */
    private static final String PURE =
            "java\\.net\\.URI.*|java\\.nio\\.charset\\..*|java\\.nio\\.(Byte|Char)Buffer";

    /** The only classes that print: they are commands. */
    private static final Set<String> PRINTING =
            Set.of(
                    "io.understudy.cluster.witness.WitnessMain",
                    "io.understudy.cluster.witness.CommandLine");

    @ArchTest static final ArchTests DATA = ArchTests.in(DataLayerRules.class);

    @ArchTest static final ArchTests MODULES = ArchTests.in(ModuleRules.class);

    @ArchTest
    static final ArchRule CORE_IS_PURE =
            classes()
                    .that()
                    .resideInAnyPackage("io.understudy.core..")
                    .should()
                    .onlyDependOnClassesThat()
                    .resideInAnyPackage("java..", "io.understudy.core..", "io.understudy.text")
                    .because(
                            "the core decides and touches nothing: put the interface (port) into"
                                    + " core and what needs a library into cluster, host or node");

    @ArchTest
    static final ArchRule CORE_HAS_NO_THREAD_FILE_OR_SOCKET =
            noClasses()
                    .that()
                    .resideInAnyPackage("io.understudy.core..", "io.understudy.text")
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage("java.net..", "java.nio..", "java.sql..")
                                    .and(DescribedPredicate.not(nameMatching(PURE)))
                                    .or(named("java.lang.Thread"))
                                    .or(named("java.io.File"))
                                    .or(named("java.util.concurrent.Executors")))
                    .because(
                            "the core is a function of situation and event: return an effect and"
                                    + " let the shell do it");

    @ArchTest
    static final ArchRule WHO_MAY_CALL_MAY_SEE_WHAT_IS_RETURNED =
            methods()
                    .that()
                    .arePublic()
                    .and()
                    .areDeclaredInClassesThat()
                    .arePublic()
                    .should()
                    .haveRawReturnType(
                            DescribedPredicate.describe(
                                    "that is public, if it is ours",
                                    type ->
                                            !type.getPackageName().startsWith("io.understudy")
                                                    || type.getModifiers()
                                                            .contains(JavaModifier.PUBLIC)))
                    .because(
                            "a reference to such a method compiles in another package and fails"
                                    + " when it runs: return an interface, or hide the method");

    @ArchTest
    static final ArchRule HOST_KNOWS_CORE_ALONE =
            noClasses()
                    .that()
                    .resideInAPackage("io.understudy.host..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "jakarta..",
                            "io.understudy.cluster..",
                            "io.understudy.node..",
                            "io.understudy.ejb..")
                    .because(
                            "the guard runs host without an app server and without a cluster: give"
                                    + " it what it needs as an argument");

    @ArchTest
    static final ArchRule CLUSTER_KNOWS_NO_JAKARTA =
            noClasses()
                    .that()
                    .resideInAPackage("io.understudy.cluster..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "jakarta..",
                            "io.understudy.host..",
                            "io.understudy.node..",
                            "io.understudy.ejb..")
                    .because(
                            "the witness runs cluster without an app server: move what needs"
                                    + " Jakarta into ejb, and what needs this host into node");

    @ArchTest
    static final ArchRule NODE_IS_PLAIN_JAVA =
            noClasses()
                    .that()
                    .resideInAPackage("io.understudy.node..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "jakarta..",
                            "io.understudy.ejb..",
                            "io.understudy.batch..",
                            "io.understudy.web..")
                    .because("ejb starts the node: what needs Jakarta belongs there");

    @ArchTest
    static final ArchRule THE_SHELL_KNOWS_NO_WEB =
            noClasses()
                    .that()
                    .resideInAnyPackage("io.understudy.ejb..", "io.understudy.batch..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.understudy.web..", "jakarta.ws.rs..", "jakarta.servlet..")
                    .because("faces ask the node, never the reverse");

    @ArchTest
    static final ArchRule EJB_KNOWS_NO_BATCH =
            noClasses()
                    .that()
                    .resideInAPackage("io.understudy.ejb..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.understudy.batch..")
                    .because("cold copies use the node through io.understudy.node.access");

    @ArchTest
    static final ArchRule BATCH_ASKS_THROUGH_ACCESS =
            noClasses()
                    .that()
                    .resideInAnyPackage("io.understudy.batch..", "io.understudy.backup..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.understudy.node.recovery..",
                            "io.understudy.node.instance..",
                            "io.understudy.node.status..",
                            "io.understudy.node.service..")
                    .because("these are the node's own: add a method to io.understudy.node.access");

    @ArchTest
    static final ArchRule WEB_ASKS_THE_NODE =
            noClasses()
                    .that()
                    .resideInAPackage("io.understudy.web..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.understudy.host..",
                            "io.understudy.cluster..",
                            "io.understudy.node",
                            "io.understudy.node.access..",
                            "io.understudy.node.configuration..",
                            "io.understudy.storage..",
                            "io.understudy.node.history..",
                            "io.understudy.node.instance..",
                            "io.understudy.node.operate..",
                            "io.understudy.node.recovery..",
                            "io.understudy.node.service..",
                            "io.understudy.node.status..")
                    .because(
                            "a face asks io.understudy.node.face: add a method to the subject's"
                                    + " interface there");

    @ArchTest
    static final ArchRule RESOURCES_CALL_SERVICE_BEANS =
            noClasses()
                    .that()
                    .resideInAPackage("io.understudy.web..")
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage("java.sql..", "jakarta.persistence..")
                                    .or(
                                            nameMatching(
                                                    "io\\.understudy\\.ejb\\..*(Repository|Entity)")))
                    .because("transactions and limits apply in the service beans: call one");

    @ArchTest
    static final ArchRule SERVICE_METHODS_DECLARE_REFUSALS =
            methods()
                    .that()
                    .arePublic()
                    .and()
                    .areNotStatic()
                    .and()
                    .areDeclaredInClassesThat()
                    .areAnnotatedWith(Manages.class)
                    .should()
                    .declareThrowableOfType(ServiceException.class)
                    .because("the interceptor throws it for database errors");

    @ArchTest
    static final ArchRule PARTS_KNOW_NO_NODE =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "io.understudy.part..",
                            "io.understudy.aaa..",
                            "io.understudy.devices..",
                            "io.understudy.licences..",
                            "io.understudy.presence..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.understudy.core..",
                            "io.understudy.host..",
                            "io.understudy.cluster..",
                            "io.understudy.node..",
                            "io.understudy.web..")
                    .because("what a node has to tell it stands in the state file");

    @ArchTest
    static final ArchRule ONLY_EJB_KNOWS_HAZELCAST =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.understudy.ejb..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("com.hazelcast..")
                    .because("a node runs without it: ask io.understudy.node.task.ClusterJobs");

    @ArchTest
    static final ArchRule HAZELCAST_BY_PUBLIC_INTERFACES =
            noClasses()
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "com.hazelcast..impl..",
                            "com.hazelcast.internal..",
                            "com.hazelcast.spi..",
                            "com.hazelcast.cp..")
                    .because("each app server brings another version: use what all of them have");

    @ArchTest
    static final ArchRule PACKAGES_ARE_FEATURES =
            noClasses()
                    .should()
                    .resideInAnyPackage(
                            "..util..",
                            "..utils..",
                            "..impl..",
                            "..manager..",
                            "..helper..",
                            "..helpers..",
                            "..common..",
                            "..misc..")
                    .because("a package is a feature: name it after what it does for an operator");

    @ArchTest
    static final ArchRule ROOMS_OF_HOST_HAVE_NO_CYCLES =
            SlicesRuleDefinition.slices()
                    .matching("io.understudy.host.(*)..")
                    .should()
                    .beFreeOfCycles()
                    .because("two packages that know each other are one, or lack a third");

    @ArchTest
    static final ArchRule ROOMS_OF_NODE_HAVE_NO_CYCLES =
            SlicesRuleDefinition.slices()
                    .matching("io.understudy.node.(*)..")
                    .should()
                    .beFreeOfCycles()
                    .because("two packages that know each other are one, or lack a third");

    @ArchTest
    static final ArchRule ROOMS_OF_BATCH_HAVE_NO_CYCLES =
            SlicesRuleDefinition.slices()
                    .matching("io.understudy.batch.(*)..")
                    .should()
                    .beFreeOfCycles()
                    .because("two packages that know each other are one, or lack a third");

    @ArchTest
    static final ArchRule NOBODY_PRINTS =
            noClasses()
                    .that(areNot(PRINTING))
                    .and()
                    .resideOutsideOfPackage("io.understudy.cli..")
                    .should()
                    .accessField(System.class, "out")
                    .orShould()
                    .accessField(System.class, "err")
                    .orShould()
                    .callMethod(Throwable.class, "printStackTrace")
                    .because("a node's words go to its log: use System.Logger");

    @ArchTest
    static final ArchRule TIME_IS_GIVEN =
            classes()
                    .that(areNot(WALL_CLOCK))
                    .and()
                    .resideOutsideOfPackage("io.understudy.cli..")
                    .should(not(callMethodWhere(asksTheWallClock())))
                    .because(
                            "wall time is for people and comes as a Clock; durations are counted"
                                    + " with an injected nanoTime");

    @ArchTest
    static final ArchRule NOBODY_SLEEPS =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.understudy.cli..")
                    .should()
                    .callMethod(Thread.class, "sleep", long.class)
                    .orShould()
                    .callMethod(Thread.class, "sleep", long.class, int.class)
                    .because("wait on a condition with a limit, or let an executor schedule it");

    private static DescribedPredicate<JavaCall<?>> asksTheWallClock() {
        DescribedPredicate<JavaCall<?>> now =
                target(nameMatching("now")).and(target(owner(resideInAnyPackage("java.time"))));
        DescribedPredicate<JavaCall<?>> withoutClock =
                DescribedPredicate.describe(
                        "without a clock",
                        call ->
                                call.getTarget().getRawParameterTypes().stream()
                                        .noneMatch(p -> p.getName().equals("java.time.Clock")));
        DescribedPredicate<JavaCall<?>> system =
                target(nameMatching("currentTimeMillis|system|systemUTC|systemDefaultZone"))
                        .and(target(owner(named("java.lang.System").or(named("java.time.Clock")))));
        return now.and(withoutClock).or(system).as("asks for the wall clock");
    }

    private static DescribedPredicate<JavaClass> areNot(Set<String> names) {
        return DescribedPredicate.describe(
                "are not among " + names, one -> !names.contains(one.getName()));
    }

    private static DescribedPredicate<JavaClass> named(String name) {
        return DescribedPredicate.describe(name, one -> one.getName().equals(name));
    }
}
