package dev.earshot.protocols;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.earshot.specs.InitialisationOrder;

@ArchTag("medium")
@AnalyzeClasses(packages = "dev.earshot.protocols", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule threads_cannot_deadlock_while_classes_are_initialised =
            classes().should(new InitialisationOrder());

    @ArchTest
    static final ArchRule packages_are_free_of_cycles =
            slices().matching("dev.earshot.protocols.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule protocols_know_only_what_an_algorithm_is = classes()
            .that()
            .resideInAPackage("dev.earshot.protocols..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("dev.earshot.protocols..", "dev.earshot.specs..", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule an_algorithm_knows_neither_the_list_nor_how_it_is_run = classes()
            .that()
            .resideInAPackage("dev.earshot.protocols.*..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.earshot.protocols.*..",
                    "dev.earshot.specs",
                    "dev.earshot.specs.heardof",
                    "dev.earshot.specs.sequence",
                    "java..",
                    "org.jspecify..");
}
