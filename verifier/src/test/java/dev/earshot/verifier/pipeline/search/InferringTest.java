package dev.earshot.verifier.pipeline.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.junit.Earshot;
import dev.earshot.verifier.junit.Expectation;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.report.Format;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Inference as a part of a verification. */
class InferringTest {
    private final AtomicInteger searches = new AtomicInteger();
    private Runnable atSearch = () -> {};

    private final Progress progress = new Progress() {
        @Override
        public void at(int done, int total, String task) {}

        @Override
        public void inferring() {
            searches.incrementAndGet();
            atSearch.run();
        }
    };

    private Verifier verifier(int threads, ProofStore store) {
        Options toy = ToyBudget.options();
        return verifier(threads, store, toy, toy.states());
    }

    private Verifier verifier(int threads, ProofStore store, Options runs, long states) {
        Options toy = ToyBudget.options(5);
        Options options = new Options(
                toy.proving(),
                toy.running(),
                toy.runningInAll(),
                runs.runningTogether(),
                runs.largestRun(),
                toy.phases(),
                toy.validationCases(),
                toy.validationSeed(),
                states,
                threads,
                false);
        return new Verifier(options, progress, Reader.create(), store).inferring(true);
    }

    private Verifier verifier() {
        return verifier(2, ProofStore.none());
    }

    private static Protocol<Fuse> also(Specification<Fuse> more) {
        return Protocol.of(Fuse::new, spec -> {
            new Fuse.Claims().specify(spec);
            more.specify(spec);
        });
    }

    private static Verdict verdict(Report report, String claim) {
        return report.claims().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    private static String summary(Report report) {
        return Reports.of(List.of(report)).summary().replaceFirst(".*\n", "");
    }

    @Test
    void missing_invariants_are_proved_like_stated_ones_and_listed_as_java() {
        Report report = verifier().verify(Protocol.of(Fuse::new));

        assertThat(report.exitCode()).as("%s", summary(report)).isZero();
        assertThat(report.explored()).isNotEmpty();
        assertThat(report.claims())
                .filteredOn(claim -> claim.where().file().equals("inferred"))
                .hasSameSizeAs(report.inferred())
                .allSatisfy(claim -> assertThat(claim.obligations()).hasSize(2));
        for (Format format : List.of(Format.TEXT, Format.JSON, Format.HTML, Format.SARIF)) {
            assertThat(Reports.of(List.of(report)).render(format)).contains("spec.invariant(", "p.armed");
        }
    }

    @Test
    void without_inference_nothing_is_searched_or_suggested() {
        Report report = verifier().inferring(false).verify(Protocol.of(Fuse::new));

        assertThat(verdict(report, "never fired")).isInstanceOf(Verdict.NotInductive.class);
        assertThat(summary(report)).doesNotContain("paste");
        assertThat(searches).hasValue(0);
    }

    @Tag("medium")
    @Test
    void nothing_is_searched_beside_a_refutation_or_where_the_stated_invariants_suffice() {
        assertThat(verifier()
                        .verify(also(spec -> spec.property("young", g -> g.forAll(p -> p.age < 2))))
                        .exitCode())
                .isEqualTo(1);
        assertThat(verifier()
                        .verify(also(spec -> spec.invariant("calm", g -> g.none(p -> p.armed || p.fired))))
                        .exitCode())
                .isZero();
        assertThat(searches).hasValue(0);
    }

    @Test
    @Tag("medium")
    void threads_and_the_cache_change_no_report_and_a_stored_search_is_not_repeated() {
        ProofStore store = ProofStore.inMemory();
        String alone = summary(verifier(1, ProofStore.none()).verify(Protocol.of(Fuse::new)));

        assertThat(summary(verifier(4, store).verify(Protocol.of(Fuse::new)))).isEqualTo(alone);
        Report warm = verifier(4, store).verify(Protocol.of(Fuse::new));
        assertThat(summary(warm)).isEqualTo(alone);
        assertThat(warm.claims()).flatMap(ClaimReport::obligations).allMatch(ObligationReport::cached);
        assertThat(searches).hasValue(2);
        assertThat(verifier(4, store)
                        .inferring(false)
                        .verify(Protocol.of(Fuse::new))
                        .exitCode())
                .isEqualTo(2);
    }

    @Test
    @Tag("medium")
    void a_failure_shows_what_was_proved_and_one_goal_with_a_step_into_its_violation() {
        Report report = verifier().verify(also(spec -> {
            spec.property("young", g -> g.forAll(p -> p.age < 900));
            spec.property("younger", g -> g.forAll(p -> p.age < 800));
        }));

        assertThat(verdict(report, "never fired")).isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(report, "young"))
                .isInstanceOfSatisfying(
                        Verdict.NotInductive.class,
                        it -> assertThat(it.step().schedule().rounds()).hasSize(1));
        assertThat(summary(report))
                .contains("age=899", "p.armed", "note: inference ")
                .containsOnlyOnce("next:");
    }

    @Test
    @Tag("medium")
    void a_run_that_is_found_after_the_search_gives_the_report_of_one_thread() {
        Protocol<Fuse> late = also(spec -> spec.property("small", g -> g.n() < 6));
        Report alone = verifier(1, ProofStore.none(), Options.usual(), 20).verify(late);
        assertThat(searches).as("%s", summary(alone)).hasValue(1);

        Report beside = verifier(2, ProofStore.none(), Options.usual(), 20).verify(late);

        assertThat(searches).hasValue(2);
        assertThat(verdict(beside, "small")).isInstanceOf(Verdict.Refuted.class);
        assertThat(summary(beside)).isEqualTo(summary(alone));
    }

    @Test
    void a_cancelled_search_proves_nothing() {
        Verifier verifier = verifier();
        atSearch = verifier::cancel;

        assertThat(verifier.verify(Protocol.of(Fuse::new)).claims())
                .isNotEmpty()
                .noneMatch(claim -> claim.verdict().isGood());
    }

    @Test
    @Tag("medium")
    void inference_fails_no_test_that_expects_an_open_claim() {
        var verified = Earshot.verify(verifier()::verify, Fuse.class).assertProved();

        verified.assertExpected(Expectation.notInductive("never fired"))
                .assertExpected(Expectation.notProved("never fired"));
        assertThatThrownBy(() -> verified.assertRefuted("never fired")).hasMessageContaining("found: PROVED");
        assertThatThrownBy(() -> verified.assertExpected(Expectation.notProved(Obligations.DEFINEDNESS)))
                .hasMessageContaining("found: PROVED");
    }

    @Test
    @Tag("heavy")
    void junit_infers_unless_a_property_forbids_it() {
        Earshot.verify(Fuse.class).assertProved();
        System.setProperty("earshot.noInfer", "true");
        try {
            assertThatThrownBy(Earshot.verify(Fuse.class)::assertProved).hasMessageContaining("NOT INDUCTIVE");
        } finally {
            System.clearProperty("earshot.noInfer");
        }
    }
}
