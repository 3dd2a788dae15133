package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The code of constraints, assumptions and conditions may not throw either. */
class ConditionsTest {
    /** Keeps the smallest number it has heard, if any. */
    static class Listening extends RoundProcess<Integer, Integer> {
        Optional<Integer> smallest = Optional.empty();

        @Override
        protected void init(Integer input) {
            smallest = Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!in.isEmpty()) {
                    smallest = Optional.of(in.min());
                }
            }
        }
    }

    /** The same with a parameter. */
    static final class Tolerant extends Listening {
        @Parameter("any")
        final int f;

        Tolerant(int f) {
            this.f = f;
        }
    }

    private static List<String> obligations(Specification<Listening> specification) {
        return of(Protocol.of(Listening::new, specification));
    }

    private static List<String> constrained(Specification<Tolerant> specification) {
        return of(Protocol.of(() -> new Tolerant(0), specification));
    }

    private static List<String> of(Protocol<?> protocol) {
        return Obligations.of(Reader.create().read(protocol).orElseThrow()).stream()
                .filter(it -> it.claim().equals(Obligations.DEFINEDNESS))
                .filter(it -> !it.name().startsWith("Only "))
                .filter(it -> it.kind() == ProofObligation.Kind.DEFINED || it.kind() == ProofObligation.Kind.IN_RANGE)
                .map(it -> it.name().replaceFirst(" at ConditionsTest.java:\\d+", ""))
                .toList();
    }

    @Tag("medium")
    @Test
    void whatever_is_evaluated_in_a_run_is_to_be_defined() {
        String present = " is defined: the option is present where get() is called";

        assertThat(obligations(spec -> spec.assume("known", g -> g.forAll(p -> p.smallest.get() > 0))))
                .containsExactly("assumption \"known\"" + present);
        assertThat(obligations(spec -> {
                    spec.assume("some", g -> g.forAll(p -> g.heardCount(p) > 0));
                    spec.enforce("known here", (p, heard) -> p.smallest.get() < heard);
                }))
                .containsExactly("enforced \"known here\"" + present);
        assertThat(obligations(spec -> spec.termination("end")
                        .from("known first", g -> g.forAll(p -> p.smallest.get() > 0))
                        .when("known then", g -> g.exists(p -> p.smallest.get() > 0))
                        .then("end", g -> g.n() > 0)))
                .containsExactly("start \"known first\"" + present, "condition \"known then\"" + present);
    }

    @Tag("medium")
    @Test
    void constraints_are_calculated_without_overflow() {
        assertThat(constrained(spec -> spec.constrain("5f < n", p -> 5 * p.f < p.n())))
                .isEmpty();
        assertThat(constrained(spec -> spec.constrain("200f < n", p -> 200 * p.f < p.n())))
                .containsExactly("constraint \"200f < n\" does not overflow: 200*f stays within int");
        assertThat(constrained(spec -> {
                    spec.constrain("0 <= f < 10", p -> 0 <= p.f && p.f < 10);
                    spec.constrain("200f < n", p -> 200 * p.f < p.n());
                }))
                .hasSize(1);
    }

    @Tag("medium")
    @Test
    void an_assumption_that_may_throw_leaves_nothing_proved() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Listening::new, spec -> {
            spec.assume("known", g -> g.forAll(p -> p.smallest.isEmpty() || g.exists(q -> q.smallest.get() > 0)));
            spec.invariant("phases count from 0", g -> g.phase() >= 0);
        }));

        assertThat(report.claims())
                .filteredOn(it -> it.verdict() instanceof Verdict.Proved)
                .isEmpty();
        assertThat(report.exitCode()).isEqualTo(2);
    }
}
