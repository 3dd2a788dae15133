package dev.earshot.protocols.mutation;

import static org.junit.jupiter.api.Assertions.assertAll;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.bytecode.Reader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;

/**
 * Every mutant of every algorithm is refuted, or proved for a recorded reason. The mutants are dealt round-robin into
 * slices of similar cost, each of which is a part of the heavy tests.
 */
class AllMutantsTest {
    private static final int SLICES = 40;

    /** The slices share the judges, which cache the proofs of the original algorithms. */
    private static final Map<String, Judge> JUDGES = new HashMap<>();

    @Tag("heavy")
    @RepeatedTest(SLICES)
    void a_slice_of_the_mutants_has_its_recorded_fates(RepetitionInfo repetition) {
        int slice = repetition.getCurrentRepetition() - 1;
        // a sequence has no rounds of its own
        List<Entry> plain = Catalog.entries().stream()
                .filter(entry -> !Sequence.class.isAssignableFrom(entry.type()))
                .toList();
        assertAll(plain.stream().filter(entry -> entry.unproved().isEmpty()).map(entry -> () -> judge(entry, slice)));
    }

    private static void judge(Entry entry, int slice) {
        Judge judge = JUDGES.computeIfAbsent(
                entry.name(),
                name -> new Judge(Reader.create().read(entry.load(4, Map.of())).orElseThrow()));
        List<Mutant> mutants = judge.mutants();
        SurvivingMutants fates = new SurvivingMutants(entry.name());
        // each algorithm starts at another slice, or the first slices would be the longest
        for (int i = (slice + Catalog.entries().indexOf(entry)) % SLICES; i < mutants.size(); i += SLICES) {
            fates.put(mutants.get(i).name(), judge.judge(mutants.get(i)));
        }
        fates.assertSameAsFile(mutants);
    }
}
