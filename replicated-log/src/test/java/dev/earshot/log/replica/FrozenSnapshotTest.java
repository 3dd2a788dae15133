package dev.earshot.log.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.slot.SlotProtocol;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class FrozenSnapshotTest {
    /** Version 2, with a level and an omitted answer. Never change it. */
    private static final String FROZEN =
            "00000002000000000000000700000000000000010000000000000002000000000000000955ea9a98"
                    + "b584842600000002000000010000000000000001000000120204e0016008e001607462060004e001"
                    + "6000ffffffffffffffff000000010000000000000005000000000000000100000000000000010000"
                    + "000100000000000000010000000000000001fffffffe0000000000000801000000012affffffff";

    private static final RequestChunk CHUNK =
            RequestChunk.of(5, 0, 1, 0, RequestChunk.Kind.COMMAND, new byte[][] {{42}, new byte[2000]});

    private final ReplicatedState state =
            new ReplicatedState(SlotProtocol.standard(), new ReplicaHostTest.Stateless(), 1000);

    @Test
    void version_2_is_written_as_it_was_frozen() throws IOException {
        state.found(
                7,
                new MembershipConfig(
                        List.of(new ConfiguredMember("p0", "p0:1", 3, ConfiguredMember.Role.VOTER)), "p0", 0));

        state.apply(new LogBatch(9, 2, "p0", List.of(new BatchItem.Upgraded(), CHUNK)), (chunk, answers) -> {});

        assertThat(snapshot()).isEqualTo(FROZEN);
    }

    @Test
    void version_2_is_read_whole() throws IOException {
        state.restore(new ByteArrayInputStream(HexFormat.of().parseHex(FROZEN)));

        byte[][] answers = state.sessions.answersTo(CHUNK).answers();
        assertThat(answers[0]).containsExactly(42);
        assertThat(answers[1]).isSameAs(ChunkAnswers.OMITTED);
        assertThat(state.level).isEqualTo(2);
        assertThat(snapshot()).isEqualTo(FROZEN);
    }

    private String snapshot() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        state.capture().writeTo(bytes);
        return HexFormat.of().formatHex(bytes.toByteArray());
    }
}
