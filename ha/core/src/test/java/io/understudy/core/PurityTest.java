package io.understudy.core;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;

/**
 * The core decides and does nothing else. What breaks a rule here belongs into a shell (cluster,
 * ejb, cli), behind a port.
 */
@AnalyzeClasses(
        packages = "io.understudy.core",
        importOptions = {ImportOption.DoNotIncludeTests.class, ImportOption.DoNotIncludeJars.class})
class PurityTest {

    @ArchTest static final ArchTests purity = ArchTests.in(PurityRules.class);

    @ArchTest
    static final ArchRule knows_no_framework =
            noClasses()
                    .should()
                    .dependOnClassesThat()
                    .resideOutsideOfPackages(
                            "io.understudy.core..", "io.understudy.text", "java..");

    @ArchTest
    static final ArchRule features_do_not_go_in_circles =
            slices().matching("io.understudy.core.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule configuration_packages_have_no_cycles =
            slices().matching("io.understudy.core.config.(*)").should().beFreeOfCycles();
}
