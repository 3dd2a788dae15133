package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A claim about states that a run does not come to is not said to hold, by any command. */
class UntestedClaimTest {
    @TempDir
    Path folder;

    /** Decides in the first of three rounds; what is claimed of the state after the second one is false. */
    public static final class Early extends RoundProcess<Integer, Integer> {
        private Optional<Integer> decision = Optional.empty();

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new First(), new Second(), new Third());
        }

        @Override
        protected Optional<Integer> output() {
            return decision;
        }

        /** Decides. */
        final class First extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decision = Optional.of(1);
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return true;
            }
        }

        /** Does nothing. */
        final class Second extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }

        /** Does nothing. */
        final class Third extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }

        /** Two claims, one of them false. */
        static final class Claims implements Specification<Early> {
            @Override
            public void specify(Spec<Early> spec) {
                spec.property("agreement", g -> g.forAll(p -> p.decision.orElse(1) == 1));
                spec.invariant("nothing like this", g -> false).after(Second.class);
            }
        }
    }

    private Ran earshot(String command, String... more) {
        List<String> args = new ArrayList<>(List.of(command, Early.class.getName(), "--n", "2"));
        args.addAll(List.of(more));
        return Ran.in(folder, args.toArray(String[]::new));
    }

    @Test
    void a_sample_without_states_after_a_round_is_undecided_about_claims_of_them() {
        Ran ran = earshot("sample", "--length", "1", "--rounds", "20");

        assertThat(Golden.hashless(ran.both())).isEqualTo("""
            SAMPLED 20 rounds in 20 runs   Early   n=2, seed 0, any heard-of sets
              held           agreement
              not looked at  nothing like this (after Second)
              undecided: some claims were never checked, because their states did not occur; try a longer --length, or another --n
              classes <hash>
            RESULT held=1 refuted=0 reached=0 exercised=0 untested=1 rounds=20 runs=20
            """);
        assertThat(ran.exit()).isEqualTo(2);
        assertThat(earshot("sample", "--length", "2", "--rounds", "20").exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void runs_and_replays_say_which_claims_were_asked_nowhere() throws IOException {
        Ran simulated = earshot("simulate", "--record", "run.itf.json");
        assertThat(simulated.out())
                .contains("  1 claim held throughout (2 states checked); not checked: \"nothing like this\"\n")
                .endsWith(" held=1 untested=1\n");

        JsonNode ran = new ObjectMapper()
                .readTree(earshot("run", "--instances", "5", "--format", "json").out());
        assertThat(ran.at("/result/held").intValue()).isEqualTo(1);
        assertThat(ran.at("/result/untested").intValue()).isEqualTo(1);
        assertThat(ran.at("/run/looked/held/agreement").intValue()).isEqualTo(10);
        assertThat(ran.at("/run/looked/held/nothing like this").intValue()).isZero();

        Ran replayed = Ran.in(folder, "replay", "run.itf.json");
        assertThat(replayed.out())
                .contains("  1 claim held at the start of every round; not checked: \"nothing like this\"\n")
                .contains("RESULT held=1 refuted=0 ");
        assertThat(List.of(simulated.exit(), ran.at("/exit").intValue(), replayed.exit()))
                .containsOnly(2);
    }
}
