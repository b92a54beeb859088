package io.understudy.web.house;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.understudy.core.PurityRules;

/** The models and rules of access control and alerts are as pure as the core. */
@AnalyzeClasses(
        packages = {
            "io.understudy.access.role",
            "io.understudy.access.account.model",
            "io.understudy.access.audit.model",
            "io.understudy.alerts.config",
            "io.understudy.alerts.rule"
        },
        importOptions = MainCode.class)
class PurePackagesTest {

    private static final String[] PURE =
            PurePackagesTest.class.getAnnotation(AnalyzeClasses.class).packages();

    @ArchTest static final ArchTests PURITY = ArchTests.in(PurityRules.class);

    @ArchTest
    static final ArchRule USE_ONLY_PURE_CODE =
            classes()
                    .should()
                    .onlyDependOnClassesThat(
                            resideInAnyPackage(
                                            "java..", "io.understudy.core..", "io.understudy.text")
                                    .or(resideInAnyPackage(PURE)))
                    .because("code that needs a library or the node belongs in a service class");
}
