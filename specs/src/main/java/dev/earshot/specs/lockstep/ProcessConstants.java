package dev.earshot.specs.lockstep;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.parts.SequenceSide;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * What a new process holds besides its parameters, and so what tells two objects of one class apart.
 *
 * <p>The <em>standard object</em> of a class is the one that its constructor for the parameters makes. The name of a
 * class means that object on the command line, and a proof for all parameters is about it. {@code new Vote(true)} is
 * the standard object if it holds the same as {@code new Vote()}.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ProcessConstants {
    /**
     * Where a constant is held.
     *
     * @hidden
     */
    public enum Kind {
        /** In a final field whose content cannot change, or in a captured variable. */
        FINAL,
        /** In a field of the state, before {@code init}. */
        INITIAL,
        /** In a final field of the object around an inner class. */
        ENCLOSING,
        /** In a sequence, as the number of phases of its first part. */
        HANDOVER
    }

    /**
     * One value of a new process.
     *
     * @param name as in {@code eager} or {@code second.eager}
     * @param part the process or the part of it that has the value
     * @param field empty for a handover
     * @hidden
     */
    public record Constant(String name, Kind kind, SequencePart part, Optional<Field> field, ConstantText value) {
        /** As in {@code eager = false} or {@code initially x = 1}. */
        public String text() {
            return subject() + " = " + value.brief();
        }

        /** What precedes the value in its text. */
        public String subject() {
            return kind == Kind.INITIAL ? "initially " + name : name;
        }

        private String key() {
            return name + " = " + value.exact();
        }
    }

    private final List<Constant> all;
    private final Optional<List<Constant>> differences;

    private ProcessConstants(List<Constant> all, Optional<List<Constant>> differences) {
        this.all = all;
        this.differences = differences;
    }

    /** Those of a protocol, compared with the standard object of its class. */
    public static ProcessConstants of(Protocol<?> protocol) {
        return protocol.constants();
    }

    /** @param standard gives the maker of the standard object for the same parameters, and throws if there is none */
    static ProcessConstants compared(
            Supplier<? extends RoundProcess<?, ?>> maker, Supplier<Supplier<RoundProcess<?, ?>>> standard) {
        List<Constant> all = madeBy(maker);
        try {
            Set<String> usual = keys(madeBy(standard.get()));
            return new ProcessConstants(
                    all,
                    Optional.of(
                            all.stream().filter(it -> !usual.contains(it.key())).toList()));
        } catch (RuntimeException | LinkageError noStandardObject) {
            return new ProcessConstants(all, Optional.empty());
        }
    }

    /** The constants of the processes that the supplier makes. No other constructor runs. */
    public static List<Constant> madeBy(Supplier<? extends RoundProcess<?, ?>> maker) {
        return madeBy(maker, true);
    }

    /** The same as recipe 1 of the identity has them: of an atom such as a {@code Duration}, only the class. */
    public static List<Constant> ofFirstRecipe(Supplier<? extends RoundProcess<?, ?>> maker) {
        return madeBy(maker, false);
    }

    private static List<Constant> madeBy(Supplier<? extends RoundProcess<?, ?>> maker, boolean spellsAtoms) {
        Set<String> ofNext = keys(read(maker, spellsAtoms));
        return read(maker, spellsAtoms).stream()
                .map(it -> ofNext.contains(it.key())
                        ? it
                        : new Constant(it.name(), it.kind(), it.part(), it.field(), ConstantText.VARYING))
                .toList();
    }

    /** All of them: inherited fields first, and a sequence before its parts. */
    public List<Constant> all() {
        return all;
    }

    /** Those that the standard object does not have; empty if the class has no standard object. */
    public Optional<List<Constant>> differences() {
        return differences;
    }

    /** Whether the process is the standard object of its class. */
    public boolean isStandard() {
        return differences.filter(List::isEmpty).isPresent();
    }

    /** The hash of the classes for the standard object; for another, a hash of that and of what sets it apart. */
    String identity(String classes) {
        return isStandard()
                ? classes
                : ConstantText.hash(differences.orElse(all).stream()
                        .map(Constant::key)
                        .collect(Collectors.joining("\n", classes + "\n", "")));
    }

    private static Set<String> keys(List<Constant> constants) {
        return constants.stream().map(Constant::key).collect(Collectors.toSet());
    }

    private static List<Constant> read(Supplier<? extends RoundProcess<?, ?>> maker, boolean spellsAtoms) {
        RoundProcess<?, ?> process = maker.get();
        Set<String> parameters = ProcessMaker.parameters(maker, process).keySet();
        ProcessHost.bind(process, 1, Pid.of(0), Coordinators.rotating(1), Coins.none());
        List<SequencePart> parts = SequencePart.of(process).all().toList();
        ConstantWriter writer =
                new ConstantWriter(parts.stream().map(part -> part.in(process)).toList(), spellsAtoms);
        List<Constant> constants = new ArrayList<>();
        for (SequencePart part : parts) {
            addFields(part, part.in(process), parameters, writer, constants);
            if (part.isSequence()) {
                SequencePart first = part.part(SequenceSide.FIRST);
                int phases = (first.end() - first.start() - first.order().opening())
                        / first.order().perPhase();
                String name = "phases of " + part.prefix() + SequenceSide.FIRST.word();
                constants.add(new Constant(name, Kind.HANDOVER, part, Optional.empty(), writer.of(phases)));
            }
        }
        return constants;
    }

    /** @param ofWhole the parameters of the whole process, whose fields are left out */
    private static void addFields(
            SequencePart part, Object process, Set<String> ofWhole, ConstantWriter writer, List<Constant> to) {
        ClassParameters declared = ClassParameters.of(process.getClass());
        Set<String> parameters = part.path().isEmpty() ? ofWhole : Set.of();
        List<Field> stored =
                parameters.stream().flatMap(it -> declared.field(it).stream()).toList();
        Set<Field> effectivelyFinal =
                declared.effectivelyFinal(part.path().isEmpty() ? ofWhole : declared.describedNames());
        Set<String> names = new HashSet<>();
        for (Field field : ConstantWriter.fields(process.getClass())) {
            if (Loggers.isField(field) || stored.contains(field)) {
                continue;
            }
            Object value = Snapshot.read(field, process);
            if (StateFields.isOfCompiler(field)) {
                writer.ofEnclosing(value)
                        .forEach((name, text) -> to.add(
                                new Constant(part.prefix() + name, Kind.ENCLOSING, part, Optional.of(field), text)));
                continue;
            }
            String name = ConstantWriter.name(field);
            String unique = names.add(name) ? name : field.getDeclaringClass().getSimpleName() + "." + name;

            to.add(new Constant(
                    part.prefix() + unique,
                    StateFields.isState(field) && !effectivelyFinal.contains(field) ? Kind.INITIAL : Kind.FINAL,
                    part,
                    Optional.of(field),
                    writer.of(value)));
        }
    }
}
