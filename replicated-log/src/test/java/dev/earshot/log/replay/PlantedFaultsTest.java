package dev.earshot.log.replay;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.simulation.Mutant;
import java.lang.reflect.Method;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The replay alone catches faults that are planted in the log's source, also in runs whose members still agree. */
class PlantedFaultsTest {
    private static final int MOST_RUNS = 2_000;

    enum Fault {
        /** It bypasses the slot's own assertion, which would stop the log first. */
        MESSAGE_COUNTED_IN_ANOTHER_ROUND(
                "SLOT_PAXOS", "slot/SlotInstance", "if (decision == null && catchUp(said.round()))", """
                if (decision == null && !catchUp(said.round()) && (process.round() - said.round()) % protocol.rounds() == 0) {
                    inbox.put(from, said.payload());
                    run(false);
                } else if (decision == null && catchUp(said.round()))"""),
        VOTE_SENT_BEFORE_ITS_SYNC(
                "SLOT_PAXOS",
                "slot/SlotInstance",
                "proposesBeforeSync && protocol.isFirstProposal(round) ?",
                "(proposesBeforeSync && round == 1) || round % 4 == 2 ?"),
        DECISION_ANNOUNCED_BEFORE_THE_OWN_VOTE_IS_SYNCED(
                "SLOT_PAXOS",
                "slot/SlotInstance",
                "proposesBeforeSync && protocol.isFirstProposal(round) ?",
                "(proposesBeforeSync && round == 1) || round % 4 == 3 ?"),
        RESTARTED_LEADER_PROPOSES_AGAIN("SLOT_PAXOS", "replica/SlotWindow", "&& number > forgottenThrough", ""),
        VOTE_FORGOTTEN_IN_A_RESTART("LAST_VOTING", "replica/SlotWindow", "recovered.put(voted.slot(), voted);", ""),
        ANOTHER_PROTOCOL_SENDS_BEFORE_ITS_SYNC(
                "ONE_THIRD_RULE",
                "slot/SlotInstance",
                "proposesBeforeSync && protocol.isFirstProposal(round) ?",
                "true ?");

        final String algorithm;
        final String file;
        final String text;
        final String replacement;

        Fault(String algorithm, String file, String text, String replacement) {
            this.algorithm = algorithm;
            this.file = file;
            this.text = text;
            this.replacement = replacement;
        }
    }

    @ParameterizedTest
    @Tag("heavy")
    @EnumSource
    void the_replay_catches(Fault fault, @TempDir Path folder) throws Exception {
        try (Mutant mutant = new Mutant(fault.file, fault.text, fault.replacement, folder)) {
            Method replay = mutant.loadClass(SimulatedSlots.class.getName())
                    .getMethod("replay", String.class, long.class, int.class);

            assertThatThrownBy(() -> replay.invoke(null, fault.algorithm, 0, MOST_RUNS))
                    .rootCause()
                    .matches(thrown -> thrown.getClass().getName().equals(Mismatch.class.getName()));
        }
    }
}
