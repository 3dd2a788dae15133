package dev.earshot.verifier.bytecode;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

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

    OutputReader(Protocol<P> protocol, Machine machine) {
        this.protocol = protocol;
        this.machine = machine;
        this.code = machine.files.code(protocol.type(), "output", DESCRIPTOR);
    }

    /** Empty if the output cannot be read, or a claim cannot be read once more. */
    Optional<OutputReading> read(RoundSystem system) {
        Var p = Var.fresh("p", Sort.PID);
        List<Term> present = new ArrayList<>();
        Set<Function> functions = new HashSet<>();
        for (int round = 0; round < system.rounds().size(); round++) {
            if (!(output(p, round).orElse(null) instanceof Datum.Maybe output)) {
                return Optional.empty();
            }
            present.add(output.present());
            output.map(term -> {
                functions.addAll(Rewriting.functions(term));
                return term;
            });
        }
        functions.retainAll(system.functions());
        Optional<List<GuidedClaim>> consensus =
                protocol.spec().agreesOnOutput() ? Optional.empty() : claims(consensus());
        List<GuidedClaim> claims = withGoals(system.claims(), system.terminations());
        return redirected(claims, functions)
                .map(redirected -> new OutputReading(
                        p,
                        present,
                        functions,
                        claims,
                        redirected,
                        names(machine.questions::asksForResult),
                        names(machine.questions::asksForRound),
                        consensus.map(both -> both.get(0)),
                        consensus.map(both -> both.get(1))));
    }

    /** The names of the claims and terminations that must hold of told results, and whose code passes the test. */
    private Set<String> names(Predicate<Object> test) {
        return protocol.telling().claims().stream()
                .filter(claim -> test.test(ToldResults.code(claim)))
                .map(Spec.Claim::name)
                .collect(Collectors.toSet());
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
        Spec<P> spec = new Spec<>(protocol.rounds(), protocol.roundOrder());
        spec.property("agreement", Consensus.agreement());
        spec.step("irrevocability", Consensus.irrevocability());
        return spec;
    }

    /**
     * The claims with each result read at its source. The decision of a {@link DecidingProcess} is a field that only its
     * own methods read. The fields behind another {@code output()} are the author's, so the claims are read once more,
     * and only the calls of that method are redirected.
     */
    private Optional<List<GuidedClaim>> redirected(List<GuidedClaim> claims, Set<Function> functions) {
        if (!protocol.telling().mightHappen()) {
            return Optional.of(List.of());
        }
        SequencePart holder = protocol.telling().holder();
        if (DecidingProcess.class.isAssignableFrom(holder.type())) {
            return Optional.of(claims.stream()
                    .map(claim -> claim.map(term -> atSource(functions, term)))
                    .toList());
        }
        return readAgainAtSource(holder);
    }

    /**
     * The system, and as further claims what those of these names say of told results. Only an {@code output()} that the
     * author has written needs them: {@code p.output().isEmpty() || p.done || p.tries < 40} is simply true of computed
     * results, and so does not show that it compares {@code tries} with 40.
     *
     * @throws Unreadable if the claims cannot be read for told results
     */
    RoundSystem withToldClaims(RoundSystem system, Set<String> names) {
        SequencePart holder = protocol.telling().holder();
        if (DecidingProcess.class.isAssignableFrom(holder.type())) {
            return system;
        }
        List<GuidedClaim> told = readAgainAtSource(holder)
                .orElseThrow(() -> new Unreadable("a claim cannot be read where a decision is forwarded", "output"));
        return system.with(told.stream()
                .filter(claim -> names.contains(claim.name()) && OutputReading.isRedirected(claim))
                .toList());
    }

    private Optional<List<GuidedClaim>> readAgainAtSource(SequencePart holder) {
        ClassFiles.Code output = machine.files.code(holder.type(), "output", DESCRIPTOR);
        machine.onCall = (called, arguments) -> called.equals(output) ? atSource(holder, arguments) : arguments;
        return claims(protocol.spec());
    }

    private static Term atSource(Set<Function> functions, Term claim) {
        Map<Function, Function> sources = new HashMap<>();
        for (Tense moment : List.of(Tense.NOW, Tense.AFTER)) {
            functions.forEach(function -> sources.put(moment.of(function), moment.of(OutputReading.SOURCE)));
        }
        return Rewriting.replace(claim, (function, arguments) -> {
            Function source = sources.get(function);
            List<Term> redirected = new ArrayList<>(arguments);
            if (source != null) {
                redirected.set(0, Terms.apply(source, arguments.get(0)));
            }
            return Terms.apply(function, redirected);
        });
    }

    /** Nobody has been told in the initial state that a claim looks back to, nor where a part has just started. */
    private static List<Val> atSource(SequencePart holder, List<Val> arguments) {
        if (!(arguments.get(0) instanceof Val.Process process)) {
            throw new Unreadable("it is not known whose output this is", "output");
        }
        View view = process.view();
        List<SequenceSide> path = view.part() == null ? List.of() : view.part().path();
        if (!path.equals(holder.path()) || view.moment() == Tense.INITIAL || view.started() != null) {
            return arguments;
        }
        return List.of(new Val.Process(Terms.apply(view.moment().of(OutputReading.SOURCE), process.pid()), view));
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
