package dev.earshot.verifier.random.phases;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Which tallies a phase can turn into which, in a group of one size. Processes with the same vote are alike, so a round
 * is described by the <em>options</em> of each vote: the set of votes that its holders may take, in three bits.
 */
final class TallyOracle {
    private final int n;
    private final List<Tally> tallies;
    private final int altered;

    /** By the index of a tally of inputs, the indices of the tallies at the end of the phase. */
    private final List<BitSet> ends = new ArrayList<>();

    /** @param altered how many messages of each mailbox may be altered */
    TallyOracle(List<TallyRound> rounds, int altered, int n) {
        this.n = n;
        this.tallies = Tally.ofSize(n);
        this.altered = altered;
        ends.addAll(successors(rounds.get(0)));
        for (TallyRound round : rounds.subList(1, rounds.size())) {
            List<BitSet> next = successors(round);
            ends.replaceAll(reached -> {
                BitSet all = new BitSet();
                reached.stream().forEach(tally -> all.or(next.get(tally)));
                return all;
            });
        }
    }

    int n() {
        return n;
    }

    /** Whether a phase can lead to such a tally, from one with such a count of the vote. */
    boolean leads(int vote, IntPredicate from, Predicate<Tally> to) {
        BitSet reached = new BitSet();
        for (int i = 0; i < tallies.size(); i++) {
            if (from.test(tallies.get(i).of(vote))) {
                reached.or(ends.get(i));
            }
        }
        return reached.stream().mapToObj(tallies::get).anyMatch(to);
    }

    private List<BitSet> successors(TallyRound round) {
        List<BitSet> successors = new ArrayList<>();
        tallies.forEach(any -> successors.add(new BitSet()));
        for (boolean commonCoin : List.of(false, true)) {
            Map<Integer, List<Tally>> mailboxes = mailboxesByOptions(round, commonCoin);
            for (int i = 0; i < tallies.size(); i++) {
                Tally sent = tallies.get(i);
                Set<Integer> cases = new HashSet<>();
                mailboxes.forEach((options, alike) -> {
                    if (alike.stream().anyMatch(mailbox -> mailbox.beyond(sent) <= altered)) {
                        cases.add(options);
                    }
                });
                for (int options :
                        round.isUniform() ? cases : Set.of(cases.stream().reduce(0, (a, b) -> a | b))) {
                    successors.get(i).or(distributions(sent, options));
                }
            }
        }
        return successors;
    }

    private Map<Integer, List<Tally>> mailboxesByOptions(TallyRound round, boolean commonCoin) {
        Map<Integer, List<Tally>> mailboxes = new HashMap<>();
        for (int size = 0; size <= n; size++) {
            if (round.heard().isEmpty() || round.heard().get().isPassed(size, n)) {
                for (Tally mailbox : Tally.ofSize(size)) {
                    int options = 0;
                    for (int own = 0; own < Tally.VOTES; own++) {
                        options |= round.outcomes(mailbox, n, own, commonCoin) << (Tally.VOTES * own);
                    }
                    mailboxes.computeIfAbsent(options, any -> new ArrayList<>()).add(mailbox);
                }
            }
        }
        return mailboxes;
    }

    /** By Hall's theorem: each set of votes must have room for the processes that have no option outside it. */
    private BitSet distributions(Tally before, int options) {
        BitSet possible = new BitSet();
        possible.set(0, tallies.size());
        for (int votes = 0; votes < 0b111; votes++) {
            int confined = 0;
            for (int own = 0; own < Tally.VOTES; own++) {
                confined += ((options >> (Tally.VOTES * own)) & 0b111 & ~votes) == 0 ? before.of(own) : 0;
            }
            for (int i = 0; confined > 0 && i < tallies.size(); i++) {
                if (room(tallies.get(i), votes) < confined) {
                    possible.clear(i);
                }
            }
        }
        return possible;
    }

    private static int room(Tally tally, int votes) {
        return (votes & 1) * tally.a() + ((votes >> 1) & 1) * tally.b() + (votes >> 2) * tally.c();
    }
}
