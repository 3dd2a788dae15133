package dev.earshot.verifier;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import dev.earshot.specs.InitialisationOrder;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

@ArchTag("medium")
@AnalyzeClasses(packages = "dev.earshot.verifier", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule threads_cannot_deadlock_while_classes_are_initialised =
            classes().should(new InitialisationOrder());

    /** From the top. A stage is a package with its subpackages, or some that stand side by side. */
    private static final List<DescribedPredicate<JavaClass>> STAGES = List.of(
            stage("junit", "variation", "evidence"),
            belongToAnyOf(Verifier.class),
            stage("report"),
            stage("pipeline"),
            resideInAPackage("dev.earshot.verifier").and(not(belongToAnyOf(Verifier.class))),
            stage("infer"),
            stage("refute"),
            stage("explore"),
            stage("validation"),
            stage("prove"),
            stage("bytecode"),
            stage("tla"),
            stage("logic", "verdict", "store"));

    @ArchTest
    static final ArchRule a_stage_uses_only_those_below_it = layered(STAGES);

    @ArchTest
    static void two_stages_in_the_wrong_order_are_seen(JavaClasses classes) {
        List<DescribedPredicate<JavaClass>> swapped = new ArrayList<>(STAGES);
        Collections.swap(swapped, 5, 6);

        assertThat(layered(swapped).evaluate(classes).hasViolation()).isTrue();
    }

    @ArchTest
    static void packages_are_free_of_cycles_below_the_entry_point(JavaClasses classes) {
        slices().matching("dev.earshot.(**)")
                .should()
                .beFreeOfCycles()
                .check(classes.that(not(belongToAnyOf(Verifier.class))));
    }

    @ArchTest
    static final ArchRule no_verdict_reads_the_search_or_the_advice = apart("verdicts", "search", "advice");

    @ArchTest
    static final ArchRule the_search_reads_no_verdict_and_no_advice = apart("search", "verdicts", "advice");

    @ArchTest
    static void that_advice_reads_verdicts_is_seen(JavaClasses classes) {
        assertThat(apart("advice", "verdicts").evaluate(classes).hasViolation()).isTrue();
    }

    private static ArchRule apart(String user, String... others) {
        return noClasses()
                .that(stage("pipeline." + user))
                .should()
                .dependOnClassesThat(
                        stage(Stream.of(others).map("pipeline."::concat).toArray(String[]::new)));
    }

    /** The solver's verdicts on obligations come from {@code proof}. */
    @ArchTest
    static final ArchRule only_verdicts_and_proofs_say_proved = noClasses()
            .that(stage("pipeline").and(not(stage("pipeline.verdicts", "pipeline.proof"))))
            .should()
            .callConstructorWhere(target(owner(equivalentTo(Verdict.Proved.class))));

    @ArchTest
    static final ArchRule only_the_table_of_steps_knows_what_a_quick_check_leaves_out = noClasses()
            .that(not(belongToAnyOf(VerificationSetup.class, Options.class)))
            .should()
            .callMethod(Options.class, "quick");

    @ArchTest
    static final ArchRule nobody_asks_for_the_mode = noClasses().should().callMethod(VerificationSetup.class, "mode");

    @ArchTest
    static void each_row_of_the_table_of_steps_is_asked_for(JavaClasses classes) {
        JavaClass table = classes.get(OptionalStep.class);

        assertThat(OptionalStep.values())
                .allSatisfy(step -> assertThat(table.getField(step.name()).getAccessesToSelf())
                        .as(step.name())
                        .anyMatch(access -> !access.getOriginOwner().equals(table)));
    }

    /** Reading it would run code, as a supplier of another report would. */
    @ArchTest
    static final ArchRule a_report_defers_no_work = noFields()
            .that()
            .areDeclaredInClassesThat(belongToAnyOf(Report.class, ReportDetails.class, InferenceSummary.class))
            .should()
            .haveRawType(Supplier.class);

    private static DescribedPredicate<JavaClass> stage(String... packages) {
        return resideInAnyPackage(Stream.of(packages)
                .map(name -> "dev.earshot.verifier." + name + "..")
                .toArray(String[]::new));
    }

    private static ArchRule layered(List<DescribedPredicate<JavaClass>> stages) {
        LayeredArchitecture rule = layeredArchitecture().consideringOnlyDependenciesInLayers();
        List<String> above = new ArrayList<>();
        for (DescribedPredicate<JavaClass> stage : stages) {
            String name = stage.getDescription();
            var users = rule.layer(name).definedBy(stage).whereLayer(name);
            rule = above.isEmpty()
                    ? users.mayNotBeAccessedByAnyLayer()
                    : users.mayOnlyBeAccessedByLayers(above.toArray(String[]::new));
            above.add(name);
        }
        return rule.ensureAllClassesAreContainedInArchitecture();
    }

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
            .resideInAPackage("dev.earshot.verifier.logic.formula")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "dev.earshot.verifier.logic.formula", "dev.earshot.specs.api", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule the_kernel_knows_only_the_logic = classes()
            .that()
            .resideInAPackage("dev.earshot.verifier.prove.reduction.kernel")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.earshot.verifier.prove.reduction.kernel",
                    "dev.earshot.verifier.logic.formula",
                    "java..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule graphs_know_nothing_of_algorithms = classes()
            .that()
            .resideInAPackage("dev.earshot.verifier.logic.graph")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("dev.earshot.verifier.logic.graph", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule the_trace_of_attempts_knows_nothing_of_the_verifier = classes()
            .that()
            .resideInAPackage("dev.earshot.verifier.verdict.attempts")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.earshot.verifier.verdict.attempts", "dev.earshot.specs.api", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule the_reduction_knows_only_the_logic = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier.prove.reduction..")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "dev.earshot.verifier.prove.reduction..",
                    "dev.earshot.verifier.prove.reduction.kernel",
                    "dev.earshot.verifier.logic.quorums",
                    "dev.earshot.verifier.logic.formula..",
                    "dev.earshot.specs.api",
                    "java..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule the_solver_knows_only_logic_and_reduction = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier.prove.smt..")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "dev.earshot.verifier.prove.smt..",
                    "dev.earshot.verifier.verdict.attempts",
                    "dev.earshot.verifier.store",
                    "dev.earshot.verifier.prove.reduction.encoding",
                    "dev.earshot.verifier.prove.reduction.instances",
                    "dev.earshot.verifier.prove.reduction.schemes",
                    "dev.earshot.verifier.prove.reduction.lemmas",
                    "dev.earshot.verifier.prove.reduction.normal",
                    "dev.earshot.verifier.prove.reduction",
                    "dev.earshot.verifier.prove.reduction.derivation",
                    "dev.earshot.verifier.prove.reduction.kernel",
                    "dev.earshot.verifier.prove.reduction.systems",
                    "dev.earshot.verifier.logic.quorums",
                    "dev.earshot.verifier.logic.formula..",
                    "com.microsoft.z3..",
                    "tools.aqua.turnkey.support",
                    "dev.earshot.specs.api",
                    "java..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule z3_is_seen_by_one_package_only = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.verifier.prove.smt")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.microsoft.z3..", "tools.aqua..");

    @ArchTest
    static final ArchRule asm_is_seen_only_where_class_files_are_read = noClasses()
            .that()
            .resideOutsideOfPackages("dev.earshot.verifier.bytecode..", "dev.earshot.verifier.explore.independence")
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
                    "dev.earshot.verifier.verdict..",
                    "dev.earshot.verifier.report.*",
                    // finds the line of an assignment in a run
                    "dev.earshot.verifier.bytecode.tracing",
                    "dev.earshot.verifier",
                    "dev.earshot.specs..",
                    "com.fasterxml.jackson..",
                    "java..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule transition_systems_know_only_the_logic = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier.logic.transition")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "dev.earshot.verifier.logic.transition",
                    "dev.earshot.verifier.logic.formula..",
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
}
