package io.understudy.web.house;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;

/** The borders of storage, backup and the libraries. Run by {@link LayersTest}. */
final class DataLayerRules {

    /** Products embed the client, so it depends on no other module. */
    private static final String LICENCE_CLIENT = "io.understudy.licences.client";

    /** They start a process that runs on, or whose input and output are streamed. */
    private static final String SUPERVISORS =
            ".*\\.(TunnelProcess|DemoMember|NodeRole|WitnessRole|Sentinel|SleepInhibitor|ReadySignal|Spawner|EjabberdFiles|ServerKeeper|ClientTools|ClientProgram|SupportCommand)";

    @ArchTest
    static final ArchRule ONLY_THE_REGISTRY_KNOWS_THE_ENGINES =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "..storage.registry",
                            "..storage.mysql..",
                            "..storage.command..",
                            "..storage.postgresql..",
                            "..storage.mariadb..",
                            "..storage.h2..")
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage(
                                            "..storage.mysql..",
                                            "..storage.command..",
                                            "..storage.postgresql..",
                                            "..storage.mariadb..",
                                            "..storage.h2..")
                                    .and(resideOutsideOfPackage("..storage.postgresql.tools")))
                    .because("the rest works for every engine: add a method to StorageEngine");

    @ArchTest
    static final ArchRule ENGINES_DO_NOT_KNOW_EACH_OTHER =
            slices().matching("io.understudy.storage.(postgresql|mariadb|mysql|h2|command)..")
                    .should()
                    .notDependOnEachOther()
                    .ignoreDependency(
                            resideInAPackage("..storage.mysql.."),
                            resideInAPackage("..storage.mariadb.."));

    @ArchTest
    static final ArchRule BATCHLETS_ONLY_DELEGATE =
            noClasses()
                    .that()
                    .resideInAPackage("io.understudy.batch..")
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage(
                                            "java.sql..",
                                            "io.understudy.os.process..",
                                            "io.understudy.storage..")
                                    .or(assignableTo(ProcessBuilder.class)))
                    .because("the job XML owns the order, and ha/backup does the work");

    @ArchTest
    static final ArchRule WEB_USES_THE_BACKUP_API =
            noClasses()
                    .that()
                    .resideInAPackage("io.understudy.web..")
                    .should()
                    .dependOnClassesThat(
                            resideInAPackage("io.understudy.backup..")
                                    .and(resideOutsideOfPackage("..backup.api")))
                    .because("the rest of backup is internal: add a method to backup.api");

    @ArchTest
    static final ArchRule FORMATS_ARE_READ_WITHOUT_A_NODE =
            noClasses()
                    .that()
                    .resideInAnyPackage("..backup.archive", "..backup.set")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.understudy.node..")
                    .because("the command restores onto a host where no node runs");

    @ArchTest
    static final ArchRule ONLY_SUPERVISORS_START_PROCESSES =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.understudy.os..")
                    .and()
                    .haveNameNotMatching(SUPERVISORS)
                    .should()
                    .callConstructorWhere(target(owner(assignableTo(ProcessBuilder.class))))
                    .because(
                            "os.process.Command limits time and output, and ends the process tree");

    @ArchTest
    static final ArchRule THREADS_ARE_NAMED_AND_BOUNDED =
            noClasses()
                    .that()
                    .resideOutsideOfPackages("io.understudy.os..", LICENCE_CLIENT)
                    .should()
                    .callConstructorWhere(
                            target(
                                    owner(
                                            assignableTo(Thread.class)
                                                    .or(assignableTo(ThreadPoolExecutor.class)))))
                    .orShould()
                    .callMethodWhere(target(owner(assignableTo(Executors.class))))
                    .because("os.threads.Threads creates them");

    @ArchTest
    static final ArchRule ONE_JSON_MAPPER =
            noClasses()
                    .that()
                    .resideOutsideOfPackages("io.understudy.json", LICENCE_CLIENT)
                    .should()
                    .callConstructor(ObjectMapper.class)
                    .orShould()
                    .callMethod(JsonMapper.class, "builder")
                    .because("only Json writes coded messages as released versions read them");

    @ArchTest
    static final ArchRule ONE_ATOMIC_RENAME =
            noClasses()
                    .that()
                    .resideOutsideOfPackages("io.understudy.os..", LICENCE_CLIENT)
                    .should()
                    .accessField(StandardCopyOption.class, "ATOMIC_MOVE")
                    .because("os.files.DurableFile also syncs the directory");

    @ArchTest
    static final ArchRule CLUSTER_HAS_NO_CYCLES =
            slices().matching("io.understudy.cluster.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule STORAGE_HAS_NO_CYCLES =
            slices().matching("io.understudy.storage.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule BACKUP_HAS_NO_CYCLES =
            slices().matching("io.understudy.backup.(**)").should().beFreeOfCycles();
}
