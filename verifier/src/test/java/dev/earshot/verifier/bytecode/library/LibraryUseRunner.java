package dev.earshot.verifier.bytecode.library;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.classes.Refusal;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.validation.Validator;
import dev.earshot.verifier.validation.WholeRunValidation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Compiles programs in one batch, and finds out what becomes of each. */
@NullMarked
final class LibraryUseRunner {
    /**
     * What became of a program.
     *
     * @param name of its class
     * @param refusals empty if it is read
     * @param fault how its relation, or the promise that it runs, is wrong
     */
    record Outcome(LibraryUseProgram program, String name, List<String> refusals, Optional<String> fault) {}

    private static final long SEED = 51;
    private static final int CASES = 12;

    private LibraryUseRunner() {}

    static List<Outcome> of(List<LibraryUseProgram> programs, Path directory)
            throws IOException, ClassNotFoundException {
        StringBuilder source = new StringBuilder(LibraryUseProgram.SHARED);
        for (int i = 0; i < programs.size(); i++) {
            source.append(programs.get(i).text("P" + i));
        }
        ClassLoader loader = Compilers.javac(
                List.of(Files.writeString(directory.resolve("Programs.java"), source)), directory, "-nowarn");
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < programs.size(); i++) {
            outcomes.add(outcome(programs.get(i), loader.loadClass("P" + i)));
        }
        return outcomes;
    }

    private static Outcome outcome(LibraryUseProgram program, Class<?> type) {
        Protocol<?> protocol;
        try {
            protocol = Protocol.of(type, Map.of());
        } catch (ProtocolException refusedByAll) {
            return new Outcome(
                    program, type.getName(), List.of(String.valueOf(refusedByAll.getMessage())), Optional.empty());
        }
        try {
            Reading reading = Reader.create().read(protocol);
            return new Outcome(
                    program,
                    type.getName(),
                    reading.refusals().stream().map(Refusal::message).toList(),
                    reading.read().flatMap(system -> fault(protocol, system, reading)));
        } catch (RuntimeException crash) {
            return new Outcome(program, type.getName(), List.of(), Optional.of("the reader throws " + crash));
        }
    }

    /** No use throws, except that it compares what has no order, which the relation must then say. */
    private static Optional<String> fault(Protocol<?> protocol, RoundSystem system, Reading reading) {
        try {
            new Validator<>(protocol, system, reading.constants(), SEED).runRandom(CASES);
            new WholeRunValidation<>(protocol, system, reading.constants()).drawn(3, 6, SEED, 1_000_000);
            if (system.print().contains("the value is a Comparable")) {
                return Optional.empty();
            }
            return Sampler.of(protocol, 4)
                    .runs(2)
                    .rounds(6)
                    .seed(SEED)
                    .sample()
                    .failure()
                    .map(run -> "a run fails: " + run.violation());
        } catch (RuntimeException | AssertionError problem) {
            return Optional.of(problem.toString());
        }
    }

    static List<String> faults(List<Outcome> outcomes) {
        return outcomes.stream()
                .flatMap(each -> each.fault().map(fault -> each.name() + " " + each.program() + ": " + fault).stream())
                .toList();
    }
}
