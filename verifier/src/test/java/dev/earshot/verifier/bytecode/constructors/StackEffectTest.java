package dev.earshot.verifier.bytecode.constructors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.flow.StackEffect;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;

class StackEffectTest {
    @Test
    void the_effects_add_up_to_the_stack_sizes_that_the_compiler_found_in_the_jdk() {
        ClassFiles files = new ClassFiles();

        assertThat(Stream.of(Math.class, Long.class, BigDecimal.class, Arrays.class, HashMap.class)
                        .flatMap(files::nest)
                        .filter(code -> code.method().tryCatchBlocks.isEmpty()))
                .hasSizeGreaterThan(500)
                .allSatisfy(code ->
                        assertThat(highest(code.method())).as(code.name()).isEqualTo(code.method().maxStack));
    }

    private static int highest(MethodNode method) {
        Map<AbstractInsnNode, Integer> arrivals = new HashMap<>();
        int height = 0;
        int highest = 0;
        for (AbstractInsnNode instruction : method.instructions) {
            height = arrivals.getOrDefault(instruction, height);
            if (instruction.getOpcode() >= 0) {
                StackEffect effect = StackEffect.of(instruction);
                assertThat(height).isGreaterThanOrEqualTo(effect.taken());
                height += effect.given() - effect.taken();
                highest = Math.max(highest, height);
                for (AbstractInsnNode target : Branches.targets(instruction)) {
                    arrivals.put(target, height);
                }
                if (Branches.isReturn(instruction)) {
                    assertThat(height).isZero();
                }
                height = instruction.getOpcode() == Opcodes.ATHROW ? 0 : height;
            }
        }
        return highest;
    }
}
