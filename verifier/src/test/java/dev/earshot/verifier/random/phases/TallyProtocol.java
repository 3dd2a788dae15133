package dev.earshot.verifier.random.phases;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A protocol of two to four rounds, each phase of which starts from the inputs again. So a claim about the end of a phase
 * is inductive by itself exactly if it is true. The claims lie on both sides of the border between true and false.
 */
final class TallyProtocol {
    private static final int LARGEST_GROUP = 20;
    private static final int CONCLUSIONS = 2;

    /** What a claim says of the last votes. */
    private enum Conclusion {
        SOMEBODY_KEEPS_IT,
        ALL_KEEP_IT,
        AS_MANY_KEEP_IT,
        NOBODY_OPPOSES,
        VOTES_AGREE
    }

    /**
     * If so many processes have an input, then the conclusion holds at the start of each later phase.
     *
     * @param firstFailure the smallest group in which that is false; empty if there is none up to the largest
     */
    record Claim(String name, String source, OptionalInt firstFailure) {}

    private final String name;
    private final int altered;
    private final List<TallyRound> rounds;
    private final List<TallyOracle> groups;
    private final List<Claim> claims = new ArrayList<>();

    TallyProtocol(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        name = "Tallies" + seed;
        altered = random.nextInt(4) == 0 ? 1 : 0;
        rounds = Stream.generate(() -> TallyRound.random(random, altered == 0))
                .limit(2 + random.nextInt(3))
                .toList();
        groups = IntStream.rangeClosed(1, LARGEST_GROUP)
                .mapToObj(n -> new TallyOracle(rounds, altered, n))
                .toList();
        List<List<Claim>> borders = new ArrayList<>();
        for (Conclusion conclusion : Conclusion.values()) {
            borders.add(border(random.nextInt(2), conclusion));
        }
        Collections.shuffle(borders, random);
        borders.sort(Comparator.comparing(border -> -border.size()));
        borders.subList(0, CONCLUSIONS).forEach(claims::addAll);
    }

    String name() {
        return name;
    }

    List<Claim> claims() {
        return claims;
    }

    /** The true claim with the smallest fraction, and of its false neighbours the one that fails last; or neither. */
    private List<Claim> border(int vote, Conclusion conclusion) {
        List<Threshold> fractions = Threshold.FRACTIONS;
        for (int i = 0; i < fractions.size(); i++) {
            Threshold inputs = fractions.get(i).plus(i + 1 < fractions.size() ? altered : 0);
            Claim holding = claim(vote, inputs, conclusion);
            if (holding.firstFailure().isEmpty()) {
                Threshold smaller = fractions.get(Math.max(0, i - 1)).plus(altered);
                return Stream.of(inputs.plus(-1), smaller, smaller.plus(1))
                        .map(weaker -> claim(vote, weaker, conclusion))
                        .filter(it -> it.firstFailure().isPresent())
                        .max(Comparator.comparing(it -> it.firstFailure().getAsInt()))
                        .map(failing -> List.of(holding, failing))
                        .orElse(List.of());
            }
        }
        return List.of();
    }

    private Claim claim(int vote, Threshold inputs, Conclusion conclusion) {
        OptionalInt firstFailure = groups.stream()
                .filter(group -> group.leads(
                        vote, count -> inputs.isPassed(count, group.n()), end -> !holds(conclusion, vote, inputs, end)))
                .mapToInt(TallyOracle::n)
                .findFirst();
        IntFunction<String> last = it -> count(rounds.size(), it);
        String concluded = switch (conclusion) {
            case SOMEBODY_KEEPS_IT -> last.apply(vote) + " > 0";
            case ALL_KEEP_IT -> "g.forAll(p -> p.vote%d == %s)".formatted(rounds.size(), Tally.source(vote));
            case AS_MANY_KEEP_IT -> inputs.source(last.apply(vote), "g.n()");
            case NOBODY_OPPOSES -> "g.none(p -> p.vote%d == %s)".formatted(rounds.size(), Tally.source(1 - vote));
            case VOTES_AGREE -> last.apply(0) + " == 0 || " + last.apply(1) + " == 0";
        };
        return new Claim(
                conclusion + (firstFailure.isPresent() ? ", false" : ", true"),
                "g -> g.phase() == 0 || !%s || %s".formatted(inputs.source(count(0, vote), "g.n()"), concluded),
                firstFailure);
    }

    private static boolean holds(Conclusion conclusion, int vote, Threshold inputs, Tally end) {
        return switch (conclusion) {
            case SOMEBODY_KEEPS_IT -> end.of(vote) > 0;
            case ALL_KEEP_IT -> end.of(vote) == end.size();
            case AS_MANY_KEEP_IT -> inputs.isPassed(end.of(vote), end.size());
            case NOBODY_OPPOSES -> end.of(1 - vote) == 0;
            case VOTES_AGREE -> end.a() == 0 || end.b() == 0;
        };
    }

    private static String count(int round, int vote) {
        return "g.count(p -> p.vote%d == %s)".formatted(round, Tally.source(vote));
    }

    String source() {
        String statements = (altered > 0 ? "spec.assume(ValueFaults.atMostAltered(p -> " + altered + "));\n" : "")
                + ofRounds("", number -> rounds.get(number - 1).assumptions(name, number))
                + claims.stream()
                        .map(claim -> "spec.invariant(\"%s\", %s).after(Round%d.class);\n"
                                .formatted(claim.name(), claim.source(), rounds.size()))
                        .collect(Collectors.joining());
        return """
                import dev.earshot.specs.*;
                import dev.earshot.specs.heardof.*;
                import java.util.*;

                public final class %1$s extends RoundProcess<%1$s.Vote, Integer> {
                    public enum Vote { A, B, C }
                    Vote vote0, %2$s;
                    @Override protected void init(Vote input) { vote0 = input; }
                    @Override protected Optional<Integer> output() { return Optional.empty(); }
                    @Override protected List<Round<?>> rounds() { return List.of(%3$s); }
                    %4$s
                    static final class Claims implements Specification<%1$s> {
                        @Override public void specify(Spec<%1$s> spec) {
                            %5$s
                        }
                    }
                }
                """.formatted(
                        name,
                        ofRounds(", ", number -> "vote" + number + " = Vote.C"),
                        ofRounds(", ", number -> "new Round" + number + "()"),
                        ofRounds("", number -> rounds.get(number - 1).source(number)),
                        statements);
    }

    private String ofRounds(String separator, IntFunction<String> text) {
        return IntStream.rangeClosed(1, rounds.size()).mapToObj(text).collect(Collectors.joining(separator));
    }
}
