package dev.earshot.verifier.pipeline.derivation.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Writes a condition on a round in words, and as the arguments of {@code when}. */
public final class ConditionText {
    /** The largest denominator with which a threshold is written as a share of n. */
    private static final int LARGEST_DENOMINATOR = 12;

    /** One call of {@code when}. */
    private record Conjunct(String words, String java) {
        /** One for which {@code PerRound} has no predicate. */
        static Conjunct ofEach(String words, String holdsOfP) {
            return new Conjunct(words, '"' + words + "\", g -> g.forAll(p -> " + holdsOfP + ")");
        }
    }

    /** More than this share of n. */
    private record Share(int numerator, int denominator) {
        String words() {
            return "more than " + (numerator == 1 ? "" : numerator) + "n/" + denominator;
        }

        String arguments() {
            return "(" + numerator + ", " + denominator + ")";
        }
    }

    private final ConditionOrder order;
    private final String coordinator;
    private final UnaryOperator<String> parameters;

    /**
     * @param coordinator Java for the coordinator of {@code p}
     * @param parameters gives Java for a parameter of {@code p}
     */
    ConditionText(ConditionOrder order, String coordinator, UnaryOperator<String> parameters) {
        this.order = order;
        this.coordinator = coordinator;
        this.parameters = parameters;
    }

    /** As in "the coordinator hears a majority". */
    public String words(RoundCondition condition) {
        List<String> words = conjuncts(condition).stream().map(Conjunct::words).toList();
        return words.isEmpty() ? "no condition" : String.join(", and ", words);
    }

    /** The arguments of each call of {@code when}. */
    public List<String> java(RoundCondition condition) {
        return conjuncts(condition).stream().map(Conjunct::java).toList();
    }

    private List<Conjunct> conjuncts(RoundCondition closed) {
        RoundCondition condition = order.shortest(closed);
        List<CountThreshold> ofEach = new ArrayList<>(among(condition.each(), CountThreshold.class));
        List<Conjunct> conjuncts = new ArrayList<>();
        if (condition.isUniform()) {
            Optional<CountThreshold> joined =
                    ofEach.stream().filter(it -> share(it).isPresent()).findFirst();
            joined.ifPresent(ofEach::remove);
            conjuncts.add(joined.map(it -> new Conjunct(
                            "all hear the same set, of " + amount(it),
                            "PerRound.uniformMoreThan" + share(it).orElseThrow().arguments()))
                    .orElse(new Conjunct("all hear the same set", "PerRound.uniform()")));
        }
        ofEach.forEach(it -> conjuncts.add(eachHears(it)));
        among(condition.coordinator(), CountThreshold.class).forEach(it -> conjuncts.add(coordinatorHears(it)));
        among(condition.kernel(), CountThreshold.class).forEach(it -> conjuncts.add(heardByAll(it)));
        conjuncts.addAll(ofQuorums(condition.each(), "each hears %s", "g.heardOf(p)"));
        conjuncts.addAll(
                ofQuorums(condition.coordinator(), "the coordinator hears %s", "g.heardOf(g.at(" + coordinator + "))"));
        conjuncts.addAll(
                ofQuorums(condition.kernel(), "all have %s in common", "g.those(y -> g.forAll(z -> g.heard(z, y)))"));
        if (condition.hearsCoordinator()) {
            conjuncts.add(new Conjunct(
                    "all hear the coordinator", "PerRound.coordinatorHeardByAll(p -> " + coordinator + ")"));
        }
        return conjuncts;
    }

    private <T extends Threshold> List<T> among(int bits, Class<T> kind) {
        return order.among(bits).stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** @param set Java for the set that must be a quorum; it binds none of the names that a quorum's test may */
    private List<Conjunct> ofQuorums(int bits, String words, String set) {
        return among(bits, QuorumThreshold.class).stream()
                .map(it -> Conjunct.ofEach(words.replace("%s", it.words()), it.java(set)))
                .toList();
    }

    private Conjunct eachHears(CountThreshold threshold) {
        String words = "each hears " + amount(threshold);
        Map<CountThreshold, String> named = Map.of(
                CountThreshold.ALL,
                "complete()",
                CountThreshold.MAJORITY,
                "majority()",
                CountThreshold.SOME,
                "nonEmpty()");
        return Optional.ofNullable(named.get(threshold))
                .or(() -> share(threshold).map(share -> "moreThan" + share.arguments()))
                .map(predicate -> new Conjunct(words, "PerRound." + predicate))
                .orElseGet(() -> Conjunct.ofEach(words, threshold.java("g.heardCount(p)", parameters)));
    }

    private Conjunct coordinatorHears(CountThreshold threshold) {
        String words = "the coordinator hears " + amount(threshold);
        return threshold.equals(CountThreshold.MAJORITY)
                ? new Conjunct(words, "PerRound.coordinatorHearsMajority(p -> " + coordinator + ")")
                : Conjunct.ofEach(words, threshold.java("g.heardCount(g.at(" + coordinator + "))", parameters));
    }

    private Conjunct heardByAll(CountThreshold threshold) {
        return threshold.equals(CountThreshold.SOME)
                ? new Conjunct("some process is heard by all", "PerRound.nonEmptyKernel()")
                : Conjunct.ofEach(
                        "all have " + amount(threshold) + " in common",
                        threshold.java("g.count(q -> g.forAll(r -> g.heard(r, q)))", parameters));
    }

    private static String amount(CountThreshold threshold) {
        Map<CountThreshold, String> named = Map.of(
                CountThreshold.ALL, "all", CountThreshold.MAJORITY, "a majority", CountThreshold.SOME, "at least one");
        return Optional.ofNullable(named.get(threshold))
                .or(() -> share(threshold).map(Share::words))
                .orElseGet(threshold::words);
    }

    private static Optional<Share> share(CountThreshold threshold) {
        return IntStream.rangeClosed(1, LARGEST_DENOMINATOR)
                .boxed()
                .flatMap(denominator -> IntStream.range(0, denominator).mapToObj(it -> new Share(it, denominator)))
                .filter(share ->
                        threshold.isAlwaysAlike(CountThreshold.fraction(share.numerator(), share.denominator())))
                .findFirst();
    }
}
