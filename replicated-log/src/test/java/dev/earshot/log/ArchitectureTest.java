package dev.earshot.log;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.earshot.specs.InitialisationOrder;

@ArchTag("medium")
@AnalyzeClasses(packages = "dev.earshot.log", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String CORE =
            "dev.earshot.log.(data|message|protocol|session|slot|ports|clock|repair|replica)";

    @ArchTest
    static final ArchRule threads_cannot_deadlock_while_classes_are_initialised =
            classes().should(new InitialisationOrder());

    /** The pattern takes in the root package, which is {@code log}. */
    @ArchTest
    static final ArchRule packages_have_no_cycles =
            slices().matching("dev.earshot.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule the_core_has_no_clock_thread_socket_file_or_randomness = deterministic(CORE);

    @ArchTest
    static final ArchRule the_core_and_the_store_know_nothing_of_how_they_are_run = noClasses()
            .that()
            .resideInAnyPackage(CORE, "dev.earshot.log.store")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.earshot.log", "dev.earshot.log.(net|shell)", "io.netty..", "io.micrometer..", "org.slf4j..");

    @ArchTest
    static final ArchRule the_log_runs_without_actors = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.log.typed")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("akka..", "scala..", "dev.earshot.log.typed");

    @ArchTest
    static final ArchRule the_key_value_service_uses_only_the_api_of_the_log = noClasses()
            .that()
            .resideInAPackage("dev.earshot.log.service..")
            .should()
            .dependOnClassesThat(
                    resideInAPackage("dev.earshot.log.*..").and(resideOutsideOfPackage("dev.earshot.log.service..")));

    @ArchTest
    static final ArchRule an_application_needs_neither_that_service_nor_its_optional_library = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.log.service..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.earshot.log.service..", "io.netty.handler.codec.redis", "jdk.net");

    @ArchTest
    static void the_shell_is_seen_not_to_be_deterministic(JavaClasses classes) {
        assertThat(deterministic("dev.earshot.log.shell")
                        .evaluate(classes)
                        .getFailureReport()
                        .toString())
                .contains("nanoTime", "currentTimeMillis", "SecureRandom", "java.lang.Thread", "java.nio.file.Path");
    }

    private static ArchRule deterministic(String packages) {
        return noClasses()
                .that()
                .resideInAPackage(packages)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.util.concurrent..",
                        "java.net..",
                        "java.nio.file..",
                        "java.nio.channels..",
                        "java.util.random..")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("java\\.lang\\.Thread|java\\.security\\.SecureRandom|java\\.time\\.(Clock|Instant)"
                        + "|java\\.util\\.(Random|SplittableRandom|IdentityHashMap|UUID)|.*\\.DiskStore")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Math.class, "random");
    }
}
