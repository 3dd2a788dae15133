package dev.earshot.verifier.variation;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.guards.Guard;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.variation.Weakening.Trial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What becomes of some claims if the code asks for less. Each trial is a whole verification of a copy of the class
 * files in which one guard is changed, so a run that refutes was executed by that copy.
 */
public final class GuardWeakening {
    /**
     * What is known of one guard.
     *
     * @param where its file and line
     * @param isShared whether the specification calls its method too, and so changes with it
     * @param trials by the condition in its place; none beyond one that a run breaks
     * @param stricter those conditions that are true less often than the guard, where both directions are tried
     */
    public record Tried(
            String where, String guard, boolean isShared, Map<String, Trial> trials, List<String> stricter) {}

    /**
     * What was found.
     *
     * @param guards none unless the claims are proved of the code as it is written: else a run would say nothing of a
     *     guard
     */
    public record Trials(Trial asWritten, List<Tried> guards) {}

    private final Protocol<?> protocol;
    private final Set<String> claims;
    private final Options options;
    private final Reader reader;
    private final InferenceSettings inference;
    private final ProofStore store;
    private volatile Verifier running;
    private volatile boolean isCancelled;

    /**
     * @param type the class of the processes, with its specification nested in it
     * @param claims the names of those that count; other invariants only serve the proofs
     * @param store spares the second trial of an edit the proofs and the inference of the first
     */
    public GuardWeakening(
            Class<?> type,
            Map<String, Integer> parameters,
            Set<String> claims,
            Options options,
            Reader reader,
            InferenceSettings inference,
            ProofStore store) {
        this.protocol = Protocol.of(type, parameters);
        this.claims = Set.copyOf(claims);
        this.options = options;
        this.reader = reader;
        this.inference = inference;
        this.store = store;
    }

    /** Each guard in turn, while the others stay. */
    public Trials all(Progress progress) {
        Trial asWritten = trial(protocol, options);
        List<Guard> guards = asWritten.isProved() ? Guard.of(protocol) : List.of();
        List<Tried> tried = new ArrayList<>();
        for (int i = 0; i < guards.size() && !isCancelled; i++) {
            progress.at(i, guards.size(), guards.get(i).text());
            tried.add(tried(guards.get(i)));
        }
        return new Trials(asWritten, tried);
    }

    /** Makes the question end soon; callable from any thread. */
    public void cancel() {
        isCancelled = true;
        Optional.ofNullable(running).ifPresent(Verifier::cancel);
    }

    private Tried tried(Guard guard) {
        Map<String, Trial> trials = new LinkedHashMap<>();
        boolean isShared = guard.isShared();
        for (List<Guard.Edit> way : guard.ways()) {
            for (Guard.Edit edit : way) {
                Trial trial = trial(edit);
                trials.put(edit.text(), trial);
                isShared |= trial.isProved() && !statements(edited(edit)).equals(statements(protocol));
                if (trial.run().isPresent()) {
                    break;
                }
            }
        }
        List<String> stricter = guard.ways().stream()
                .skip(1)
                .flatMap(List::stream)
                .map(Guard.Edit::text)
                .filter(trials::containsKey)
                .toList();
        return new Tried(guard.where().toString(), guard.text(), isShared, trials, stricter);
    }

    /** What the specification says. An edit can change that without a call, as through a constant. */
    private List<String> statements(Protocol<?> of) {
        RoundSystem system = reader.read(of).read().orElseThrow();
        List<GuidedClaim> all = new ArrayList<>(system.claims());
        all.addAll(system.constraints());
        all.addAll(system.assumptions());
        for (GoodRoundChain chain : system.terminations()) {
            chain.start().ifPresent(all::add);
            chain.links().forEach(link -> {
                all.addAll(link.conditions());
                all.add(link.reached());
            });
        }
        return all.stream()
                .flatMap(claim -> claim.at().stream())
                .flatMap(GuidedClaim.At::terms)
                .map(Object::toString)
                .toList();
    }

    private Protocol<?> edited(Guard.Edit edit) {
        return Protocol.of(edit.process().get(), protocol.parameters());
    }

    /** An executed run needs no comparison of the code with what was read of it; a proof does. */
    private Trial trial(Guard.Edit edit) {
        try {
            Protocol<?> changed = edited(edit);
            Trial first = trial(changed, options.validating(0));
            return first.isProved() ? trial(changed, options) : first;
        } catch (ProtocolException e) {
            return new Trial(Sweep.Finding.UNKNOWN, e.getMessage(), Optional.empty());
        }
    }

    private Trial trial(Protocol<?> changed, Options how) {
        running = inference.appliedTo(new Verifier(how, new UntilRefuted(), reader, store));
        if (isCancelled) {
            running.cancel();
        }
        return Trial.of(changed, claims, running);
    }

    /** Ends a verification at the first run that counts. */
    private final class UntilRefuted implements Progress {
        @Override
        public void at(int done, int total, String task) {}

        @Override
        public void refuted(String claim, Trace run) {
            if (claims.contains(claim) || claim.equals(Obligations.DEFINEDNESS)) {
                running.cancel();
            }
        }
    }
}
