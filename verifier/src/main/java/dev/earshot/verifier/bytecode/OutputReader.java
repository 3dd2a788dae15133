package dev.earshot.verifier.bytecode;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.parts.SequencePart;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.transition.Datum;
import dev.earshot.verifier.transition.GoodRoundChain;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.OutputReading;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes the {@link OutputReading} of an algorithm that has been read without a refusal, and adds no refusal. It is the
 * last to use its machine.
 */
@NullMarked
final class OutputReader<P extends RoundProcess<?, ?>> {
    private static final String DESCRIPTOR = "()Ljava/util/Optional;";

    private final Protocol<P> protocol;
    private final Machine machine;
    private final ClassFiles.Code code;

    /** A method of the process, or of one of its parts. */
    private record Accessor(ClassFiles.Code code, @Nullable SequencePart part) {
        /** Whether it is an author's method, which may as well give a condition of the output as the output itself. */
        boolean isHelper() {
            return !code.method().name.equals("output") && !ClassFiles.isOurs(code.owner());
        }
    }

    /** The methods through which a claim may ask for the output: {@code output} and those that it calls. */
    private final Set<Accessor> accessors = new LinkedHashSet<>();

    OutputReader(Protocol<P> protocol, Machine machine) {
        this.protocol = protocol;
        this.machine = machine;
        this.code = machine.files.code(protocol.type(), "output", DESCRIPTOR);
    }

    /** Empty if the output cannot be read, or a claim cannot be read once more. */
    Optional<OutputReading> read(RoundSystem system) {
        Var p = Var.fresh("p", Sort.PID);
        List<Term> present = new ArrayList<>();
        List<Datum> values = new ArrayList<>();
        Set<Function> functions = new HashSet<>();
        machine.onCall = this::noted;
        for (int round = 0; round < system.rounds().size(); round++) {
            if (!(output(p, round).orElse(null) instanceof Datum.Maybe output)) {
                return Optional.empty();
            }
            present.add(output.present());
            values.add(output.content());
            output.map(term -> {
                functions.addAll(Rewriting.functions(term));
                return term;
            });
        }
        machine.onCall = (any, arguments) -> arguments;
        functions.retainAll(system.functions());
        Optional<List<GuidedClaim>> consensus =
                protocol.spec().agreesOnOutput() ? Optional.empty() : claims(consensus());
        return redirected()
                .map(redirected -> new OutputReading(
                        p,
                        present,
                        values,
                        functions,
                        withGoals(system.claims(), system.terminations()),
                        redirected,
                        consensus.map(both -> both.get(0)),
                        consensus.map(both -> both.get(1))));
    }

    private Optional<Datum> output(Var p, int round) {
        View view = new View(Tense.NOW, Vocabulary.phase(), round, false);
        Val.Process process = new Val.Process(p, view);
        machine.model.setSelf(process);
        Target target = new Target(Target.Kind.OUTPUT, Optional.of(p), null, null);
        return machine.readOnly(target, code, List.of(process), machine.model.symbolic(process))
                .map(value -> value.target().datum());
    }

    private Spec<P> consensus() {
        Spec<P> spec = new Spec<>(protocol.rounds());
        spec.property("agreement", Consensus.agreement());
        spec.step("irrevocability", Consensus.irrevocability());
        return spec;
    }

    /** The decision of a {@link DecidingProcess} is simply a field, which claims also read in other ways. */
    private List<Val> noted(ClassFiles.Code called, List<Val> arguments) {
        if (called.method().desc.equals(DESCRIPTOR)
                && called.owner() != DecidingProcess.class
                && !arguments.isEmpty()
                && arguments.get(0) instanceof Val.Process process) {
            accessors.add(new Accessor(called, process.view().part()));
        }
        return arguments;
    }

    /**
     * The claims with no helper, each one alone, and all of them showing the told result. If {@code output()} calls
     * {@code price()} and {@code limit()}, one of these readings holds the teller's price against the process's own limit.
     */
    private Optional<List<GuidedClaim>> redirected() {
        if (!protocol.telling().isPossible() || accessors.isEmpty()) {
            return Optional.of(List.of());
        }
        List<Accessor> helpers = accessors.stream().filter(Accessor::isHelper).toList();
        Set<List<Accessor>> choices = new LinkedHashSet<>();
        choices.add(List.of());
        helpers.forEach(helper -> choices.add(List.of(helper)));
        choices.add(helpers);
        List<GuidedClaim> readings = new ArrayList<>();
        for (List<Accessor> shown : choices) {
            Set<Accessor> told = new HashSet<>(accessors);
            told.removeIf(accessor -> accessor.isHelper() && !shown.contains(accessor));
            machine.onCall = (called, arguments) -> atSource(told, called, arguments);
            Optional<List<GuidedClaim>> reading = claims(protocol.spec());
            if (reading.isEmpty()) {
                return Optional.empty();
            }
            readings.addAll(reading.get());
        }
        return Optional.of(readings);
    }

    /** An accessor that another one calls already runs at the source. */
    private static List<Val> atSource(Set<Accessor> told, ClassFiles.Code called, List<Val> arguments) {
        if (arguments.isEmpty()
                || !(arguments.get(0) instanceof Val.Process process)
                || !told.contains(new Accessor(called, process.view().part()))
                || process.view().moment() == Tense.INITIAL
                || process.view().started() != null) {
            return arguments;
        }
        Function source = process.view().moment().of(OutputReading.SOURCE);
        return process.pid() instanceof Apply it && it.is(source)
                ? arguments
                : List.of(new Val.Process(Terms.apply(source, process.pid()), process.view()));
    }

    private Optional<List<GuidedClaim>> claims(Spec<P> spec) {
        int refused = machine.refusals.mark();
        ClaimReader<P> reader = new ClaimReader<>(spec, machine, protocol);
        List<GuidedClaim> claims = withGoals(reader.claims(), reader.terminations());
        boolean isRead = machine.refusals.mark() == refused;
        machine.forget(refused);
        return isRead ? Optional.of(claims) : Optional.empty();
    }

    private static List<GuidedClaim> withGoals(List<GuidedClaim> claims, List<GoodRoundChain> terminations) {
        List<GuidedClaim> all = new ArrayList<>(claims);
        for (GoodRoundChain chain : terminations) {
            GuidedClaim goal = chain.links().get(chain.links().size() - 1).reached();
            all.add(new GuidedClaim(goal.kind(), chain.name(), goal.where(), goal.at()));
        }
        return all;
    }
}
