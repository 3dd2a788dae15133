package dev.earshot.verifier.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.random.Trial.Event;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No random protocol causes an internal error or a hang, and the verifier, the explorer and lock-step agree on each. The
 * verifier reads the code, the others run it. {@code -Dseeds.first=50000 -Dseeds.count=2000} chooses other protocols.
 */
class RandomProtocolsTest {
    @TempDir
    Path folder;

    @Tag("medium")
    @Test
    void the_engines_agree_on_protocols_over_all_types() throws Exception {
        assertAgreement(GeneratedProtocol::typed, 0, 8);
    }

    @Tag("medium")
    @Test
    void inference_survives_a_field_at_the_end_of_the_range_of_long() throws Exception {
        assertThat(new FuzzingCampaign(new EnginesUnderTest(), folder).run(GeneratedProtocol::typed, 526, 1).failures)
                .isEmpty();
    }

    @Tag("slow")
    @Test
    void the_engines_agree_on_protocols_whose_claims_mirror_their_code() throws Exception {
        assertAgreement(GeneratedProtocol::logical, 6, 3);
    }

    /** An invariant, a start or a given condition that throws where its formula is true, and very many successors or lies. */
    @Tag("heavy")
    @Test
    void the_engines_agree_on_protocols_whose_premises_throw_or_whose_states_abound() throws Exception {
        List<Long> seeds = List.of(6L, 203L, 465L, 481L, 533L, 608L, 649L, 662L, 1016L, 1045L, 1134L, 2088L);

        FuzzingCampaign campaign = new FuzzingCampaign(new EnginesUnderTest(), folder)
                .run(i -> GeneratedProtocol.typed(seeds.get((int) i)), 0, seeds.size());

        assertThat(campaign.failures).isEmpty();
    }

    @Tag("heavy")
    @Test
    void the_engines_agree_on_more_mirroring_protocols() throws Exception {
        assertAgreement(GeneratedProtocol::logical, 6, 6);
    }

    @Tag("heavy")
    @Test
    void the_engines_agree_on_protocols_over_all_types_from_seed_200() throws Exception {
        assertAgreement(GeneratedProtocol::typed, 200, 150);
    }

    @Tag("heavy")
    @Test
    void the_engines_agree_on_protocols_over_all_types_from_seed_350() throws Exception {
        assertAgreement(GeneratedProtocol::typed, 350, 150);
    }

    @Tag("heavy")
    @Test
    void the_engines_agree_on_protocols_over_all_types_from_seed_500() throws Exception {
        assertAgreement(GeneratedProtocol::typed, 500, 150);
    }

    @Tag("heavy")
    @Test
    void the_engines_agree_on_mirroring_protocols_from_seed_1000() throws Exception {
        assertAgreement(GeneratedProtocol::logical, 1_000, 75);
    }

    @Tag("heavy")
    @Test
    void the_engines_agree_on_mirroring_protocols_from_seed_1075() throws Exception {
        assertAgreement(GeneratedProtocol::logical, 1_075, 75);
    }

    @Tag("heavy")
    @Test
    void the_engines_agree_on_mirroring_protocols_from_seed_1150() throws Exception {
        assertAgreement(GeneratedProtocol::logical, 1_150, 75);
    }

    @Tag("heavy")
    @Test
    void the_engines_agree_on_mirroring_protocols_from_seed_1225() throws Exception {
        assertAgreement(GeneratedProtocol::logical, 1_225, 75);
    }

    /**
     * That many claims are proved and many refuted shows that the comparison is one. That runs confirm the refutations shows
     * that they would contradict a wrong proof. Seeds that are chosen by hand may be too few for such shares.
     */
    private void assertAgreement(LongFunction<GeneratedProtocol> generator, long first, int usual) throws Exception {
        int count = Integer.getInteger("seeds.count", usual);

        FuzzingCampaign campaign = new FuzzingCampaign(new EnginesUnderTest(), folder)
                .run(generator, Long.getLong("seeds.first", first), count);

        assertThat(campaign.failures).isEmpty();
        if (count >= usual) {
            int refuted = campaign.count(Verdict.Refuted.class);
            assertThat(5 * campaign.refusals.size()).as("%s", campaign.refusals).isLessThanOrEqualTo(count);
            assertThat(campaign.count(Verdict.Proved.class)).as("%s", campaign).isGreaterThan(count);
            assertThat(3 * refuted).as("%s", campaign).isGreaterThan(count);
            assertThat(campaign.count(Event.HOLDS)).as("%s", campaign).isGreaterThan(count);
            assertThat(2 * campaign.count(Event.CONFIRMED)).as("%s", campaign).isGreaterThan(refuted);
        }
    }

    @Tag("medium")
    @Test
    void a_verifier_that_forgets_message_loss_is_caught() throws Exception {
        EnginesUnderTest faulty = new EnginesUnderTest() {
            @Override
            Report verify(Protocol<?> protocol) {
                return super.verify(withoutLoss(protocol));
            }
        };

        assertCaught(faulty, "proved, and false in a run");
    }

    @Tag("medium")
    @Test
    void an_explorer_that_forgets_message_loss_is_caught() throws Exception {
        EnginesUnderTest faulty = new EnginesUnderTest() {
            @Override
            Exploration explore(Protocol<?> protocol, int n) {
                return super.explore(withoutLoss(protocol), n);
            }
        };

        assertCaught(faulty, "explored, and contradicted by a random run", "explored, and contradicted by verify");
    }

    /** Tries protocols that have a claim about loss and assume nothing, until each of these faults is reported. */
    private void assertCaught(EnginesUnderTest engines, String... faults) throws Exception {
        List<GeneratedProtocol> subjects = LongStream.range(0, 100)
                .mapToObj(GeneratedProtocol::typed)
                .filter(subject -> subject.source().contains("g.heardCount(one) == g.n()"))
                .filter(subject -> !subject.source().contains("spec.assume")
                        && subject.refusedFor().isEmpty())
                .toList();
        List<String> missed = new ArrayList<>(List.of(faults));
        FuzzingCampaign campaign = new FuzzingCampaign(engines, folder);

        for (int i = 0; i < subjects.size() && !missed.isEmpty(); i++) {
            campaign.run(GeneratedProtocol::typed, subjects.get(i).seed(), 1);
            missed.removeIf(campaign.failures.toString()::contains);
        }

        assertThat(missed).isEmpty();
    }

    private static <P extends RoundProcess<?, ?>> Protocol<P> withoutLoss(Protocol<P> protocol) {
        return protocol.withClaims(spec -> {
            spec.include(protocol.spec(), name -> true);
            spec.assume("no loss", PerRound.<P>complete().claim());
        });
    }
}
