package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.infer.clauses.ConjectureList.Test;
import dev.earshot.verifier.infer.clauses.RoundHints.Vote;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The conjectures about votes. A vote is a value with a number, its ballot: two fields, two components of a record, or
 * an entry of a map from ballots.
 *
 * <p>For example, a round that sends {@code (x, ts)} and takes the message with the largest {@code ts} under a guard
 * {@code 2 * size > n} suggests the lock: if p holds another
 * x than q decided, more than n/2 processes have a larger timestamp than p.
 */
final class VoteConjectures {
    /** A proposal or a vote, and the test whether p has one. */
    private record Offer(Test isMade, Slot value, Slot ballot) {}

    private final RoundHints hints;
    private final StateAccessPaths parts;
    private final ConjectureList list;
    private final Map<Vote, List<Offer>> offers = new HashMap<>();

    VoteConjectures(RoundHints hints, StateAccessPaths parts, ConjectureList list) {
        this.hints = hints;
        this.parts = parts;
        this.list = list;
    }

    /** That q has a later vote than p. */
    private static Test later(Slot ballot) {
        return ballot.isKey() ? Test.of(StateSlots.largerKey(ballot)) : Test.below(ballot, ballot);
    }

    /** That q has a vote with the ballot of p. */
    private static Test asRecent(Slot ballot) {
        return ballot.isKey() ? Test.present(ballot).ofQ() : Test.same(ballot, ballot);
    }

    /** The premise without which a slot that is a key is no slot of p; any other brings its own guard. */
    private static Test inUse(Slot slot) {
        return slot.isKey() ? Test.present(slot) : Test.ALWAYS;
    }

    private void quorums(List<Test> premises, Test member) {
        hints.quorums(list, member).forEach(quorum -> list.implies(premises, quorum));
    }

    private static List<Test> with(List<Test> premises, Test... more) {
        return Stream.concat(premises.stream(), Stream.of(more)).toList();
    }

    /** No choice by the largest ballot can take another value than the one that q holds. */
    void locks(Slot value, Test condition, Slot chosen, Slot ballot) {
        list.begin(ConjectureFamily.LOCKS);
        Test later = later(ballot);
        List<Test> differs =
                List.of(condition.ofQ(), inUse(chosen), Test.same(chosen, value).not());
        List<Test> settled = List.of(condition.ofQ(), Test.present(value).ofQ());
        if (!hints.isPlurality(chosen)) {
            // else it fails at a tie of ballots, which no small group shows if its quorums take all processes
            quorums(differs, later);
            if (chosen.keys().isEmpty() && !chosen.isKey() && !ballot.isKey()) {
                oneQuorum(settled, Test.same(chosen, value), later);
            }
        }
        list.begin(ConjectureFamily.LOCKS_WITHOUT_VALUE);
        // a sender without a value has a ballot too, which must not win either
        for (Term exists : parts.guard(chosen.term()).operands(Operator.AND)) {
            hints.conditions.stream().filter(it -> it.term().equals(exists)).forEach(holds -> {
                List<Test> lacks = with(settled, holds.not());
                quorums(lacks, later);
                for (int threshold : hints.thresholds(later)) {
                    list.implies(
                            lacks,
                            new Count.Quorum(
                                    threshold,
                                    list.surely(later),
                                    list.surely(asRecent(ballot)),
                                    list.surely(holds.ofQ())));
                }
                hints.conditionsOf(chosen).forEach(its -> list.implies(with(settled, its), holds));
                list.implies(List.of(holds.not(), holds.ofQ()), later);
            });
        }
        waysToDecide(value, condition, chosen, ballot, differs);
        list.begin(ConjectureFamily.OFFER_LOCKS);
        for (Offer offer : hints.isClaimed(value) ? offers(new Vote(chosen, ballot)) : List.<Offer>of()) {
            quorums(
                    List.of(
                            condition.ofQ(),
                            offer.isMade(),
                            Test.same(offer.value(), value).not()),
                    Test.below(offer.ballot(), ballot));
            if (!offer.value().keys().isEmpty()) {
                // a leader may still fill a slot for which it has no proposal
                List<Integer> has = List.of(list.surely(Test.same(offer.value(), value)));
                hints.quorums(list, Test.below(offer.ballot(), ballot))
                        .forEach(quorum -> list.add(with(settled, offer.isMade()), has, List.of(quorum)));
            }
        }
    }

    /** The lock with one quorum for all that disagree. It is cheaper, so the other form serves keys and exceptions. */
    private void oneQuorum(List<Test> premises, Test agrees, Test later) {
        for (int threshold : hints.thresholdsOn(later)) {
            for (Test range : hints.quorumRanges()) {
                int among = range.equals(Test.ALWAYS) ? Count.Quorum.NONE : list.surely(range);
                list.implies(premises, new Count.Lock(threshold, among, list.surely(later), list.ifPresent(agrees)));
            }
        }
    }

    private Count ahead(int threshold, Slot value, Slot chosen, Slot ballot) {
        return new Count.Ahead(
                threshold,
                list.surely(later(ballot)),
                list.surely(asRecent(ballot)),
                list.surely(Test.held(value, chosen)));
    }

    /**
     * A ballot without a coordinator has several values, so a decision in it takes a larger quorum. The lock is then one
     * of two, each with its threshold, and the usual one holds of the other ballots.
     */
    private void waysToDecide(Slot value, Test condition, Slot chosen, Slot ballot, List<Test> differs) {
        list.begin(ConjectureFamily.WAYS_TO_DECIDE);
        Test later = later(ballot);
        Test voted = hints.hasMoved(ballot);
        List<Integer> thresholds = hints.thresholds(later);
        for (int fast : thresholds) {
            list.implies(differs, ahead(fast, value, chosen, ballot));
            for (int classic : thresholds) {
                if (classic == fast) {
                    continue;
                }
                list.add(
                        differs,
                        List.of(),
                        List.of(list.quorum(classic, Test.ALWAYS, later), ahead(fast, value, chosen, ballot)));
                // the fast vote may be in a field of its own
                for (Slot first : sentLike(value)) {
                    hints.ranges.forEach(range -> list.add(
                            List.of(condition, Test.present(value)),
                            List.of(),
                            List.of(
                                    list.quorum(classic, range, voted.ofQ()),
                                    list.quorum(fast, range, Test.held(value, first)))));
                }
            }
        }
        for (Test kind : thresholds.size() > 1 ? hints.conditions : List.<Test>of()) {
            Set<Function> read = Rewriting.functions(kind.term());
            if (read.contains(ballot.function()) && !read.contains(Vocabulary.PHASE)) {
                quorums(with(differs, kind), later);
                quorums(with(differs, kind.not()), later);
            }
        }
    }

    private List<Slot> sentLike(Slot value) {
        return hints.values.stream()
                .filter(it ->
                        hints.isSent(it) && it.term().sort().equals(value.term().sort()))
                .toList();
    }

    /** What holds of a vote, whether or not anybody has decided. */
    void ballots(Slot value) {
        for (Slot ballot : hints.ballotsOf(value)) {
            promises(value, ballot);
            if (hints.isSent(value)) {
                offered(new Vote(value, ballot));
            }
        }
    }

    /** A quorum has promised the ballot of a vote. If a later vote differs, a quorum has left that ballot without voting. */
    private void promises(Slot value, Slot ballot) {
        list.begin(ConjectureFamily.PROMISES);
        Test voted = hints.hasMoved(ballot);
        for (Slot promised : promisesOf(ballot)) {
            quorums(List.of(voted), Test.atMost(ballot, promised));
            abandoned(with(overruled(value, ballot), voted), ballot, ballot, promised);
        }
    }

    private List<Slot> promisesOf(Slot ballot) {
        return hints.numbers.stream().filter(it -> hints.mayPromise(it, ballot)).toList();
    }

    /** Under the premises, a quorum has promised more than the old ballot of p, and has no vote in it. */
    private void abandoned(List<Test> premises, Slot old, Slot ballot, Slot promised) {
        int beyond = list.surely(Test.below(old, promised));
        int abstains = list.ifPresent((old.equals(ballot) ? asRecent(ballot) : Test.same(old, ballot)).not());
        for (int threshold : hints.thresholds(later(ballot))) {
            list.implies(premises, new Count.Quorum(threshold, Count.Quorum.NONE, beyond, abstains));
        }
    }

    /** The proposals that may become this vote, under each flag that may say whether there is one. */
    private List<Offer> offers(Vote vote) {
        return offers.computeIfAbsent(vote, this::possibleOffers);
    }

    private List<Offer> possibleOffers(Vote vote) {
        boolean hasOwnBallot = vote.value().keys().equals(vote.ballot().keys())
                && !vote.value().isKey()
                && !vote.ballot().isKey()
                && hints.ballotsOf(vote.value()).contains(vote.ballot());
        List<Offer> possible = new ArrayList<>();
        for (Vote sent : hasOwnBallot ? hints.offersFor(vote) : List.<Vote>of()) {
            hints.conditionsOf(sent.value()).stream()
                    .filter(it -> Rewriting.functions(it.term()).stream().noneMatch(read -> read.result() == Sort.INT))
                    .map(it -> it.equals(Test.ALWAYS) ? Test.present(sent.value()) : it)
                    .forEach(isMade -> possible.add(new Offer(isMade, sent.value(), sent.ballot())));
        }
        return possible;
    }

    /** A proposal that its leader keeps for a later phase may still become a vote, so it obeys the same rules. */
    private void offered(Vote vote) {
        Offer cast = new Offer(hints.hasMoved(vote.ballot()), vote.value(), vote.ballot());
        for (Offer offer : offers(vote)) {
            list.begin(ConjectureFamily.OFFERS);
            for (List<Offer> pair : List.of(List.of(offer, cast), List.of(cast, offer), List.of(offer, offer))) {
                Offer older = pair.get(0);
                Offer newer = pair.get(1);
                List<Test> both = List.of(older.isMade(), newer.isMade().ofQ());
                Test agrees = Test.same(older.value(), newer.value());
                list.implies(with(both, Test.same(older.ballot(), newer.ballot())), agrees);
                for (Slot promised : promisesOf(vote.ballot())) {
                    abandoned(
                            with(both, Test.atMost(older.ballot(), newer.ballot()), agrees.not()),
                            older.ballot(),
                            vote.ballot(),
                            promised);
                }
            }
            promisesOf(vote.ballot())
                    .forEach(promised -> quorums(List.of(offer.isMade()), Test.atMost(offer.ballot(), promised)));
        }
    }

    /** That q has a vote for another value than p, in the same ballot or a later one. */
    private static List<Test> overruled(Slot value, Slot ballot) {
        return ballot.isKey()
                ? List.of(Test.of(StateSlots.overruled(ballot, value)))
                : List.of(Test.atMost(ballot, ballot), Test.same(value, value).not());
    }

    /**
     * Each process votes for one candidate in a term, so a term has one winner. A quorum has voted for a leader, or has gone
     * on to later terms. If a term is in use, a quorum has voted in it, and not for anybody who is still a candidate.
     * A voter is ahead of its candidate only by what it has got in that term.
     */
    void elections(Slot choice) {
        list.begin(ConjectureFamily.ELECTIONS);
        Test isForP = Test.of(Terms.eq(choice.ofQ().term(), ClauseGrammar.P));
        for (Slot term : hints.ballotsOf(choice)) {
            List<Slot> used = promisesOf(term);
            for (Test role : hints.conditionsOf(choice)) {
                votedSince(List.of(role), term, term, isForP);
                used.forEach(its -> votedSince(List.of(role, Test.same(term, its)), term, term, isForP.not()));
            }
            used.forEach(its -> votedSince(
                    List.of(hints.hasMoved(its)),
                    its,
                    term,
                    Test.present(choice).ofQ()));
            used.forEach(its -> list.implies(
                    List.of(isForP, Test.same(term, term), Test.below(its, its)),
                    Test.of(its.isSameAs(term)).ofQ()));
        }
    }

    /** Under the premises, a quorum is in a later term than this one of p, or is in it and has voted so. */
    private void votedSince(List<Test> premises, Slot since, Slot term, Test vote) {
        int later = list.surely(Test.below(since, term));
        int same = list.surely(Test.same(since, term));
        for (int threshold : hints.thresholds(later(term))) {
            list.implies(premises, new Count.Quorum(threshold, later, same, list.surely(vote)));
        }
    }

    /** A vote for yes or no is locked by the outcome: at each key, or at some key if any one is enough for that outcome. */
    void flagLocks(Slot flag) {
        list.begin(ConjectureFamily.FLAG_LOCKS);
        for (Slot ballot : hints.ballotsOf(flag)) {
            if (!hints.isSent(flag) || !hints.isSent(ballot) || !hints.areAssignedAlike(flag, ballot)) {
                continue;
            }
            for (Slot outcome : hints.flags) {
                for (Test condition :
                        List.of(Test.of(outcome.term()), Test.of(outcome.term()).not())) {
                    flagLock(condition, Test.of(flag.term()), ballot);
                    flagLock(condition, Test.of(flag.term()).not(), ballot);
                }
            }
        }
    }

    private void flagLock(Test condition, Test vote, Slot ballot) {
        Test voted = hints.hasMoved(ballot).ofQ();
        Test later = later(ballot);
        quorums(List.of(condition.ofQ(), vote.not()), later);
        quorums(List.of(condition, list.commonKey(ballot).orElse(Test.ALWAYS)), voted);
        if (list.commonKey(ballot).isPresent()) {
            for (int threshold : hints.thresholds(later)) {
                list.implies(
                        List.of(condition),
                        new Count.LockAtSomeKey(
                                threshold,
                                list.surely(voted),
                                list.ifPresent(later.ofQ()),
                                list.ifPresent(vote.ofQ())));
            }
        }
    }
}
