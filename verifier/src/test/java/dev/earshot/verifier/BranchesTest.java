package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is said of branches that no small group was seen to take. */
class BranchesTest {
    static final class Crowd extends RoundProcess<Integer, Integer> {
        boolean isCrowd;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Only extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(isCrowd);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (in.size() > 50) {
                    isCrowd = true;
                }
            }
        }
    }

    /** Its branch is dead, since two majorities meet, and a search must count values to see that. */
    static final class Pluralities extends RoundProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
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
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.exists(v -> in.count(w -> in.countOf(w) == in.countOf(v)) + 20 < in.countOf(v) + 20)) {
                    x = 0;
                }
            }
        }
    }

    @Test
    void a_branch_that_only_large_groups_take_is_not_said_to_be_never_taken() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Crowd::new, spec -> {
            spec.assume(PerRound.majority());
            spec.invariant("anything", g -> true);
        }));

        assertThat(report.notes()).noneMatch(note -> note.contains("never taken"));
        assertThat(report.notes())
                .contains("at least 1 of 2 branches of send and update can be taken from a state that satisfies the"
                        + " invariants")
                .anyMatch(note -> note.contains("it is not known whether the code goes where 51 <= "));
    }

    @Tag("medium")
    @Test
    void a_branch_that_is_hard_to_search_is_given_up_before_the_largest_group() {
        Report report = new Verifier(Options.usual().validating(10), Progress.none(), Reader.create())
                .verify(Protocol.of(Pluralities::new, spec -> spec.invariant("anything", g -> true)));

        assertThat(report.notes())
                .filteredOn(note -> note.contains("it is not known whether the code goes"))
                .singleElement()
                .asString()
                .matches(".*; no state of up to [1-6] processes was found in which it does");
    }
}
