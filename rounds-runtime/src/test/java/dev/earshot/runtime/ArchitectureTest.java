package dev.earshot.runtime;

import static com.tngtech.archunit.base.DescribedPredicate.anyElementThat;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.earshot.specs.InitialisationOrder;

@ArchTag("medium")
@AnalyzeClasses(packages = "dev.earshot.runtime", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String SHELL =
            "Member|MemberBuilder|MemberThread|Node|Requests|StatusRequests|Subscribers|Telemetry|Unanswered";
    private static final String SOCKETS = "ClientPort|Connection|Daemons|Endpoint";

    @ArchTest
    static final ArchRule threads_cannot_deadlock_while_classes_are_initialised =
            classes().should(new InitialisationOrder());

    @ArchTest
    static final ArchRule packages_have_no_cycles =
            slices().matching("dev.earshot.runtime.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule only_the_packages_of_actors_see_akka = noClasses()
            .that()
            .resideOutsideOfPackages("dev.earshot.runtime.akka..", "dev.earshot.runtime.typed")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("akka..", "com.typesafe..", "scala..", "org.slf4j..");

    @ArchTest
    static final ArchRule a_member_in_the_users_system_uses_no_internals_of_akka = noClasses()
            .that()
            .resideInAPackage("dev.earshot.runtime.typed")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("akka..internal..", "akka..impl..", "akka.remote..")
            .orShould()
            .dependOnClassesThat()
            .areAnnotatedWith("akka.annotation.InternalApi");

    @ArchTest
    static final ArchRule only_the_member_package_sees_agrona = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.runtime.member")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.agrona..");

    @ArchTest
    static final ArchRule only_the_journal_sees_h2 = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.runtime.journal")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.earshot.shaded.h2..");

    @ArchTest
    static final ArchRule only_the_tls_package_sees_bouncy_castle = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.runtime.tls")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.bouncycastle..");

    @ArchTest
    static final ArchRule only_the_metrics_see_micrometer_and_http = noClasses()
            .that()
            .resideOutsideOfPackage("dev.earshot.runtime.metrics")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.micrometer..", "io.prometheus..", "com.sun.net.httpserver..");

    @ArchTest
    static final ArchRule akka_shows_in_the_public_api_only_where_users_bring_their_system = noMethods()
            .that()
            .haveFullNameNotMatching(".*\\.(ClusterCarrier\\.system\\(|GroupBuilder\\.start\\(|runtime\\.typed\\.).*")
            .and()
            .arePublic()
            .and()
            .areDeclaredInClassesThat()
            .arePublic()
            .should()
            .haveRawReturnType(resideInAPackage("akka.."))
            .orShould()
            .haveRawParameterTypes(anyElementThat(resideInAPackage("akka..")));

    @ArchTest
    static final ArchRule only_the_normal_distribution_sees_a_library_for_statistics = noClasses()
            .that()
            .doNotHaveFullyQualifiedName("dev.earshot.runtime.policy.Normal")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.commons..");

    @ArchTest
    static final ArchRule nothing_is_seen_but_specs_and_the_libraries_named = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    "dev.earshot.specs..",
                    "dev.earshot.runtime..",
                    "akka..",
                    "com.typesafe..",
                    "scala..",
                    "org.slf4j..",
                    "javax.net..",
                    "javax.security..",
                    "com.sun.net.httpserver..",
                    "org.agrona.collections..",
                    "org.bouncycastle..",
                    "dev.earshot.shaded.h2..",
                    "io.micrometer..",
                    "io.prometheus..",
                    "org.apache.commons.statistics.distribution..");

    @ArchTest
    static final ArchRule the_core_has_no_clock_thread_socket_or_randomness = noClasses()
            .that()
            .resideInAnyPackage("dev.earshot.runtime.core..", "dev.earshot.runtime.policy..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.util.concurrent..", "java.net..", "java.nio..", "java.util.random..")
            .orShould()
            .dependOnClassesThat()
            .haveNameMatching(
                    "java\\.lang\\.Thread|java\\.util\\.(Random|SplittableRandom)|java\\.time\\.(Clock|Instant)")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis");

    /** Every class of the package belongs to the machine unless it is named here as a part of the shell. */
    @ArchTest
    static final ArchRule the_machine_of_a_member_is_deterministic = noClasses()
            .that()
            .haveNameMatching("dev\\.earshot\\.runtime\\.(instances\\..*|node\\.(?!(" + SHELL
                    + ")(\\$|$)).*|wire\\.(?!(" + SOCKETS + ")(\\$|$)).*)")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "java.net..", "java.nio.file..", "java.nio.channels..", "dev.earshot.runtime.(akka|tls|metrics)..")
            .orShould()
            .dependOnClassesThat()
            .haveNameMatching("java\\.lang\\.Thread|java\\.security\\.SecureRandom|java\\.time\\.(Clock|Instant)"
                    + "|java\\.util\\.(Random|SplittableRandom|IdentityHashMap|concurrent\\.(?!TimeUnit|atomic).*)"
                    + "|dev\\.earshot\\.runtime\\.(node\\.(" + SHELL + ")|wire\\.(" + SOCKETS + ")|journal\\.FileDisk)")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis");
}
