package dev.earshot.protocols.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.StepException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures how many edits the frozen runs notice. An edit that they miss counts against them if the reference semantics,
 * with other inputs and heard-of sets and many more runs, shows that it changes a state.
 */
@Tag("heavy")
class EditsNoticedTest {
    @ParameterizedTest
    @CsvSource({"3, 1, 300", "4, 3, 300", "7, 3, 150", "25, 5, 30"})
    void the_frozen_runs_notice_nearly_all_edits_that_change_behaviour(int n, int everyNth, int runs) throws Exception {
        int edits = 0;
        int tried = 0;
        int noticed = 0;
        List<InstructionEdit> missed = new ArrayList<>();
        for (Entry entry : Catalog.entries()) {
            Map<String, Integer> parameters = entry.defaults(n);
            Protocol<?> original = Protocol.of(entry.type(), parameters);
            Identity before = Identity.of("g", n, 1, original, Integer.class);
            List<String> reference = new ArrayList<>();
            for (InstructionEdit edit : InstructionEdit.all(entry)) {
                if (edits++ % everyNth != 0) {
                    continue;
                }
                tried++;
                Protocol<?> edited = Protocol.of(edit.load(), parameters);
                if (Identity.of("g", n, 1, edited, Integer.class)
                        .difference(before)
                        .isPresent()) {
                    noticed++;
                } else if (differs(original, reference, edited, n, runs)) {
                    missed.add(edit);
                }
            }
        }

        System.out.println("n=" + n + " edits=" + tried + " noticed=" + noticed + " missed=" + missed);
        assertThat(missed).as("beside %d that are noticed", noticed).hasSizeLessThan(noticed / 20);
    }

    private static boolean differs(Protocol<?> original, List<String> known, Protocol<?> edited, int n, int runs) {
        for (int seed = 0; seed < runs; seed++) {
            if (known.size() == seed) {
                known.add(run(original, n, seed));
            }
            if (!known.get(seed).equals(run(edited, n, seed))) {
                return true;
            }
        }
        return false;
    }

    /** The states of a random run, as a text. */
    private static String run(Protocol<?> protocol, int n, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Object> domain = protocol.inputs().domain(1 + random.nextInt(2 * n), n);
        List<Object> inputs = new ArrayList<>();
        while (inputs.size() < n) {
            inputs.add(domain.get(random.nextInt(domain.size())));
        }
        double loss = random.nextDouble(0.7);
        StringBuilder states = new StringBuilder();
        try {
            Lockstep<?> run = Lockstep.start(protocol, inputs);
            while (run.round() < Math.max(12, 6 * protocol.rounds().size())) {
                run.step(heardOf(n, random.nextInt(4) == 0 ? 0 : loss, random));
                Stream.of(run.values()).flatMap(Stream::of).forEach(it -> states.append(StateFields.show(it) + " "));
            }
        } catch (ProtocolException | StepException e) {
            states.append("threw");
        }
        return states.toString();
    }

    private static HeardOfSets heardOf(int n, double loss, SplittableRandom random) {
        List<PidSet> sets = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            PidSet heard = PidSet.of(Pid.of(p));
            for (int q = 0; q < n; q++) {
                heard = random.nextDouble() < loss ? heard : heard.with(Pid.of(q));
            }
            sets.add(heard);
        }
        return HeardOfSets.of(sets);
    }
}
