package dev.earshot.verifier;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.earshot.specs.HiddenData;
import dev.earshot.specs.InitialisationOrder;
import java.util.Set;

@ArchTag("medium")
@AnalyzeClasses(packages = "dev.earshot.verifier", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule threads_cannot_deadlock_while_classes_are_initialised =
            classes().should(new InitialisationOrder());

    @ArchTest
    static final ArchRule no_list_hides_data = classes()
            .should(new HiddenData(
                    Set.of(),
                    Set.of(
                            "TransitionSystem",
                            "RoundSystem",
                            "StatedClaim",
                            "Obligation",
                            "ProofObligation",
                            "Report",
                            "ReportDetails",
                            "Reading",
                            "ReadingTrace",
                            "ReportNotes",
                            "SecondOpinion",
                            "Exploration$Summary")));

    @ArchTest
    static final ArchRule packages_are_free_of_cycles =
            slices().matching("dev.earshot.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule the_verifier_does_not_know_the_runtime_or_the_protocols = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.earshot.runtime..",
                    "dev.earshot.experiments..",
                    "dev.earshot.protocols..",
                    "dev.earshot.cli..");

    @ArchTest
    static final ArchRule the_logic_knows_only_java = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier.formula")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "dev.earshot.verifier.formula", "dev.earshot.specs.api", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule the_kernel_knows_only_the_logic = classes()
            .that()
            .resideInAPackage("dev.earshot.verifier.reduction.kernel")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.earshot.verifier.reduction.kernel",
                    "dev.earshot.verifier.formula",
                    "java..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule graphs_know_nothing_of_algorithms = classes()
            .that()
            .resideInAPackage("dev.earshot.verifier.graph")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("dev.earshot.verifier.graph", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule the_trace_of_attempts_knows_nothing_of_the_verifier = classes()
            .that()
            .resideInAPackage("dev.earshot.verifier.attempts")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("dev.earshot.verifier.attempts", "dev.earshot.specs.api", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule the_reduction_knows_only_the_logic = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier.reduction..")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "dev.earshot.verifier.reduction..",
                    "dev.earshot.verifier.reduction.kernel",
                    "dev.earshot.verifier.formula..",
                    "dev.earshot.specs.api",
                    "java..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule the_solver_knows_only_logic_and_reduction = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier.smt..")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "dev.earshot.verifier.smt..",
                    "dev.earshot.verifier.attempts",
                    "dev.earshot.verifier.cache",
                    "dev.earshot.verifier.reduction.encoding",
                    "dev.earshot.verifier.reduction.instances",
                    "dev.earshot.verifier.reduction.schemes",
                    "dev.earshot.verifier.reduction.lemmas",
                    "dev.earshot.verifier.reduction.normal",
                    "dev.earshot.verifier.reduction",
                    "dev.earshot.verifier.reduction.derivation",
                    "dev.earshot.verifier.reduction.kernel",
                    "dev.earshot.verifier.formula..",
                    "com.microsoft.z3..",
                    "tools.aqua.turnkey.support",
                    "dev.earshot.specs.api",
                    "java..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule z3_is_seen_by_one_package_only = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.verifier.smt")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.microsoft.z3..", "tools.aqua..");

    @ArchTest
    static final ArchRule asm_is_seen_by_one_package_only = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.verifier.bytecode..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.objectweb.asm..");

    @ArchTest
    static final ArchRule jackson_is_seen_by_one_package_only = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier..")
            .and()
            .resideOutsideOfPackage("dev.earshot.verifier.report")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.fasterxml.jackson..");

    @ArchTest
    static final ArchRule junit_is_seen_by_one_package_only = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.verifier.junit")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.junit..", "org.opentest4j..");

    @ArchTest
    static final ArchRule reports_are_written_from_what_was_found_out_and_not_from_how = classes()
            .that()
            .resideInAPackage("dev.earshot.verifier.report")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.earshot.verifier.report",
                    "dev.earshot.verifier.store",
                    "dev.earshot.verifier.scope",
                    "dev.earshot.verifier.diagnosis",
                    "dev.earshot.verifier.report.launch",
                    "dev.earshot.verifier",
                    "dev.earshot.specs..",
                    "com.fasterxml.jackson..",
                    "java..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule transition_systems_know_only_the_logic = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier.transition")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "dev.earshot.verifier.transition",
                    "dev.earshot.verifier.formula..",
                    "dev.earshot.specs.api",
                    "java..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule validation_does_not_know_how_code_is_read = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier.validation")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.earshot.verifier.bytecode..");

    @ArchTest
    static final ArchRule the_api_neither_searches_runs_nor_orders_tasks = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "..verifier.pipeline",
                    "..verifier.pipeline.proof",
                    "..verifier.pipeline.crosscheck",
                    "..verifier.counterexample.runs",
                    "..verifier.explore..",
                    "..verifier.diagnosis.advice");

    /** The assembler takes verdicts only from the gate. {@code ClaimAccounting} copies a finished report. */
    @ArchTest
    static final ArchRule reports_are_made_only_behind_the_proof_gate = noClasses()
            .that()
            .doNotHaveSimpleName("ReportAssembler")
            .and()
            .doNotBelongToAnyOf(Report.class, ClaimAccounting.class)
            .should()
            .callConstructorWhere(DescribedPredicate.describe(
                    "a report is made", call -> call.getTargetOwner().isEquivalentTo(Report.class)));

    @ArchTest
    static final ArchRule the_prover_works_on_its_own_model_and_not_on_the_released_views = noClasses()
            .that()
            .haveNameNotMatching(
                    ".*[.](TransitionSystem|RoundSystem|GoodRounds|GoodRoundChain|Obligation|ProofObligation)")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "a view is built or read",
                    access -> access.getTargetOwner().getName().matches(".*[.](TransitionSystem|GoodRounds|Obligation)")
                            && !access.getName().equals("model")));
}
