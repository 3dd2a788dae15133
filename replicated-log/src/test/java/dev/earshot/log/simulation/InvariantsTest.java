package dev.earshot.log.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The assertions of replica and slot, each with a bug that it catches. */
class InvariantsTest {
    @Tag("heavy")
    @ParameterizedTest
    @CsvSource(delimiter = ':', textBlock = """
            replica/SlotWindow: self == 0 && number: number: a follower proposes
            replica/SlotWindow: process.receive(sender, message): process.join(host.takeover): begins twice
            replica/SlotWindow: process.receive(sender,: process.receive(-1,: not from another voter
            replica/SlotWindow: Place(replica.log, open.number,: Place(replica.log, open.number + 1,: of another slot
            replica/SlotWindow: canRun(number) && (: number <= state.slot + KEPT && (: outside the window
            replica/SlotWindow: recovered.remove(open.number): null: a vote is forgotten
            slot/SlotInstance: if (round < process.round()): if (round < 0): outside its round
            slot/SlotInstance: decision != null || !hasEnough: decision == null && !hasEnough: after its decision
            replica/Replica: tail.add(value);: ;: the kept slots
            replica/Snapshotter: Math.max(slot, of): of + 1: trimmed, and not applied
            """)
    void an_assertion_stops_the_log(String file, String text, String bug, String complaint, @TempDir Path folder)
            throws Exception {
        String found = "";
        try (Mutant mutant = new Mutant(file, text, bug, folder)) {
            Class<?> simulation = mutant.loadClass(Simulation.class.getName());
            for (long seed = 0; seed < 400 && !found.contains(complaint); seed++) {
                try {
                    simulation
                            .getMethod("run")
                            .invoke(simulation.getConstructor(long.class).newInstance(seed));
                } catch (InvocationTargetException e) {
                    found = String.valueOf(e.getCause().getMessage());
                }
            }
        }

        assertThat(found).contains("an invariant is broken", complaint);
    }
}
