package dev.earshot.protocols.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.verdict.DerivedRounds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A harmless edit keeps the safety proof, within three times the effort, and the derived good rounds. No invariant is inferred. */
class HarmlessEditsTest {
    private static final int VARIANTS_OF_EACH = 32;

    @TempDir
    Path folder;

    /** The variants that lose their proof or take too much effort, each with the reason. */
    private List<String> missed(List<Variant> variants) throws IOException {
        List<Variant> originals = variants.stream()
                .map(it -> Variant.of(it.algorithm()))
                .distinct()
                .toList();
        Map<String, Long> efforts = new HashMap<>();
        List<String> missed = new ArrayList<>();
        try (CompiledVariants compiled = new CompiledVariants(
                Stream.concat(originals.stream(), variants.stream()).toList(), folder)) {
            for (Variant original : originals) {
                List<ObligationProof> proofs = ObligationProof.of(compiled.protocol(original));
                assertThat(ObligationProof.areProved(proofs))
                        .as(original.name())
                        .isTrue();
                efforts.put(original.algorithm(), ObligationProof.effort(proofs));
            }
            for (Variant variant : variants) {
                List<ObligationProof> proofs = ObligationProof.of(compiled.protocol(variant));
                long before = efforts.get(variant.algorithm());
                if (!ObligationProof.areProved(proofs)) {
                    missed.add(variant.name() + " leaves open "
                            + proofs.get(proofs.size() - 1).sequent().name());
                } else if (ObligationProof.effort(proofs) > 3 * before) {
                    missed.add(variant.name() + " takes " + ObligationProof.effort(proofs) + " units for " + before);
                }
            }
        }
        return missed;
    }

    @Tag("medium")
    @Test
    void guards_tallies_and_records_keep_the_proof() throws IOException {
        assertThat(missed(List.of(
                        Variant.of("OneThird", SourceEdit.GUARD, SourceEdit.INTEGER),
                        Variant.of(
                                "OneThird",
                                SourceEdit.RECORD,
                                SourceEdit.TIE,
                                SourceEdit.REORDER,
                                SourceEdit.EXCHANGE,
                                SourceEdit.DIVIDE),
                        Variant.of("OneThird", SourceEdit.LOOP, SourceEdit.UNUSED),
                        Variant.of("WriteOnce", SourceEdit.LOOP, SourceEdit.OPTIONAL),
                        Variant.of("LastVoting", SourceEdit.RECORD, SourceEdit.SPLIT),
                        Variant.of("FastByzantine", SourceEdit.GUARD))))
                .isEmpty();
    }

    @Tag("medium")
    @Test
    void stored_thresholds_plain_constructors_and_switches_keep_the_proof_and_hide_no_bug() throws IOException {
        List<Variant> everyday = List.of(
                Variant.of("OneThird", SourceEdit.STORED),
                Variant.of("Ate", SourceEdit.PLAIN),
                Variant.of("Council", SourceEdit.SWITCH));

        assertThat(missed(everyday)).isEmpty();
        assertRefuted(everyday.stream().map(it -> it.with(SourceEdit.BUG)).toList());
    }

    /** Each algorithm with its bound on crashes, and with each everyday form that it has, alone and among other edits. */
    static Stream<Arguments> everydayForms() {
        return Stream.of(
                arguments(
                        "OneThird",
                        "tolerate fewer than n/3 crashes",
                        List.of(
                                Set.of(SourceEdit.STORED, SourceEdit.INTEGER),
                                Set.of(SourceEdit.COORDINATED, SourceEdit.DIVIDE, SourceEdit.UNUSED))),
                arguments(
                        "LastVoting",
                        "tolerate fewer than n/2 crashes",
                        List.of(
                                Set.of(SourceEdit.STORED),
                                Set.of(SourceEdit.STORED, SourceEdit.OPTIONAL, SourceEdit.REORDER))),
                arguments(
                        "Ate",
                        "tolerate crashes while more than",
                        List.of(
                                Set.of(SourceEdit.PLAIN),
                                Set.of(SourceEdit.PLAIN, SourceEdit.UNUSED),
                                Set.of(SourceEdit.PLAIN, SourceEdit.RECORD))),
                arguments(
                        "Senate",
                        "tolerate crashes while the live processes are a quorum",
                        List.of(Set.of(SourceEdit.SWITCH), Set.of(SourceEdit.SWITCH, SourceEdit.EXCHANGE))));
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("everydayForms")
    void the_derived_good_rounds_and_their_crash_bound_stay_the_same(
            String algorithm, String crashes, List<Set<SourceEdit>> edits) throws IOException {
        Variant plain = Variant.of(algorithm);
        List<Variant> edited =
                edits.stream().map(it -> new Variant(algorithm, it)).toList();
        try (CompiledVariants compiled = new CompiledVariants(
                Stream.concat(Stream.of(plain), edited.stream()).toList(), folder)) {
            DerivedRounds expected = derived(compiled.protocol(plain));

            assertThat(expected.remarks()).anyMatch(it -> it.contains(crashes));
            for (Variant variant : edited) {
                DerivedRounds actual = derived(compiled.protocol(variant));

                assertThat(actual.isProved()).as(variant.name()).isTrue();
                assertThat(actual.rounds()).as(variant.name()).isEqualTo(expected.rounds());
                assertThat(actual.crashes()).as(variant.name()).isEqualTo(expected.crashes());
                assertThat(actual.remarks()).as(variant.name()).containsAll(expected.remarks());
            }
        }
    }

    @Tag("heavy")
    @Test
    void good_rounds_name_a_parameter_that_the_constructor_only_computes_with() throws IOException {
        Variant computed = Variant.of("AllButF");
        try (CompiledVariants compiled = new CompiledVariants(List.of(computed), folder)) {
            DerivedRounds derived = derived(compiled.protocol(computed));

            assertThat(derived.isProved()).isTrue();
            assertThat(derived.crashes()).contains("at most f");
            assertThat(derived.java()).contains("g.n() - (p.fatal - 1)");
        }
    }

    private static DerivedRounds derived(Protocol<?> protocol) {
        Report report = new Verifier().deriving().verify(protocol);
        return report.details().terminations().derived().get(0);
    }

    /** Where an operand may be null, the two orders mean different things, and only the proof is kept. */
    @Tag("medium")
    @Test
    void exchanging_the_operands_of_equals_changes_no_unit_of_effort() throws IOException {
        Variant plain = Variant.of("OneThird");
        Variant exchanged = Variant.of("OneThird", SourceEdit.EXCHANGE);
        try (CompiledVariants compiled = new CompiledVariants(List.of(plain, exchanged), folder)) {
            List<ObligationProof> proofs = ObligationProof.of(compiled.protocol(exchanged));

            assertThat(ObligationProof.areProved(proofs)).isTrue();
            assertThat(ObligationProof.effort(proofs))
                    .isEqualTo(ObligationProof.effort(ObligationProof.of(compiled.protocol(plain))));
        }
    }

    @Tag("heavy")
    @Test
    void every_algorithm_keeps_its_proof_if_operands_are_exchanged() throws IOException {
        assertThat(missed(Variant.ALGORITHMS.stream()
                        .map(it -> Variant.of(it, SourceEdit.EXCHANGE))
                        .toList()))
                .isEmpty();
    }

    @Tag("heavy")
    @Test
    void so_do_98_of_100_variants() throws IOException {
        List<Variant> variants = Variant.ALGORITHMS.stream()
                .flatMap(it -> Variant.sample(it, VARIANTS_OF_EACH, Long.getLong("seeds.first", 1)).stream())
                .toList();

        List<String> missed = missed(variants);

        System.out.println(missed.size() + " of " + variants.size() + " variants missed: " + missed);
        assertThat(variants).hasSizeGreaterThanOrEqualTo(300);
        assertThat(missed).hasSizeLessThanOrEqualTo(variants.size() / 50);
    }

    @Tag("heavy")
    @Test
    void no_edit_hides_a_bug() throws IOException {
        assertRefuted(Variant.ALGORITHMS.stream()
                .flatMap(it -> Stream.of(Variant.of(it, SourceEdit.BUG), Variant.of(it, SourceEdit.values())))
                .toList());
    }

    private void assertRefuted(List<Variant> broken) throws IOException {
        try (CompiledVariants compiled = new CompiledVariants(broken, folder)) {
            for (Variant variant : broken) {
                List<ObligationProof> proofs = ObligationProof.of(compiled.protocol(variant));
                ObligationProof last = proofs.get(proofs.size() - 1);

                assertThat(last.outcome()).as(variant.name()).isInstanceOf(Outcome.Refuted.class);
            }
        }
    }
}
