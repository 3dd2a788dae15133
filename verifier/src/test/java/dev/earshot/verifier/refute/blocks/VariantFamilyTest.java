package dev.earshot.verifier.refute.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.family.CompiledFamily;
import dev.earshot.verifier.family.Quorums;
import dev.earshot.verifier.family.Variant;
import dev.earshot.verifier.family.VariantGenerator;
import dev.earshot.verifier.family.VariantShape;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search among blocks beside the generator's oracle, which knows the smallest group in which each variant fails. */
class VariantFamilyTest {
    @TempDir
    Path folder;

    @Test
    @Tag("medium")
    void a_variant_is_refuted_exactly_where_the_oracle_says() throws Exception {
        compare(1, 2);
    }

    @Test
    @Tag("heavy")
    void and_so_is_one_for_each_n_up_to_thirty() throws Exception {
        compare(2, 29);
    }

    private void compare(long seed, int pairs) throws Exception {
        List<Variant> variants = VariantGenerator.pairs(seed, pairs).stream()
                .flatMap(pair -> Stream.of(pair.unsafe(), pair.safe()))
                .toList();
        try (CompiledFamily family = new CompiledFamily(folder, variants)) {
            for (Variant variant : variants) {
                // the coordinator, those for the other value, and the holders of the decision that it hears and does
                // not
                int blocks = variant.shape() == VariantShape.FAST_THEN_CLASSIC ? 4 : 3;
                assertThat(smallestGroup(family.protocol(variant), blocks))
                        .as("seed %d, %s", seed, variant)
                        .isEqualTo(variant.firstFailure());
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> OptionalInt smallestGroup(Protocol<P> protocol, int blocks) {
        RoundSystem system = BlockSearchTest.read(protocol);
        BlockBounds bounds = new BlockBounds(blocks, 2 * system.rounds().size(), 100, 3_000_000);
        Set<String> claims = Set.of("agreement");
        try (BlockSearch<P> search = new BlockSearch<>(new Prover(Settings.USUAL), protocol, system, claims, bounds)) {
            return search.smallest().stream()
                    .mapToInt(it -> it.run().schedule().n())
                    .findFirst();
        }
    }

    @Test
    @Tag("heavy")
    void a_fixed_coordinator_is_the_first_process_in_all_phases() throws Exception {
        Variant variant = new Variant("Late", VariantShape.SHORT_LAST_VOTING, new Quorums.Parameters(17));
        try (CompiledFamily family = new CompiledFamily(folder, List.of(variant))) {
            Protocol<?> protocol = family.protocol(variant);
            BlockBounds bounds = new BlockBounds(4, 6, 100, 3_000_000, BlockBounds.Restriction.ONE_COORDINATOR);
            try (BlockSearch<?> search = new BlockSearch<>(
                    new Prover(Settings.USUAL),
                    protocol,
                    BlockSearchTest.read(protocol),
                    Set.of("agreement"),
                    bounds)) {
                Schedule run = search.smallest().orElseThrow().run().schedule();

                assertThat(run.n()).isEqualTo(17);
                assertThat(run.coordinators()).containsExactly(Pid.of(0), Pid.of(0));
            }
        }
    }

    @Test
    @Tag("heavy")
    void a_verification_refutes_a_variant_of_each_shape() throws Exception {
        List<Variant> variants = VariantGenerator.pairs(3, VariantShape.values().length).stream()
                .map(VariantGenerator.Pair::unsafe)
                .toList();
        try (CompiledFamily family = new CompiledFamily(folder, variants)) {
            for (Variant variant : variants) {
                Stream<Integer> groups = new Verifier()
                        .inferring(true).verify(family.protocol(variant)).claims().stream()
                                .filter(claim -> claim.name().equals("agreement"))
                                .flatMap(claim -> claim.verdict() instanceof Verdict.Refuted refuted
                                        ? Stream.of(refuted.trace().schedule().n())
                                        : Stream.empty());

                assertThat(groups)
                        .as("%s", variant)
                        .containsExactly(variant.firstFailure().orElseThrow());
            }
        }
    }
}
