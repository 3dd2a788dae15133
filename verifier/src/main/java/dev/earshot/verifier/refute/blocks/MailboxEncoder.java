package dev.earshot.verifier.refute.blocks;

import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.smt.circuit.Circuit;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Computes the result of one mailbox operation at one receiver. Ties are broken as in the running code. */
final class MailboxEncoder {
    /** The equal messages of one block, or an element of a set. */
    private record Sender(long index, Proposition isReceived, Cases key, Cases weight) {}

    private final Circuit circuit;
    private final CaseArithmetic numbers;
    private final MailboxOperator operator;
    private final Cases rank;

    /** In the order in which the code prefers them. */
    private final List<Sender> senders = new ArrayList<>();

    MailboxEncoder(BlockUniverse universe, TermEncoder terms, MailboxOperator operator, List<Long> receivers) {
        this.circuit = universe.circuit;
        this.numbers = universe.numbers;
        this.operator = operator;
        Map<Var, Long> outer = TermEncoder.binding(operator.receivers(), receivers);
        this.rank = terms.value(operator.rank(), outer);
        Sort sort = operator.sender().sort();
        for (long index : universe.domain(sort)) {
            Map<Var, Long> bindings = TermEncoder.with(outer, operator.sender(), index);
            Proposition isReceived =
                    circuit.and(universe.exists(sort, index), terms.truth(operator.member(), bindings));
            if (!isReceived.equals(Proposition.FALSE)) {
                senders.add(new Sender(
                        index, isReceived, terms.value(operator.key(), bindings), universe.weight(sort, index)));
            }
        }
        if (Tie.of(operator) == Tie.LAST) {
            Collections.reverse(senders);
        }
    }

    /** The result; any value where the operation is not defined. */
    Cases result() {
        return switch (operator.kind()) {
            case MIN -> best(numbers::less, Sender::key);
            case MAX -> best(this::greater, Sender::key);
            // the key of any is its condition, and true is greater than false
            case ARG_MAX, ANY -> best(this::greater, sender -> Cases.of(sender.index()));
            case SMALLEST -> firstKey(this::reachesRank);
            case SMALLEST_MOST_OFTEN -> firstKey(this::outnumbersLargerKeys);
        };
    }

    private Proposition greater(Cases a, Cases b) {
        return numbers.less(b, a);
    }

    /** What is read from the first sender whose key no other beats. */
    private Cases best(BiFunction<Cases, Cases, Proposition> beats, Function<Sender, Cases> read) {
        if (senders.isEmpty()) {
            return Cases.ZERO;
        }
        Sender first = senders.get(0);
        Proposition isFound = first.isReceived();
        Cases key = first.key();
        Cases result = read.apply(first);
        for (Sender next : senders.subList(1, senders.size())) {
            Proposition wins = circuit.and(next.isReceived(), circuit.implies(isFound, beats.apply(next.key(), key)));
            key = numbers.choose(wins, next.key(), key);
            result = numbers.choose(wins, read.apply(next), result);
            isFound = circuit.or(isFound, next.isReceived());
        }
        return result;
    }

    /** The keys that can occur, ascending. */
    private List<Long> keys() {
        return senders.stream()
                .flatMap(sender -> sender.key().conditions().keySet().stream())
                .map(Cases::constant)
                .distinct()
                .sorted()
                .toList();
    }

    /** The smallest key that passes the test, or else the largest. */
    private Cases firstKey(Function<Long, Proposition> test) {
        List<Long> keys = keys();
        Cases result = Cases.of(keys.isEmpty() ? 0 : keys.get(keys.size() - 1));
        for (int i = keys.size() - 2; i >= 0; i--) {
            result = numbers.choose(test.apply(keys.get(i)), Cases.of(keys.get(i)), result);
        }
        return result;
    }

    private Proposition reachesRank(long key) {
        return numbers.less(sum(other -> other <= key ? 1 : 0), rank).not();
    }

    /** The first key that no larger one outnumbers is the smallest of the most frequent. */
    private Proposition outnumbersLargerKeys(long key) {
        Proposition all = Proposition.TRUE;
        for (long larger : keys()) {
            if (larger > key) {
                Cases lead = sum(other -> other == key ? 1 : other == larger ? -1 : 0);
                all = circuit.and(all, numbers.less(lead, Cases.ZERO).not());
            }
        }
        return all;
    }

    /** Adds a score for each received message, by its key. */
    private Cases sum(Function<Long, Integer> score) {
        Cases sum = Cases.ZERO;
        for (Sender sender : senders) {
            Cases scored = numbers.flatMap(
                    sender.key(), key -> numbers.plus(Cases.ZERO, score.apply(key.constant()), sender.weight()));
            sum = numbers.plus(sum, 1, numbers.choose(sender.isReceived(), scored, Cases.ZERO));
        }
        return sum;
    }
}
