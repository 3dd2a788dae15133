package dev.earshot.specs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of all processes at the start of the same round. Claims are predicates over it.
 *
 * <p>{@link #heard}, {@link #heardOf}, {@link #heardCount}, {@link #safelyHeard} and {@link #safelyHeardCount} refer to
 * the round that starts here: they may be used in assumptions, in the conditions of good phases, and on the earlier state
 * of a step.
 *
 * @param <P> the processes
 */
public interface Global<P> {
    /** The number of processes. */
    int n();

    /** The round that starts here, counted from 0 through all phases. */
    int round();

    /** The phase of that round, counted from 0. */
    int phase();

    /** Whether the condition holds of every process. */
    boolean forAll(Condition<P> condition);

    /** Whether the condition holds of some process. */
    boolean exists(Condition<P> condition);

    /** Whether the condition holds of no process. */
    boolean none(Condition<P> condition);

    /** The number of processes of which the condition holds. */
    int count(Condition<P> condition);

    /**
     * The processes of which the condition holds, as in {@code p.isQuorum(g.those(q -> q.ts > 0))}.
     *
     * @since 0.10.0
     */
    default PidSet those(Condition<P> condition) {
        List<Pid> found = new ArrayList<>();
        existsValue(p -> p, p -> {
            if (condition.holds(p)) {
                found.add(((RoundProcess<?, ?>) p).id());
            }
            return false;
        });
        return PidSet.of(found.toArray(Pid[]::new));
    }

    /** Whether the condition holds of the value that the term has at some process. */
    <V> boolean existsValue(Term<P, V> term, Condition<V> condition);

    /**
     * Whether the condition holds of some constant of the enum, whether or not a process has it. Claims are executed,
     * so a type with endlessly many values has no such quantifier: name the terms that can have the value instead.
     */
    default <E extends Enum<E>> boolean existsValue(Class<E> type, Condition<E> condition) {
        boolean found = false;
        // all are asked, so that whether this throws does not depend on their order
        for (E constant : type.getEnumConstants()) {
            found |= condition.holds(constant);
        }
        return found;
    }

    /**
     * The number of different values that the term has at the processes. Null and an empty option do not count, so
     * {@code g.distinct(p -> p.decision)} counts the decided values.
     */
    default int distinct(Term<P, ?> term) {
        List<Object> values = new ArrayList<>();
        existsValue(term, value -> {
            Object known = value instanceof Optional<?> option ? option.orElse(null) : value;
            if (known != null && !values.contains(known)) {
                values.add(known);
            }
            return false;
        });
        return values.size();
    }

    /** The same process as it is in this state. */
    P at(P process);

    /** The process with this identity. */
    P at(Pid pid);

    /** Whether q is in HO(p, r), r being the round that starts here. */
    boolean heard(P p, P q);

    /**
     * HO(p, r), r being the round that starts here.
     *
     * @since 0.10.0
     */
    default PidSet heardOf(P p) {
        return those(q -> heard(p, q));
    }

    /** |HO(p, r)|, r being the round that starts here. */
    int heardCount(P p);

    /**
     * Whether q is in SHO(p, r): p hears of q, and hears what q sent. Available only if an assumption says how messages
     * may be altered, as those of {@code ValueFaults} do. Otherwise every message arrives unaltered.
     */
    boolean safelyHeard(P p, P q);

    /** |SHO(p, r)|, r being the round that starts here. */
    int safelyHeardCount(P p);

    /**
     * Whether p was heard of by every process in every earlier round: it is in the kernel of each. True of all before
     * round 0. A process that is not alive may have crashed; in the model it still executes rounds. Where messages may
     * be altered, p was <em>safely</em> heard of by all: it has neither crashed nor lied.
     */
    boolean alive(P p);
}
