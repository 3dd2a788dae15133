package dev.earshot.experiments;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.earshot.runtime.policy.Normal;
import dev.earshot.specs.InitialisationOrder;
import dev.earshot.specs.engine.plumbing.XmlText;

@ArchTag("medium")
@AnalyzeClasses(packages = "dev.earshot.experiments", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule threads_cannot_deadlock_while_classes_are_initialised =
            classes().should(new InitialisationOrder());

    @ArchTest
    static final ArchRule packages_have_no_cycles =
            slices().matching("dev.earshot.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule only_the_reader_of_files_sees_yaml = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.experiments.file")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.yaml..");

    @ArchTest
    static final ArchRule only_the_tables_see_a_library_for_csv = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.experiments.table")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("de.siegmar..");

    @ArchTest
    static final ArchRule only_the_statistics_see_a_library_for_them = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.experiments.statistics")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.commons..", "org.HdrHistogram..");

    @ArchTest
    static final ArchRule what_an_experiment_asks_does_not_see_how_it_is_answered = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("questions")
            .definedBy("dev.earshot.experiments")
            .layer("files")
            .definedBy("dev.earshot.experiments.file")
            .layer("processes")
            .definedBy("dev.earshot.experiments.processes")
            .layer("runs")
            .definedBy("dev.earshot.experiments.run")
            .layer("reports")
            .definedBy("dev.earshot.experiments.report")
            .layer("searches")
            .definedBy("dev.earshot.experiments.tune")
            .whereLayer("searches")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("files")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("runs")
            .mayOnlyBeAccessedByLayers("reports", "searches")
            .whereLayer("reports")
            .mayOnlyBeAccessedByLayers("searches");

    /** A stored setting has no parameters, and may have no protocol. The picture of a run is drawn only where it can be run. */
    @ArchTest
    static final ArchRule reports_need_no_parsed_setting = noClasses()
            .that()
            .resideInAPackage("dev.earshot.experiments.report")
            .and()
            .doNotHaveSimpleName("Timeline")
            .should()
            .callMethod(Setting.class, "parameters")
            .orShould()
            .callMethod(Setting.class, "protocol");

    @ArchTest
    static final ArchRule statistics_and_plots_know_nothing_of_protocols = noClasses()
            .that()
            .resideInAnyPackage("dev.earshot.experiments.statistics", "dev.earshot.experiments.plot")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.earshot.runtime.(core|member|monitor)..",
                    "dev.earshot.experiments",
                    "dev.earshot.experiments.(file|processes|report|run|tune)")
            .orShould()
            .dependOnClassesThat(resideInAPackage("dev.earshot.specs..").and(not(type(XmlText.class))))
            .orShould()
            .dependOnClassesThat(resideInAPackage("dev.earshot.runtime.policy").and(not(type(Normal.class))));

    @ArchTest
    static final ArchRule nothing_is_seen_but_specs_the_runtime_and_the_libraries_named = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "javax.net..",
                    "org.jspecify..",
                    "dev.earshot.specs..",
                    "dev.earshot.runtime..",
                    "dev.earshot.experiments..",
                    "org.yaml.snakeyaml..",
                    "org.HdrHistogram..",
                    "de.siegmar.fastcsv..",
                    "org.apache.commons.statistics..");
}
