package dev.earshot.verifier.prove.cache;

import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.bytecode.classes.ReachableCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The code of a protocol that a task executes, as an input of its key. Each digest has a process as it is constructed,
 * with its constants and parameters.
 */
@NullMarked
public final class ProtocolCodeDigests {
    private final Protocol<?> protocol;
    /** All that the specification states, by name. */
    private final Map<String, Object> stated = new LinkedHashMap<>();
    /** The names of what every run has to satisfy. */
    private final List<String> conditions;

    private final Map<List<?>, ReachableCode.Digest> known = new ConcurrentHashMap<>();

    /** The code of this protocol. */
    public ProtocolCodeDigests(Protocol<?> protocol) {
        this.protocol = protocol;
        Spec<?> spec = protocol.spec();
        spec.constraints().forEach(each -> stated.put(each.name(), each));
        spec.given().forEach(each -> stated.put(each.name(), each));
        spec.assumptions().forEach(each -> stated.put(each.name(), each));
        spec.enforced().ifPresent(each -> stated.put(each.name(), each));
        conditions = List.copyOf(stated.keySet());
        spec.claims().forEach(each -> stated.put(each.name(), each));
        spec.terminations().forEach(each -> stated.put(each.name(), each));
    }

    /** For a task that executes {@code init} and the round with this place in the phase. */
    public ReachableCode.Digest ofRound(int round) {
        return of(List.of(), List.of(protocol.rounds().get(round)));
    }

    /** For a task that evaluates the claim or condition of this name, and executes no round. */
    public ReachableCode.Digest ofStatement(String name) {
        return of(List.of(name), List.of());
    }

    /** For a task that executes runs under the constraints and assumptions, besides the claims that it watches. */
    public ReachableCode.Digest ofRuns() {
        return of(conditions, protocol.rounds());
    }

    /** The constants that the code {@linkplain #ofRuns of runs} mentions. */
    public Collection<?> constantsOfRuns() {
        return ofRuns().constants();
    }

    /** For a task that executes runs, and watches every claim. */
    public ReachableCode.Digest ofAll() {
        return of(List.copyOf(stated.keySet()), protocol.rounds());
    }

    private ReachableCode.Digest of(List<String> names, List<Class<?>> executed) {
        return known.computeIfAbsent(List.of(names, executed), any -> digest(names, executed));
    }

    private ReachableCode.Digest digest(List<String> names, List<Class<?>> executed) {
        List<Object> roots = new ArrayList<>();
        roots.add(protocol.make());
        roots.add(protocol.isAltered());
        roots.add(ProtocolStructure.whole(protocol)
                .all()
                .map(part -> List.of(part.start(), part.order().opening()))
                .toList());
        roots.add(protocol.parameters());
        names.forEach(name -> roots.add(stated.get(name)));
        return ReachableCode.of(roots, protocol.rounds(), executed);
    }
}
