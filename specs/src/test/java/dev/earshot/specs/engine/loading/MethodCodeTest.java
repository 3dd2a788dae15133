package dev.earshot.specs.engine.loading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.engine.loading.MethodCode.Instruction;
import dev.earshot.specs.engine.loading.MethodCode.Kind;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MethodCodeTest {
    /** A wrong length would make the decoder take an operand for an instruction. */
    @Tag("medium")
    @Test
    void every_jump_in_the_jdk_lands_on_an_instruction() throws IOException {
        int jumps = 0;
        try (Stream<Path> all = Files.walk(Path.of(URI.create("jrt:/java.base/java")))) {
            for (Path file : all.filter(it -> it.toString().endsWith(".class")).toList()) {
                for (MethodCode method : MethodCode.in(ConstantPool.of(Files.readAllBytes(file)))) {
                    Set<Integer> offsets =
                            method.code().stream().map(Instruction::offset).collect(Collectors.toSet());
                    List<Integer> targets =
                            method.all(Kind.JUMP).map(Instruction::operand).toList();

                    assertThat(offsets.containsAll(targets))
                            .as("%s, %s", file, method.name())
                            .isTrue();
                    jumps += targets.size();
                }
            }
        }
        assertThat(jumps).isGreaterThan(10_000);
    }

    static void calls(int k) {
        Math.abs(k > 0 ? 1 : 2);
        switch (k) {
            case 1, 2, 3 -> Math.decrementExact(k);
            default -> Math.incrementExact(k);
        }
        Math.negateExact(k);
        switch (k) {
            case 1, 1000 -> Math.decrementExact(k);
            default -> {}
        }
        for (int i = 0; i < k; i++) {
            Math.incrementExact(k);
        }
        Math.toIntExact(k);
        if (k == 0) {
            return;
        }
        Math.incrementExact(k);
    }

    @Test
    void a_call_is_certain_unless_a_jump_or_a_return_can_pass_it_by() {
        MethodCode method = CompiledClass.read(getClass().getName(), getClass().getClassLoader()).stream()
                .flatMap(it -> it.methods().stream())
                .filter(it -> it.name().equals("calls"))
                .findFirst()
                .orElseThrow();

        assertThat(method.certainCalls())
                .extracting(it -> it.member().name())
                .containsExactly("abs", "negateExact", "toIntExact");
    }
}
