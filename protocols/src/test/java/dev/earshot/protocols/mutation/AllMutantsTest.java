package dev.earshot.protocols.mutation;

import static org.junit.jupiter.api.Assertions.assertAll;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.bytecode.Reader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every mutant of every algorithm is refuted, or proved for a recorded reason. Continuous integration selects heavy tests by
 * method, so the mutants are dealt round-robin into slices of similar cost, with a method for each.
 */
class AllMutantsTest {
    private static final int SLICES = 40;

    /** The slices share the judges, which cache the proofs of the original algorithms. */
    private static final Map<String, Judge> JUDGES = new HashMap<>();

    private static void judge(int slice) {
        // a sequence has no rounds of its own
        List<Entry> plain = Catalog.entries().stream()
                .filter(entry -> !Sequence.class.isAssignableFrom(entry.type()))
                .toList();
        assertAll(plain.stream().filter(entry -> entry.unproved().isEmpty()).map(entry -> () -> judge(entry, slice)));
    }

    private static void judge(Entry entry, int slice) {
        Judge judge = JUDGES.computeIfAbsent(
                entry.name(),
                name -> new Judge(Reader.create()
                        .read(entry.load(4, Map.of()))
                        .orElseThrow()
                        .model()));
        List<Mutant> mutants = judge.mutants();
        SurvivingMutants fates = new SurvivingMutants(entry.name());
        // each algorithm starts at another slice, or the first slices would be the longest
        for (int i = (slice + Catalog.entries().indexOf(entry)) % SLICES; i < mutants.size(); i += SLICES) {
            fates.put(mutants.get(i).name(), judge.judge(mutants.get(i)));
        }
        fates.assertSameAsFile(mutants);
    }

    @Tag("heavy")
    @Test
    void slice_00_has_its_recorded_fates() {
        judge(0);
    }

    @Tag("heavy")
    @Test
    void slice_01_has_its_recorded_fates() {
        judge(1);
    }

    @Tag("heavy")
    @Test
    void slice_02_has_its_recorded_fates() {
        judge(2);
    }

    @Tag("heavy")
    @Test
    void slice_03_has_its_recorded_fates() {
        judge(3);
    }

    @Tag("heavy")
    @Test
    void slice_04_has_its_recorded_fates() {
        judge(4);
    }

    @Tag("heavy")
    @Test
    void slice_05_has_its_recorded_fates() {
        judge(5);
    }

    @Tag("heavy")
    @Test
    void slice_06_has_its_recorded_fates() {
        judge(6);
    }

    @Tag("heavy")
    @Test
    void slice_07_has_its_recorded_fates() {
        judge(7);
    }

    @Tag("heavy")
    @Test
    void slice_08_has_its_recorded_fates() {
        judge(8);
    }

    @Tag("heavy")
    @Test
    void slice_09_has_its_recorded_fates() {
        judge(9);
    }

    @Tag("heavy")
    @Test
    void slice_10_has_its_recorded_fates() {
        judge(10);
    }

    @Tag("heavy")
    @Test
    void slice_11_has_its_recorded_fates() {
        judge(11);
    }

    @Tag("heavy")
    @Test
    void slice_12_has_its_recorded_fates() {
        judge(12);
    }

    @Tag("heavy")
    @Test
    void slice_13_has_its_recorded_fates() {
        judge(13);
    }

    @Tag("heavy")
    @Test
    void slice_14_has_its_recorded_fates() {
        judge(14);
    }

    @Tag("heavy")
    @Test
    void slice_15_has_its_recorded_fates() {
        judge(15);
    }

    @Tag("heavy")
    @Test
    void slice_16_has_its_recorded_fates() {
        judge(16);
    }

    @Tag("heavy")
    @Test
    void slice_17_has_its_recorded_fates() {
        judge(17);
    }

    @Tag("heavy")
    @Test
    void slice_18_has_its_recorded_fates() {
        judge(18);
    }

    @Tag("heavy")
    @Test
    void slice_19_has_its_recorded_fates() {
        judge(19);
    }

    @Tag("heavy")
    @Test
    void slice_20_has_its_recorded_fates() {
        judge(20);
    }

    @Tag("heavy")
    @Test
    void slice_21_has_its_recorded_fates() {
        judge(21);
    }

    @Tag("heavy")
    @Test
    void slice_22_has_its_recorded_fates() {
        judge(22);
    }

    @Tag("heavy")
    @Test
    void slice_23_has_its_recorded_fates() {
        judge(23);
    }

    @Tag("heavy")
    @Test
    void slice_24_has_its_recorded_fates() {
        judge(24);
    }

    @Tag("heavy")
    @Test
    void slice_25_has_its_recorded_fates() {
        judge(25);
    }

    @Tag("heavy")
    @Test
    void slice_26_has_its_recorded_fates() {
        judge(26);
    }

    @Tag("heavy")
    @Test
    void slice_27_has_its_recorded_fates() {
        judge(27);
    }

    @Tag("heavy")
    @Test
    void slice_28_has_its_recorded_fates() {
        judge(28);
    }

    @Tag("heavy")
    @Test
    void slice_29_has_its_recorded_fates() {
        judge(29);
    }

    @Tag("heavy")
    @Test
    void slice_30_has_its_recorded_fates() {
        judge(30);
    }

    @Tag("heavy")
    @Test
    void slice_31_has_its_recorded_fates() {
        judge(31);
    }

    @Tag("heavy")
    @Test
    void slice_32_has_its_recorded_fates() {
        judge(32);
    }

    @Tag("heavy")
    @Test
    void slice_33_has_its_recorded_fates() {
        judge(33);
    }

    @Tag("heavy")
    @Test
    void slice_34_has_its_recorded_fates() {
        judge(34);
    }

    @Tag("heavy")
    @Test
    void slice_35_has_its_recorded_fates() {
        judge(35);
    }

    @Tag("heavy")
    @Test
    void slice_36_has_its_recorded_fates() {
        judge(36);
    }

    @Tag("heavy")
    @Test
    void slice_37_has_its_recorded_fates() {
        judge(37);
    }

    @Tag("heavy")
    @Test
    void slice_38_has_its_recorded_fates() {
        judge(38);
    }

    @Tag("heavy")
    @Test
    void slice_39_has_its_recorded_fates() {
        judge(39);
    }
}
