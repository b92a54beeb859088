package io.understudy.web.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The data grid stays in one room, and on what every version of Hazelcast has. */
@AnalyzeClasses(packages = "io.understudy", importOptions = MainCode.class)
class HazelcastUseTest {

    @ArchTest
    static final ArchRule ONLY_EJB_KNOWS_HAZELCAST =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.understudy.ejb..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("com.hazelcast..")
                    .because("a node runs without it: ask io.understudy.node.access.WorkLock");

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
}
