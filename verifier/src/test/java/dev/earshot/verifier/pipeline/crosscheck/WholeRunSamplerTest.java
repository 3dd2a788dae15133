package dev.earshot.verifier.pipeline.crosscheck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.pipeline.proof.AllowedGroups;
import dev.earshot.verifier.refute.Instances;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The guard alone: the relation is that of a sound twin, as a reader with a fault would make it. */
class WholeRunSamplerTest {
    /** Where the code differs from its twin. None of them shows in one step from a rebuilt state of a small group. */
    enum Fault {
        NONE(""),
        VIEW_OF_ARRAY("field seen of p"),
        ALIAS("field seen of p"),
        ALIAS_IN_LARGE_GROUPS("field seen of p"),
        SORTED_BY_PROCESS("\"every operation is defined\" of Twin is proved"),
        RANGE_OF_FIELD("holds a view of another collection"),
        AFTER_MANY_ROUNDS("field seen of p");

        final String symptom;

        Fault(String symptom) {
            this.symptom = symptom;
        }
    }

    static final class Twin extends DecidingProcess<Integer, Integer> {
        final Fault fault;
        Integer[] tally = {0};
        List<Integer> own = new ArrayList<>(List.of(0));
        List<Integer> shown = List.of(0);
        Map<Pid, Integer> votes = new HashMap<>();
        int seen;

        Twin(Fault fault) {
            this.fault = fault;
        }

        @Override
        @SuppressWarnings("Incomparable") // that is one of the faults
        protected void init(Integer input) {
            if (fault == Fault.VIEW_OF_ARRAY) {
                shown = Arrays.asList(tally);
            } else if (fault == Fault.ALIAS || (fault == Fault.ALIAS_IN_LARGE_GROUPS && n() > 10)) {
                shown = own;
            } else if (fault == Fault.SORTED_BY_PROCESS) {
                votes = new TreeMap<>();
            }
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                tally[0] = in.size();
                own.set(0, in.size());
                seen = shown.get(0);
                tally[0] = 0;
                own.set(0, 0);
                votes.put(id(), 1);
                if (fault == Fault.RANGE_OF_FIELD && in.size() > 4) {
                    shown = own.subList(0, 1);
                } else if (fault == Fault.AFTER_MANY_ROUNDS && round() == 100) {
                    shown = own;
                }
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> List<WholeRunSampler.Tried> tried(
            Protocol<P> real, Protocol<P> read, String... proved) {
        AllowedGroups<P> groups = new AllowedGroups<>(Instances.of(real), List.of(1, 2), n -> Optional.empty());
        Options options = Options.usual();
        List<Integer> sizes = WholeRunSampler.sizes(groups, options.validationCases());
        var system = Reader.create().read(read).orElseThrow();
        return sizes.stream()
                .map(size -> new WholeRunSampler<P>(
                                ProvedClaims.of(List.of(proved)), system, List.of(), options, () -> false)
                        .of(groups, size, size == WholeRunSampler.ofLongRun(sizes)))
                .toList();
    }

    private static Protocol<Twin> twin(Fault fault) {
        return Protocol.of(() -> new Twin(fault), spec -> {});
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void a_misreading_is_found_even_where_no_claim_breaks(Fault fault) {
        Throwable found = catchThrowable(() -> tried(twin(fault), twin(Fault.NONE)));

        assertThat(found).isInstanceOfAny(AssertionError.class, ProtocolException.class);
        assertThat(found).hasMessageContaining(fault.symptom);
    }

    @Test
    void an_engine_names_the_lines_that_store_into_a_refused_field() throws Exception {
        List<String> source =
                Files.readAllLines(Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java"));
        String stores = IntStream.range(0, source.size())
                .filter(i -> source.get(i).strip().startsWith("shown = "))
                .mapToObj(i -> "WholeRunSamplerTest.java:" + (i + 1))
                .collect(Collectors.joining(", "));
        Lockstep<Twin> run = Lockstep.start(twin(Fault.RANGE_OF_FIELD), List.of(0, 0, 0, 0, 0));

        assertThat(catchThrowable(() -> run.step(HeardOfSets.complete(5))))
                .hasMessage(
                        "field shown of " + Twin.class.getName() + " (stored at " + stores
                                + ") holds a view of another collection, which no copy would follow; write new ArrayList<>(view)");
    }

    @Test
    void code_that_is_read_rightly_is_run_in_five_sizes() {
        List<WholeRunSampler.Tried> tried = tried(twin(Fault.NONE), twin(Fault.NONE));

        assertThat(tried).flatMap(WholeRunSampler.Tried::groups).containsExactly("n=1", "n=2", "n=4", "n=7", "n=13");
        assertThat(tried).allMatch(it -> it.sampled() > 0 && it.rounds() >= 8 * it.sampled() && it.cutShort() == 0);
        assertThat(tried.get(2).rounds()).isGreaterThan(150);
    }

    @Tag("medium")
    @Test
    void coins_lies_and_coordinators_are_those_of_the_sampled_run() {
        Protocol<ToyBenOr> tossing = Protocol.of(ToyBenOr::new);
        Protocol<ToyLastVoting<Integer>> lying =
                Protocol.of(ToyLastVoting<Integer>::new, spec -> spec.assume(ValueFaults.atMostAltered(p -> 1)));

        assertThat(tried(tossing, tossing)).allMatch(it -> it.rounds() >= 8 * it.sampled() && it.sampled() > 0);
        assertThat(tried(lying, lying)).allMatch(it -> it.rounds() >= 8 * it.sampled() && it.sampled() > 0);
    }

    /** Decides on k messages. */
    static final class Eager extends DecidingProcess<Integer, Integer> {
        @Parameter("how many suffice")
        final int k;

        int x;

        Eager(int k) {
            this.k = k;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> openingRounds() {
            return List.of(new Count());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.size() >= k || round() == 50) {
                    decide(x);
                }
            }
        }

        static final class Claims implements Specification<Eager> {
            @Override
            public void specify(Spec<Eager> spec) {
                spec.invariant("false at once", g -> g.forAll(p -> p.decided()));
                spec.invariant("large k stay undecided", g -> g.forAll(p -> p.k < 6 || p.round() > 50 || !p.decided()));
                spec.invariant("k beyond n stay undecided", g -> g.forAll(p -> p.k <= g.n() || !p.decided()));
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static Protocol<Eager> eager(int k) {
        return (Protocol<Eager>) Protocol.of(Eager.class, Map.of("k", k));
    }

    @Tag("medium")
    @Test
    void parameters_vary_and_a_claim_that_is_not_proved_hides_nothing() {
        assertThatThrownBy(() -> tried(eager(1), eager(1), "large k stay undecided"))
                .isInstanceOfSatisfying(Disagreement.class, it -> {
                    assertThat(it.claim()).isEqualTo("large k stay undecided");
                    assertThat(it.protocol().parameters().get("k")).isGreaterThan(5);
                });
    }

    @Tag("medium")
    @Test
    void one_run_goes_far_beyond_an_opening() {
        assertThatThrownBy(() -> tried(eager(1), eager(1), "k beyond n stay undecided"))
                .isInstanceOfSatisfying(
                        Disagreement.class,
                        it -> assertThat(it.trace().schedule().rounds()).hasSize(51));
    }

    private static Report verified(Specification<Eager> premises) {
        return ToyBudget.verifier().verify(eager(30).withClaims(spec -> {
            premises.specify(spec);
            spec.invariant("decisions are own", g -> g.forAll(p -> !p.decided() || p.decided(p.x)));
        }));
    }

    @Tag("medium")
    @Test
    void the_solver_finds_parameters_that_are_not_small() {
        Report report = verified(spec -> spec.constrain("large", p -> p.k >= 30 && p.n() >= 4));

        assertThat(report.exitCode()).isZero();
        assertThat(report.notes()).anyMatch(note -> note.matches("ran n=4 k=3., n=5 k=3.*"));
        assertThat(report.explored()).anyMatch(it -> it.n() == 4 && it.states() > 0);
    }

    @Tag("medium")
    @Test
    void where_no_inputs_are_as_given_the_author_is_told_and_steps_are_still_compared() {
        Report report = verified(spec -> spec.given("large inputs", g -> g.forAll(p -> p.x >= 35)));

        assertThat(report.exitCode()).isZero();
        assertThat(report.details().notes().forAuthors())
                .anyMatch(note -> note.startsWith("the proved claims were not tried on whole runs with n=1 k="));
        assertThat(report.notes()).anyMatch(note -> note.matches("ran .* 0 whole runs, and [1-9]\\d+ rounds agree.*"));
    }
}
