package dev.earshot.cli;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.earshot.specs.InitialisationOrder;
import dev.earshot.verifier.report.diagram.SpaceTimeSvg;

@ArchTag("medium")
@AnalyzeClasses(packages = "dev.earshot.cli", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule threads_cannot_deadlock_while_classes_are_initialised =
            classes().should(new InitialisationOrder());

    @ArchTest
    static final ArchRule packages_have_no_cycles =
            slices().matching("dev.earshot.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule reports_know_no_command = noClasses()
            .that()
            .resideInAPackage("dev.earshot.cli.report")
            .should()
            .dependOnClassesThat(
                    resideInAPackage("dev.earshot.cli..").and(resideOutsideOfPackage("dev.earshot.cli.report")));

    @ArchTest
    static final ArchRule reports_do_not_see_picocli = noClasses()
            .that()
            .resideInAPackage("dev.earshot.cli.report")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("picocli..");

    @ArchTest
    static final ArchRule only_reports_see_jackson = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.cli.report")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.fasterxml..");

    @ArchTest
    static final ArchRule no_other_library_is_seen = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "javax.xml..",
                    "org.w3c.dom",
                    "org.xml.sax..",
                    "org.jspecify..",
                    "dev.earshot..",
                    "picocli..",
                    "com.fasterxml.jackson.core..",
                    "com.fasterxml.jackson.databind",
                    "com.sun.net.httpserver..",
                    "com.sun.source..",
                    "javax.lang.model.element",
                    "javax.net.ssl..",
                    "javax.tools");

    @ArchTest
    static final ArchRule only_two_classes_need_a_compiler = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(InMemoryJavac|SourceOutline).*")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("javax.tools", "javax.lang.model..", "com.sun.source..");

    @ArchTest
    static final ArchRule only_the_workbench_serves_http = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.cli.ui")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.sun.net.httpserver..");

    @ArchTest
    static final ArchRule the_workbench_s_server_runs_no_algorithm = noClasses()
            .that()
            .resideInAPackage("dev.earshot.cli.ui")
            .should()
            .dependOnClassesThat(resideInAnyPackage("dev.earshot.specs.lockstep..", "dev.earshot.verifier..")
                    // for its style sheet
                    .and(not(type(SpaceTimeSvg.class))));

    @ArchTest
    static final ArchRule only_the_process_exits_and_sees_the_streams_of_the_process = noClasses()
            .that()
            .doNotHaveSimpleName("Main")
            .and()
            .doNotHaveSimpleName("Console")
            .and()
            .doNotHaveSimpleName("Rehearsal")
            .and()
            .doNotHaveFullyQualifiedName("dev.earshot.cli.ui.worker.WorkbenchWorker")
            .should()
            .accessClassesThat()
            .belongToAnyOf(System.class);
}
