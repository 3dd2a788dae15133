package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.sequence.OneStepLastVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.node.Member;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What 0.5.0 stores of sequences and of the common coin. The algorithm and the expectations are never edited. */
class FrozenRoundsTest {
    @TempDir
    Path folder;

    /** Decides the common coins of six rounds, as bits. */
    static final class Dice extends DecidingProcess<Integer, Integer> {
        int bits;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Toss());
        }

        final class Toss extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                bits = (2 * bits + (in.commonCoin() ? 1 : 0)) % 64;
                if (phase() == 5) {
                    decide(bits);
                }
            }
        }

        static final class Claims implements Specification<Dice> {
            @Override
            public void specify(Spec<Dice> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"simulate-OneStepLastVoting", "simulate-Dice"})
    void a_trace_replays(String name) {
        Path traces = Path.of("src/test/resources/releases/0.5.0/traces").toAbsolutePath();

        CommandResult ran = CommandResult.in(folder, "replay", traces.resolve(name + ".itf.json"));

        assertThat(ran.out()).as(ran.err()).contains(" same=true");
        assertThat(ran.exit()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 010a0100010000000000000100",
        "1, 010a01000101010a010a000000000100",
        "5, 010a01000101010a010a02010a00000101010a"
    })
    void a_journal_has_the_same_bytes_of_a_sequence_before_and_after_the_handover(int rounds, String frozen) {
        Protocol<OneStepLastVoting<Integer>> protocol = Protocol.of(() -> new OneStepLastVoting<>(1));
        Codec<Object[]> codec = Codec.ofStates(protocol, Integer.class);
        Lockstep<?> run = Lockstep.start(protocol, List.of(5, 6, 7, 8));

        for (int round = 0; round < rounds; round++) {
            run.step(HeardOfSets.complete(4));
        }

        assertThat(HexFormat.of().formatHex(codec.bytes(run.values()[0]))).isEqualTo(frozen);
        assertThat(codec.read(new ByteReader(HexFormat.of().parseHex(frozen)))).isEqualTo(run.values()[0]);
    }

    /** The coin is not sent, so members of two releases must derive the same one. */
    @Tag("heavy")
    @Test
    void a_deployed_member_derives_the_same_common_coins() throws IOException {
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 1, ""));
        try (Member<Integer, Integer> member =
                Member.of(Dice::new).firstStart(true).join(group, "p0")) {
            assertThat(LongStream.of(1, 2, 3, 1000)
                            .mapToObj(instance -> member.propose(instance, 0)
                                    .toCompletableFuture()
                                    .join()))
                    .containsExactly(11, 14, 26, 28);
        }
    }
}
