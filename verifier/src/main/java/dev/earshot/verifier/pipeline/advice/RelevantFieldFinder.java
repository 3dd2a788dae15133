package dev.earshot.verifier.pipeline.advice;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields on which a counterexample to induction depends. A field does if the real code keeps the claim once
 * that field alone has another value in the first state.
 */
final class RelevantFieldFinder {
    /** Stands for who is alive, among the names of fields. */
    static final String ALIVE = "who is alive";

    private final Protocol<?> protocol;
    private final Trace step;
    private final Moment start;
    private final String claim;

    /** @param claim the name under which runs watch the claim that the step breaks */
    RelevantFieldFinder(Protocol<?> protocol, Trace step, String claim) {
        this.protocol = protocol.parameters().equals(step.schedule().parameters())
                        || step.schedule().parameters().isEmpty()
                ? protocol
                : protocol.withParameters(step.schedule().parameters());
        this.step = step;
        this.start = step.schedule().start().orElseThrow();
        this.claim = claim;
    }

    /** In the order of the fields; none if the step does not break the claim when it is replayed. */
    List<String> fields() {
        List<String> fields = new ArrayList<>();
        if (isMended(start)) {
            return fields;
        }
        for (int field = 0; field < step.fields().size(); field++) {
            if (matters(field)) {
                fields.add(step.fields().get(field));
            }
        }
        if (Stream.of(PidSet.all(start.n()), PidSet.empty())
                .anyMatch(alive -> isMended(new Moment(start.round(), alive, start.initial(), start.now())))) {
            fields.add(ALIVE);
        }
        return fields;
    }

    private boolean matters(int field) {
        for (Object value : others(field)) {
            // the index n stands for all processes at once
            for (int changed = 0; changed <= start.n(); changed++) {
                List<List<Object>> now = new ArrayList<>();
                for (int p = 0; p < start.n(); p++) {
                    now.add(new ArrayList<>(start.now().get(p)));
                    if (p == changed || changed == start.n()) {
                        now.get(p).set(field, value);
                    }
                }
                if (isMended(new Moment(start.round(), start.alive(), start.initial(), now))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The values that fields of the same class have in the step, and their neighbours. */
    private Set<@Nullable Object> others(int field) {
        List<List<Object>> processes = new ArrayList<>(start.initial());
        step.states().forEach(processes::addAll);
        Set<@Nullable Object> values = new LinkedHashSet<>();
        for (List<Object> process : processes) {
            Object value = process.get(field);
            values.add(value);
            if (value instanceof Boolean truth) {
                values.add(!truth);
            } else if (value instanceof Integer number) {
                values.addAll(List.of(0, number - 1, number + 1));
            } else if (value instanceof Long number) {
                values.addAll(List.of(0L, number - 1, number + 1));
            } else if (value instanceof Enum<?> constant) {
                values.addAll(List.of(constant.getDeclaringClass().getEnumConstants()));
            } else if (value instanceof Optional<?>) {
                values.add(Optional.empty());
            } else if (value instanceof PidSet) {
                values.addAll(List.of(PidSet.empty(), PidSet.all(start.n())));
            }
            if (value != null && !(value instanceof Optional<?>)) {
                processes.stream()
                        .flatMap(List::stream)
                        .filter(value.getClass()::isInstance)
                        .forEach(values::add);
            }
        }
        return values;
    }

    private boolean isMended(Moment from) {
        Schedule was = step.schedule();
        Schedule changed = new Schedule(
                was.protocol(),
                was.parameters(),
                was.inputs(),
                was.coordinators(),
                was.coins(),
                was.rounds(),
                Optional.of(from));
        try {
            return Trace.execute(protocol, changed, claim).violation().isEmpty();
        } catch (ProtocolException | Lockstep.Unalterable e) {
            // a claim throws in the changed state, or other messages are sent than were altered: neither mends
            return false;
        }
    }
}
