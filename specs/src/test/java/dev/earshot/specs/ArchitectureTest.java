package dev.earshot.specs;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@ArchTag("medium")
@AnalyzeClasses(packages = "dev.earshot.specs", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule threads_cannot_deadlock_while_classes_are_initialised =
            classes().should(new InitialisationOrder());

    @ArchTest
    static final ArchRule packages_have_no_cycles =
            slices().matching("dev.earshot.(specs..)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule authors_see_neither_meaning_nor_predicates_nor_files = noClasses()
            .that()
            .resideInAPackage("dev.earshot.specs")
            .should()
            .dependOnClassesThat(
                    resideInAnyPackage("dev.earshot.specs.*..").and(resideOutsideOfPackage("dev.earshot.specs.api")));

    @ArchTest
    static final ArchRule predicates_do_not_know_the_lockstep = noClasses()
            .that()
            .resideInAPackage("..specs.heardof")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("..specs.lockstep", "..specs.sampling", "..specs.itf");

    @ArchTest
    static final ArchRule only_the_file_format_knows_jackson = classes()
            .that()
            .resideOutsideOfPackage("dev.earshot.specs.itf")
            .and()
            .haveNameNotMatching(".*\\.(LogbackGate|Log4jGate|Slf4jProvider)")
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage("dev.earshot.specs..", "java..", "org.jspecify.."));

    @ArchTest
    static final ArchRule the_file_format_knows_nothing_else_foreign = classes()
            .that()
            .resideInAPackage("dev.earshot.specs.itf")
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(
                    "dev.earshot.specs..", "java..", "org.jspecify..", "com.fasterxml.jackson.core.."));

    @ArchTest
    static final ArchRule the_gate_of_logback_knows_nothing_else_foreign = classes()
            .that()
            .haveSimpleName("LogbackGate")
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(
                    "dev.earshot.specs..", "java..", "org.jspecify..", "ch.qos.logback..", "org.slf4j.."));

    @ArchTest
    static final ArchRule the_gate_of_log4j_and_the_provider_know_only_slf4j = classes()
            .that()
            .haveNameMatching(".*\\.(Log4jGate|Slf4jProvider)")
            .should()
            .onlyDependOnClassesThat(
                    resideInAnyPackage("dev.earshot.specs..", "java..", "org.jspecify..", "org.slf4j.."));

    @ArchTest
    static final ArchRule nothing_prints = noClasses()
            .that()
            .doNotHaveSimpleName("ProtocolOutput")
            .should()
            .accessField(System.class, "out")
            .orShould()
            .accessField(System.class, "err");
}
