package dev.earshot.verifier.infer.auxiliary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.StateCell;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class AuxiliaryInvariantsTest {
    private static final Reader READER = Reader.create();
    private static final Prover PROVER = new Prover(Settings.USUAL);

    private static Protocol<?> protocol(Class<?> type) {
        Map<String, Integer> parameters = new HashMap<>();
        Stream.of(type.getDeclaredFields())
                .filter(field -> field.isAnnotationPresent(Parameter.class))
                .forEach(field -> parameters.put(field.getName(), 1));
        return Protocol.of(type, parameters);
    }

    private static RoundSystem strengthened(Protocol<?> protocol) {
        return AuxiliaryInvariants.added(READER, protocol, READER.read(protocol).orElseThrow(), PROVER);
    }

    private static List<String> found(RoundSystem system) {
        return system.presence().stream().map(GuidedClaim::name).toList();
    }

    private static List<ProofObligation> open(RoundSystem system) {
        List<OperationObligation> all = Obligations.ofOperations(system).stream()
                .map(each -> new OperationObligation(each, Set.of()))
                .toList();
        return new InvariantGuessSelector(system, PROVER)
                .open(all).stream().map(OperationObligation::obligation).toList();
    }

    static Stream<Arguments> simpleCounters() {
        return Stream.of(
                arguments(Counters.Terms.class, List.of("term <= phase", "highest <= phase")),
                arguments(Counters.Peers.class, List.of("peers.status is set", "peers.silent <= phase")),
                arguments(
                        Counters.Leases.class, List.of("0 <= lease.value.since", "lease.value.renewals <= phase - 1")),
                arguments(Counters.Views.class, List.of("0 <= timer <= patience", "view <= phase")),
                arguments(Counters.BackOff.class, List.of("1 <= wait <= 64")),
                arguments(Counters.Traffic.class, List.of("0 <= last <= n", "0 <= total <= 16777216*phase")),
                arguments(Counters.EvenAndOdd.class, List.of("even <= 2*phase")));
    }

    static Stream<Arguments> otherCounters() {
        return Stream.of(
                arguments(Counters.Lamport.class, List.of("clock <= phase")),
                arguments(Counters.LamportFromSmallInput.class, List.of("clock <= phase + 999")),
                arguments(Counters.Ballots.class, List.of("0 <= ballot <= 16*phase + n - 1")),
                arguments(Counters.Strides.class, List.of("0 <= ballot <= 16777216*phase + 16777215")),
                arguments(Counters.Misses.class, List.of("missed <= phase")),
                arguments(Counters.Turns.class, List.of("slot <= 6")),
                arguments(Counters.Pacemaker.class, List.of("view <= phase")),
                arguments(Counters.SecondLargest.class, List.of("view <= phase")),
                arguments(Counters.Midpoint.class, List.of("-100 <= x <= 100")),
                arguments(Counters.Credits.class, List.of("-phase + 10 <= credits")));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("simpleCounters")
    void the_bounds_that_close_all_overflows_are_found_and_no_others(Class<?> type, List<String> bounds) {
        RoundSystem system = strengthened(protocol(type));

        assertThat(found(system)).isEqualTo(bounds);
        assertThat(open(system)).isEmpty();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource({"simpleCounters", "otherCounters"})
    void a_verification_proves_and_lists_them(Class<?> type, List<String> bounds) {
        Report report = ToyBudget.verifier().verify(protocol(type), Set.of("definedness"));

        assertThat(report.exitCode()).isZero();
        assertThat(report.claims())
                .filteredOn(claim -> claim.kind().equals("invariant"))
                .extracting(Report.ClaimReport::name)
                .isEqualTo(bounds);
        assertThat(report.notes())
                .anyMatch(note -> note.contains(bounds.get(bounds.size() - 1)) && note.contains("rounds below 2^30"));
    }

    static Stream<Arguments> twins() {
        String fast = " may grow faster than by a constant in each phase";
        String phases = " in each phase, and engines run up to 1,073,741,823 phases";
        String withPhase = " grows with the phase, and engines run up to 2^30 rounds";
        return Stream.of(
                arguments(
                        Counters.LamportFromInput.class,
                        "clock may hold an input, which is any number of its type",
                        "spec.given"),
                arguments(Counters.TermsAdded.class, "term or highest" + fast, "Math.min"),
                arguments(Counters.IntBallots.class, "the result" + withPhase, "compute it in long"),
                arguments(Counters.IntStrides.class, "ballot may grow by up to 16,777,216" + phases, "long for ballot"),
                arguments(Counters.MissesWeighted.class, "missed may grow by up to 3" + phases, "missed < LIMIT"),
                arguments(Counters.PeersDoubling.class, "peers.silent" + fast, "Math.min"),
                arguments(Counters.LeasesFromLongAgo.class, "the result" + withPhase, "compute it in long"),
                arguments(
                        Counters.ViewsInMicroseconds.class,
                        "timer grows with patience, which may be as large as 2^24",
                        "limit patience with spec.constrain"),
                arguments(Counters.BackOffForEver.class, "wait" + fast, "Math.min"),
                arguments(Counters.IntTraffic.class, "total may grow by up to 16,777,216" + phases, "long for total"),
                arguments(Counters.TurnsUnwrapped.class, "slot may grow by up to 1" + phases, "slot < LIMIT"),
                arguments(
                        Counters.Gullible.class,
                        "view may hold a number from an altered message, which is any of its type",
                        "in.where("),
                arguments(Counters.Overshooting.class, "x" + fast, "Math.min"),
                arguments(Counters.EvenAndOddBeyond.class, "the result" + withPhase, "compute it in long"),
                arguments(Counters.DearCredits.class, "credits may fall by up to 5" + phases, "credits > -LIMIT"));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("twins")
    void a_real_overflow_stays_open_and_is_explained(Class<?> type, String cause, String cure) {
        RoundSystem system = strengthened(protocol(type));
        List<ProofObligation> open = open(system);

        assertThat(open).isNotEmpty();
        OverflowExplainer.Explanation explanation = OverflowExplainer.explained(system, open.get(0));
        assertThat(explanation.cause()).isEqualTo(cause);
        assertThat(explanation.cure()).contains(cure);
    }

    /** Counts the rounds without messages. */
    static final class Silences extends Counters.OneRound {
        int count;
        int copy;

        @Override
        void receive(Mailbox<Integer> in) {
            copy = count;
            if (in.isEmpty()) {
                count++;
            }
        }
    }

    @Test
    void nothing_is_added_where_the_stated_invariants_suffice() {
        Protocol<Silences> protocol =
                Protocol.of(Silences::new, spec -> spec.invariant("mine", g -> g.forAll(p -> p.count <= g.phase())));

        RoundSystem system = strengthened(protocol);

        assertThat(found(system)).isEmpty();
        assertThat(AuxiliaryInvariants.notes(system))
                .containsExactly("overflow is checked within the limits that engines enforce: rounds below 2^30, n and"
                        + " parameters up to 2^24");
    }

    @Test
    void no_solver_is_needed_where_no_operation_reads_an_integer_of_the_state() {
        Protocol<?> protocol = protocol(Counters.IntBallots.class);

        assertThat(AuxiliaryInvariants.of(
                                READER, protocol, READER.read(protocol).orElseThrow())
                        .isNeedless())
                .isTrue();
    }

    @Tag("medium")
    @Test
    void the_arithmetic_of_a_step_claim_gets_its_bounds_too() {
        Protocol<Silences> protocol = Protocol.of(
                Silences::new,
                spec -> spec.step("slow", (before, after) -> before.forAll(p -> after.at(p).copy - 1 <= p.count)));

        RoundSystem system = strengthened(protocol);

        assertThat(found(system)).containsExactly("0 <= count <= phase", "0 <= copy");
        assertThat(open(system)).isEmpty();
    }

    @Test
    void a_guess_that_would_help_but_is_false_is_dropped() {
        RoundSystem system = READER.read(protocol(Silences.class)).orElseThrow();
        StateCell count = StateCell.ofState(system).get(0);
        List<OperationObligation> open = OperationObligation.reading(
                List.of(count),
                ProofObligation.Kind.IN_RANGE,
                Obligations.ofOperations(system),
                new DataDependencies(system));
        InvariantGuess wrong = atMost(count, Terms.integer(5));
        InvariantGuess right = atMost(count, Vocabulary.phase());

        assertThat(new InvariantGuessSelector(system, PROVER).among(List.of(wrong), open))
                .isEmpty();
        assertThat(new InvariantGuessSelector(system, PROVER).among(List.of(right, wrong), open))
                .containsExactly(right);
    }

    private static InvariantGuess atMost(StateCell cell, Term bound) {
        return new InvariantGuess(
                "upper " + bound, cell, List.of(Terms.le(cell.term(), bound)), Set.of(), List.of(), "", " <= " + bound);
    }

    @Tag("medium")
    @Test
    void a_false_claim_is_still_refuted_beside_a_bound_with_large_constants() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(
                        Counters.Strides::new, spec -> spec.invariant("low", g -> g.forAll(p -> p.ballot < g.n()))));

        assertThat(report.claims())
                .filteredOn(claim -> claim.name().equals("low"))
                .allMatch(claim -> claim.verdict() instanceof Verdict.Refuted)
                .hasSize(1);
    }
}
