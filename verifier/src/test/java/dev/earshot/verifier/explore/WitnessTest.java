package dev.earshot.verifier.explore;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@ArchTag("medium")
@AnalyzeClasses(packages = "dev.earshot.verifier.explore", importOptions = ImportOption.DoNotIncludeTests.class)
class WitnessTest {
    @ArchTest
    static final ArchRule exploration_is_independent_of_what_it_is_a_witness_for = noClasses()
            .that()
            .resideInAPackage("dev.earshot.verifier.explore..")
            // what shows from the relation that phases are used as clocks only, and that growing numbers are only
            // compared
            .and()
            .haveNameNotMatching(
                    ".*\\.independence\\.(IntervalAnalysis|TimestampAbstraction|PhaseLinearityAnalysis|Phases|PhaseUse|GrowingNumberUses|TranslationCache)(\\$.*)?")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "dev.earshot.verifier.explore..",
                    // it edits class files, and translates nothing
                    "dev.earshot.verifier.bytecode.tracing",
                    "dev.earshot.verifier.logic.graph",
                    "dev.earshot.verifier.verdict",
                    "dev.earshot.specs..",
                    "org.jspecify..",
                    "org.objectweb.asm..",
                    "java..");
}
