package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Classes without a name are refused at the author's line, but those behind a loop are not. */
class AnonymousClassesTest {
    abstract static class Plain extends Listening<Boolean> {
        @Override
        protected void init(Boolean input) {}
    }

    static final class Anonymous extends Plain {
        @Override
        void heard(int largest) {
            Condition<Integer> positive = new Condition<>() {
                @Override
                public boolean holds(Integer value) {
                    return value > 0;
                }
            };
            x = positive.holds(largest) ? 1 : 0;
        }
    }

    static final class LoopsOverProcesses extends Plain {
        @Override
        void heard(int largest) {
            for (Pid q : PidSet.all(n())) {
                x = q.equals(id()) ? 1 : 0;
            }
        }
    }

    static final class ListsAMap extends Plain {
        @Override
        void heard(int largest) {
            x = PidMap.of(n(), q -> largest).values().get(0);
        }
    }

    private static <P extends RoundProcess<?, ?>> String refusals(Supplier<P> maker) {
        return Reader.create().read(Protocol.of(maker, spec -> {})).refusals().toString();
    }

    @Test
    void an_anonymous_class_is_refused() {
        assertThat(refusals(Anonymous::new))
                .containsPattern("AnonymousClassesTest.java:\\d+: error: anonymous classes are not supported ");
    }

    @Test
    void going_through_processes_is_read() {
        assertThat(refusals(LoopsOverProcesses::new)).isEqualTo("[]");
        assertThat(refusals(ListsAMap::new)).isEqualTo("[]");
    }
}
