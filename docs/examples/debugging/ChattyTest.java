import static dev.earshot.specs.lockstep.Scenario.heard;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.earshot.specs.lockstep.IsolatedProcess;
import dev.earshot.specs.lockstep.Scenario;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChattyTest {
    // region scenario
    @Test
    void the_others_follow_an_early_decision() {
        Scenario.of(Chatty::new)
                .inputs(7, 7, 7, 2)
                .round(heard(0, 1, 2), heard(1), heard(), heard(2, 3))
                .assertOutput(0, 7)
                .assertNoOutput(3)
                .roundsWithoutLoss(1)
                .assertState("all decide 7", g -> g.forAll(p -> p.decided(7)));
    }
    // endregion

    // region isolated
    @Test
    void a_tie_goes_to_the_smaller_value() {
        IsolatedProcess<Chatty> p0 = Scenario.of(Chatty::new).inputs(0, 0, 0, 0).isolate(0);
        p0.process().x = 9;
        assertEquals(9, p0.send().get(1));

        p0.update(Map.of(0, 9, 1, 9, 2, 4, 3, 4));

        assertEquals(4, p0.process().x);
    }
    // endregion
}
