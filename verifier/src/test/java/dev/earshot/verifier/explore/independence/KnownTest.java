package dev.earshot.verifier.explore.independence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.Topology;
import dev.earshot.specs.heardof.ValueFaults;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The code of the library's predicates and claims is not read when exploring, so what is known of it must be true. */
class KnownTest {
    @Test
    void what_asks_a_process_for_its_place_or_round_is_known_to() throws IOException {
        int questions = 0;
        for (Class<?> library : List.of(PerRound.class, ValueFaults.class, Topology.class, Consensus.class)) {
            ClassNode code = new ClassNode();
            new ClassReader(library.getName()).accept(code, 0);
            for (MethodNode method : code.methods) {
                for (AbstractInsnNode instruction : method.instructions) {
                    Known.Use use = use(instruction);
                    // a process that names itself is still like every other
                    if (use != Known.Use.NOTHING && use != Known.Use.PROCESS) {
                        assertThat(Known.ofModel(library, method.name, method.desc))
                                .as(method.name)
                                .isEqualTo(use);
                        questions++;
                    }
                }
            }
        }
        assertThat(questions).isPositive();
    }

    private static Known.Use use(AbstractInsnNode instruction) {
        return instruction instanceof MethodInsnNode call && call.owner.equals(Type.getInternalName(RoundProcess.class))
                ? Known.ofModel(RoundProcess.class, call.name, call.desc)
                : Known.Use.NOTHING;
    }
}
