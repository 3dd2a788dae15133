package dev.earshot.verifier.validation;

import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Coin;
import dev.earshot.verifier.logic.transition.RoundRelation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives operators the results that the code gets, and coins the outcomes that it is given. */
final class Choices {
    private final Var process;

    /** Those that have no outcome in the structure yet. */
    private final List<Coin> coins;

    private final World world;
    private final List<List<Boolean>> tosses;
    private final int[] used;
    private final int[] tossed;
    private final Set<Function> pending = new HashSet<>();
    private final Set<Function> ofStateAlone = new HashSet<>();
    private Structure structure;
    private Value searched;
    private int attempt;
    private long combinations = 1;

    /** @param process the variable for the process that executes the code */
    Choices(Var process, List<Coin> coins, World world) {
        this.coins = new ArrayList<>(coins);
        this.process = process;
        this.world = world;
        this.tosses = new ArrayList<>();
        this.used = new int[world.n];
        this.tossed = new int[world.n];
        for (int p = 0; p < world.n; p++) {
            tosses.add(world.tosses(p, coins.size()));
        }
    }

    /** The same for another form of the code that runs with the first one's coins. */
    Choices(Var process, List<Coin> coins, Choices first) {
        this.coins = new ArrayList<>(coins);
        this.process = process;
        this.world = first.world;
        this.tosses = first.tosses;
        this.used = first.used;
        this.tossed = new int[world.n];
    }

    /** The structure with the results of the operators of {@code send}. Nothing is drawn if there are none. */
    static Structure ofSenders(RoundRelation round, World world, Structure before) {
        List<MailboxOperator> operators = round.operatorsOfSend();
        return operators.isEmpty() ? before : new Choices(round.process(), List.of(), world).made(before, operators);
    }

    /** The outcomes that were drawn, for the code. */
    Coins coins() {
        return (p, round) ->
                round < Coins.INIT ? commonCoin() : tosses.get(p.index()).get(used[p.index()]++);
    }

    /** An outcome was drawn for it as for the others, so the last one is not used otherwise. */
    private boolean commonCoin() {
        return tosses.get(0).get(tosses.get(0).size() - 1);
    }

    /** Compares how many coins the code has tossed. */
    void compareTosses(int p, Compared comparison) {
        comparison.equal(used[p], () -> tossed[p], "the number of coins tossed by p%s", p);
    }

    /** The structure with the results of all operators and coins; each after those that it depends on. */
    Structure made(Structure before, List<MailboxOperator> allOperators) {
        List<MailboxOperator> operators = new ArrayList<>(allOperators);
        structure = before;
        operators.forEach(operator -> pending.add(operator.function()));
        coins.forEach(coin -> pending.add(coin.function()));
        while (!operators.isEmpty() || !coins.isEmpty()) {
            MailboxOperator ready = operators.stream()
                    .filter(operator ->
                            isKnown(operator.member()) && isKnown(operator.key()) && isKnown(operator.rank()))
                    .findFirst()
                    .orElse(null);
            if (ready != null) {
                operators.remove(ready);
                choose(ready);
            } else {
                toss(coins.remove(0));
            }
        }
        return structure;
    }

    private boolean isKnown(Term term) {
        return Collections.disjoint(pending, world.choicesIn(term));
    }

    private void toss(Coin coin) {
        Structure.Builder builder = structure.toBuilder();
        if (coin.function().parameters().isEmpty()) {
            pending.remove(coin.function());
            structure =
                    builder.set(coin.function(), new Value.Truth(commonCoin())).build();
            return;
        }
        for (int p : world.watched) {
            Map<Var, Value> self = Map.of(process, new Value.Process(p));
            boolean made = JavaValues.truth(Evaluator.evaluate(coin.when(), structure, self));
            boolean outcome = made ? tosses.get(p).get(tossed[p]++) : world.random.nextBoolean();
            builder.set(coin.function(), List.of(new Value.Process(p)), new Value.Truth(outcome));
        }
        pending.remove(coin.function());
        structure = builder.build();
    }

    private void choose(MailboxOperator operator) {
        Structure.Builder builder = structure.toBuilder();
        if (operator.receivers().size() > 1) {
            builder.computed(
                    operator.function(), at -> result(operator, CollectionConverter.binding(operator.receivers(), at)));
        } else {
            (isOfStateAlone(operator) ? structure.domain(Sort.PID) : watched())
                    .forEach(p -> builder.set(
                            operator.function(),
                            List.of(p),
                            result(operator, Map.of(operator.receivers().get(0), p))));
        }
        pending.remove(operator.function());
        structure = builder.build();
    }

    /** Whether it may be an operator of {@code send}. A process that is watched needs its result at all senders. */
    private boolean isOfStateAlone(MailboxOperator operator) {
        boolean isOfState = !operator.isChoice()
                && operator.sender().sort() != Sort.PID
                && ofStateAlone.containsAll(world.choicesIn(operator.member()))
                && ofStateAlone.containsAll(world.choicesIn(operator.key()))
                && Stream.of(operator.member(), operator.key())
                        .flatMap(it -> Rewriting.functions(it).stream())
                        .noneMatch(it -> it.role() == Role.HEARD || it.role() == Role.ENVIRONMENT);
        return isOfState && ofStateAlone.add(operator.function());
    }

    private List<Value> watched() {
        return Arrays.stream(world.watched).<Value>mapToObj(Value.Process::new).toList();
    }

    /** What the mailbox gives, of the lowest process where it is free to choose; anything if it is not defined. */
    private Value result(MailboxOperator operator, Map<Var, Value> variables) {
        List<Value> senders = new ArrayList<>();
        List<Value> keys = new ArrayList<>();
        Map<Var, Value> of = new HashMap<>(variables);
        for (Value q : structure.domain(operator.sender().sort())) {
            of.put(operator.sender(), q);
            if (JavaValues.truth(Evaluator.evaluate(operator.member(), structure, of))) {
                senders.add(q);
                keys.add(Evaluator.evaluate(operator.key(), structure, of));
            }
        }
        if (operator.kind() == MailboxOperator.Kind.SMALLEST) {
            long k = rank(Evaluator.evaluate(operator.rank(), structure, variables));
            keys.sort(Comparator.comparingLong(Choices::rank));
            return 1 <= k && k <= keys.size()
                    ? keys.get((int) k - 1)
                    : world.universe.random(operator.function().result(), int.class);
        }
        int best = -1;
        for (int i = 0; i < keys.size(); i++) {
            if (best < 0
                    ? operator.kind() != MailboxOperator.Kind.ANY || JavaValues.truth(keys.get(i))
                    : better(operator, keys, i, best)) {
                best = i;
            }
        }

        if (best < 0) {
            return world.universe.random(operator.function().result(), int.class);
        }
        if (!operator.isChoice()) {
            return keys.get(best);
        }
        Value bestKey = keys.get(best);
        List<Value> tied = IntStream.range(0, keys.size())
                .filter(i -> keys.get(i).equals(bestKey))
                .mapToObj(senders::get)
                .toList();
        return tied.get(
                switch (Tie.of(operator)) {
                    case FIRST -> 0;
                    case LAST -> tied.size() - 1;
                    case UNKNOWN -> variables.get(operator.receivers().get(0)).equals(searched) ? take(tied.size()) : 0;
                });
    }

    /** Takes one digit of the attempt. */
    private int take(int options) {
        int digit = (int) (attempt / combinations % options);
        combinations = Math.min(combinations * options, Integer.MAX_VALUE);
        return digit;
    }

    /** The same with one combination, by its number, of the choices of p that no order determines. */
    Choices trying(int p, int combination, List<Coin> allCoins) {
        Choices other = new Choices(process, allCoins, this);
        other.searched = new Value.Process(p);
        other.attempt = combination;
        return other;
    }

    /** How many combinations the choices that were made have. */
    long combinations() {
        return combinations;
    }

    private static boolean better(MailboxOperator operator, List<Value> keys, int candidate, int best) {
        long one = rank(keys.get(candidate));
        long two = rank(keys.get(best));
        return switch (operator.kind()) {
            case MIN -> one < two;
            case MAX, ARG_MAX -> one > two;
            case ANY -> false;
            case SMALLEST -> throw new AssertionError("a rank is found by sorting");
            case SMALLEST_MOST_OFTEN -> {
                long oftener = count(keys, keys.get(candidate)) - count(keys, keys.get(best));
                yield oftener > 0 || oftener == 0 && one < two;
            }
        };
    }

    private static long count(List<Value> keys, Value key) {
        return Collections.frequency(keys, key);
    }

    private static long rank(Value value) {
        if (value instanceof Value.Int integer) {
            return integer.value();
        }
        if (value instanceof Value.Element element) {
            return element.rank();
        }
        return value instanceof Value.Constant constant ? constant.index() : ((Value.Truth) value).value() ? 1 : 0;
    }
}
