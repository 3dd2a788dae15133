package dev.earshot.verifier.random.phases;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A round in which all broadcast the vote of the round before, and compute a new one from the tally of their mailbox.
 *
 * @param heard what is assumed of the size of each heard-of set
 */
record TallyRound(Rule rule, Threshold quorum, Fallback fallback, Optional<Threshold> heard, boolean isUniform) {
    /** How a mailbox gives a vote. The last two nearly are the smallest most frequent one. */
    enum Rule {
        QUORUM(""),
        MOST_OFTEN("in.smallestMostOften()"),
        MOST_OFTEN_BY_KEY("in.smallestMostOften(m -> m)"),
        SMALLEST_LEADER("in.where(m -> in.countOf(m) == most).min()"),
        LARGEST_LEADER("in.where(m -> in.countOf(m) == most).max()"),
        SMALLEST_CONTENDER("in.where(m -> in.countOf(m) + 1 >= most).min()");

        private final String choice;

        Rule(String choice) {
            this.choice = choice;
        }
    }

    /** The vote of a process whose mailbox gives none. */
    enum Fallback {
        OWN("%s"),
        ABSTAIN("Vote.C"),
        COIN("coin() ? Vote.A : Vote.B"),
        COMMON_COIN("in.commonCoin() ? Vote.A : Vote.B");

        private final String source;

        Fallback(String source) {
            this.source = source;
        }
    }

    static TallyRound random(Random random, boolean mayBeUniform) {
        List<Threshold> fractions = Threshold.FRACTIONS;
        Threshold heard = fractions.get(fractions.size() - 1 - random.nextInt(6));
        return new TallyRound(
                random.nextBoolean() ? Rule.QUORUM : Rule.values()[random.nextInt(Rule.values().length)],
                fractions.get(random.nextInt(fractions.size() - 4)),
                random.nextBoolean() ? Fallback.OWN : Fallback.values()[random.nextInt(Fallback.values().length)],
                Optional.of(heard).filter(any -> random.nextInt(6) > 0),
                mayBeUniform && random.nextInt(6) == 0);
    }

    /** The votes that a process may take, as a set of bits. */
    int outcomes(Tally mailbox, int n, int own, boolean commonCoin) {
        OptionalInt chosen = chosen(mailbox, n);
        if (chosen.isPresent()) {
            return 1 << chosen.getAsInt();
        }
        return switch (fallback) {
            case OWN -> 1 << own;
            case ABSTAIN -> 0b100;
            case COIN -> 0b011;
            case COMMON_COIN -> commonCoin ? 0b001 : 0b010;
        };
    }

    private OptionalInt chosen(Tally mailbox, int n) {
        if (rule == Rule.QUORUM) {
            return IntStream.of(0, 1)
                    .filter(vote -> quorum.isPassed(mailbox.of(vote), n))
                    .findFirst();
        }
        if (!quorum.isPassed(mailbox.size(), n)) {
            return OptionalInt.empty();
        }
        int most = Math.max(mailbox.a(), Math.max(mailbox.b(), mailbox.c()));
        int least = rule == Rule.SMALLEST_CONTENDER ? Math.max(1, most - 1) : most;
        IntStream candidates = IntStream.range(0, Tally.VOTES).filter(vote -> mailbox.of(vote) >= least);
        return rule == Rule.LARGEST_LEADER ? candidates.max() : candidates.min();
    }

    /** The class of the round with this number, counted from 1. */
    String source(int number) {
        String before = "vote" + (number - 1);
        String after = "vote" + number;
        String choice = rule == Rule.QUORUM
                ? "if %s { %s = Vote.A; } else if %s { %2$s = Vote.B; }"
                        .formatted(
                                quorum.source("in.countOf(Vote.A)", "n()"),
                                after,
                                quorum.source("in.countOf(Vote.B)", "n()"))
                : "if %s { %s %s = %s; }"
                        .formatted(
                                quorum.source("in.size()", "n()"),
                                rule.choice.contains("most)")
                                        ? "int most = in.countOf(in.maxBy(m -> in.countOf(m)));"
                                        : "",
                                after,
                                rule.choice);
        return """
                final class Round%d extends Round<Vote> {
                    @Override public void send(Outbox<Vote> out) { out.broadcast(%s); }
                    @Override public void update(Mailbox<Vote> in) { %s else { %s = %s; } }
                }
                """.formatted(number, before, choice, after, fallback.source.formatted(before));
    }

    /** The statements that assume something of the round with this number. */
    String assumptions(String protocol, int number) {
        String where = ".in(Round" + number + ".class);\n";
        return heard.map(size -> "spec.assume(\"heard %d\", g -> g.forAll(p -> %s))%s"
                                .formatted(number, size.source("g.heardCount(p)", "g.n()"), where))
                        .orElse("")
                + (isUniform
                        ? "spec.assume(\"uniform %d\", PerRound.<%s>uniform().claim())%s"
                                .formatted(number, protocol, where)
                        : "");
    }
}
