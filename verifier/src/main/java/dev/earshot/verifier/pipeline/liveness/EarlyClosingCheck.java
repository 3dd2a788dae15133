package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.reduction.MailboxAxioms;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import dev.earshot.verifier.prove.smt.strategy.SequentPreprocessing;
import dev.earshot.verifier.prove.smt.strategy.StrategyApplicability;
import dev.earshot.verifier.refute.Execution;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * Whether the {@code enough} of one round allows its good round.
 *
 * <p>Suppose that the round would be good if all heard exactly the live processes, and that each live process closes it
 * when it has enough or has heard all live ones. Then the round must satisfy its {@code when}, or reach its {@code then}
 * all the same. LastVoting's rounds do the first. OneThirdRule's does the second: its heard-of sets need not be
 * uniform, but a process that closes early has seen the value that the others take.
 */
final class EarlyClosingCheck {
    /** No larger group is searched once the smaller ones have taken this effort. */
    static final long SEARCHES = 1_500_000;

    /** Bounds what a mailbox counts by what its senders hold. Rounds that compare counts need that, and no invariant. */
    static final ProofStrategy BY_SENDERS = new ProofStrategy(
            "closing/senders",
            ProofStrategy.Stage.FIRST,
            Tier.SENDERS,
            ProofStrategy.preset(Tier.SENDERS)
                    .with(
                            EncodingFeature.GUARDS,
                            EncodingFeature.TALLIES,
                            EncodingFeature.PROGRESSIONS,
                            EncodingFeature.SUBGROUPS),
            ProofStrategy.Premises.ALL,
            ProofStrategy.CaseSplitting.SPLIT,
            SequentPreprocessing.NORMAL,
            StrategyApplicability.ANY,
            2);

    /** For what the others leave open, such as a majority of the messages that only a coordinator sends. */
    private static final ProofStrategy LAST = new ProofStrategy(
            "closing/lean",
            ProofStrategy.Stage.FIRST,
            Tier.LEAN,
            ProofStrategy.preset(Tier.LEAN),
            ProofStrategy.Premises.ALL,
            ProofStrategy.CaseSplitting.SPLIT,
            SequentPreprocessing.PLAIN,
            StrategyApplicability.ANY,
            3);

    private final RoundSystem system;
    private final Premises premises;
    private final GoodRoundChain chain;
    private final int round;
    private final RoundRelation relation;
    private final Term when;
    private final List<String> needs;
    private final GuidedClaim then;

    /** Whether the good round limits what is altered. Then nothing is; otherwise liars do what the assumptions allow. */
    private final boolean isIntact;

    private final List<Labelled> closed = new ArrayList<>();
    private final Labelled before;

    /** @param quorums those of the whole chain, since other live sets have no good rounds to miss */
    EarlyClosingCheck(
            RoundSystem system,
            Premises premises,
            GoodRoundChain chain,
            int link,
            ClosingRule rule,
            List<LiveQuorum> quorums) {
        this.system = system;
        this.premises = premises;
        this.chain = chain;
        this.round = rule.round();
        this.relation = system.rounds().get(round);
        this.when = LiveProcessTerms.stated(chain.links().get(link).conditions(), round);
        this.needs = chain.links().get(link).conditions().stream()
                .map(GuidedClaim::name)
                .toList();
        this.then = chain.links().get(link).reached();
        this.isIntact = Rewriting.functions(when).contains(Vocabulary.SAFELY_HEARD);
        List<GuidedClaim> from = link == 0
                ? chain.start().stream().toList()
                : List.of(chain.links().get(link - 1).reached());
        this.before = new Labelled("the state before", LiveProcessTerms.stated(from, round));

        List<Term> good = new ArrayList<>(List.of(LiveProcessTerms.heardByAll(when)));
        quorums.forEach(quorum -> good.add(LiveProcessTerms.byCount(quorum.formula())));
        closed.add(new Labelled("the live processes allow a good round", Terms.and(good)));
        closed.add(new Labelled("how the round closes", closing(rule.enough())));
        rule.operators().forEach(operator -> closed.addAll(MailboxAxioms.of(operator)));
    }

    private Term closing(Term enough) {
        Var p = relation.process();
        Var q = Var.fresh("q", Sort.PID);
        Term heard = Vocabulary.heard(p, q);
        Term size = Terms.count(q, heard);
        Term live = Terms.count(q, LiveProcessTerms.has(q));
        Term hearsAll = Terms.forAll(q, Terms.implies(LiveProcessTerms.has(q), heard));
        Term allowed = system.enforced().map(it -> it.allows(p, round)).orElse(Literal.TRUE);
        // a crashed process takes no step, so it is given the heard-of set of a good round
        Term early = Terms.and(LiveProcessTerms.has(p), enough, allowed, Terms.not(hearsAll), Terms.lt(size, live));
        // a process has its own message at once, and one that sends it nothing may as well count as heard
        Term free = Terms.and(LiveProcessTerms.has(q), Terms.or(Terms.eq(p, q), Terms.not(relation.sent(q, p))));
        return Terms.and(
                Terms.forAll(List.of(p, q), Terms.implies(heard, LiveProcessTerms.has(q))),
                Terms.forAll(List.of(p, q), Terms.implies(free, heard)),
                Terms.forAll(p, Terms.or(early, Terms.and(hearsAll, Terms.eq(size, live)))),
                Terms.forAll(p, Terms.le(Terms.count(q, relation.received(p, q)), size)),
                isIntact
                        ? Terms.forAll(List.of(p, q), Terms.implies(heard, Vocabulary.safelyHeard(p, q)))
                        : Literal.TRUE);
    }

    /** The names of the conditions of the good round. */
    List<String> needs() {
        return needs;
    }

    /** How the round closes, and what follows from that for its counts. */
    List<Labelled> closedWithLemmas() {
        List<Labelled> ofRound = premises.environment(round);
        ofRound.add(premises.relationOf(round));
        List<Labelled> all = new ArrayList<>(MailboxCountLemmas.added(sequent(ofRound, then.name(), Literal.TRUE))
                .hypotheses());
        all.removeAll(ofRound);
        return all;
    }

    /** Whether the round in a model is seen to miss its {@code when}. */
    boolean misses(Structure model) {
        try {
            return !Evaluator.holds(when, model);
        } catch (IllegalArgumentException e) {
            // the model has no value for a part of the condition
            return false;
        }
    }

    /** Whether the round is proved, for all n, to satisfy its {@code when}. */
    boolean isGood(Prover prover) {
        return prover.glance(unaltered(sequent(premises.constants(), "the round is good", when)))
                instanceof Outcome.Proved;
    }

    /** Whether the round is proved, for all n, to reach its {@code then}. */
    boolean reachesGoal(Prover prover) {
        List<Labelled> withoutInvariants = premises.constants();
        withoutInvariants.addAll(premises.environment(round));
        withoutInvariants.add(premises.relationOf(round));
        Sequent bare = MailboxCountLemmas.added(unaltered(works(withoutInvariants)));
        return new ProofSearch.Goal(prover, bare, List.of(BY_SENDERS)).glance().isPresent()
                || prover.glance(MailboxCountLemmas.added(unaltered(works(premises.stepping(round)))))
                        instanceof Outcome.Proved
                || new ProofSearch.Goal(prover, bare, List.of(LAST)).glance().isPresent();
    }

    /** A small case in which the round closes early, and the real code then misses the goal of the good round. */
    Optional<EarlyClosingExample> smallCase(
            Prover prover, int least, int largest, BiFunction<ProofObligation, Structure, Execution> execute) {
        Sequent works = works(premises.stepping(round));
        ProofObligation step = new ProofObligation(
                ProofObligation.Kind.LINK,
                chain.name(),
                works.name(),
                then.where(),
                round,
                List.of(works),
                List.of(),
                OperationOrigin.STATEMENT,
                List.of());
        long effort = 0;
        for (int n = least; n <= largest && effort < SEARCHES; n++) {
            SearchResult result = prover.refute(works, n);
            effort += result.effort();
            if (result instanceof SearchResult.Found found
                    && execute.apply(step, found.structure()) instanceof Execution.Reproduced run) {
                String goal = run.trace().violation().isPresent() ? '"' + then.name() + '"' : "its inferred goal";
                return Optional.of(EarlyClosingExample.of(
                        run.trace().schedule(), found.structure(), needs, goal + " is false after it"));
            }
        }
        return Optional.empty();
    }

    /** That the round reaches its {@code then}. */
    private Sequent works(List<Labelled> stepping) {
        List<Labelled> given = new ArrayList<>(stepping);
        given.add(before);
        Term goal = LiveProcessTerms.stated(List.of(then), system.places().place(round + 1));
        return sequent(given, then.name(), system.after(round, goal));
    }

    private Sequent sequent(List<Labelled> given, String name, Term goal) {
        List<Labelled> all = new ArrayList<>(given);
        all.addAll(closed);
        return premises.sequent("enough of " + relation.name(), all, name, goal);
    }

    /** The sequent with what was sent in place of what arrives, if the two are the same. That shortens its proof. */
    private Sequent unaltered(Sequent sequent) {
        if (!isIntact || relation.arrival().isEmpty()) {
            return sequent;
        }
        Map<Function, Layout.Update> sent = new HashMap<>();
        relation.arrival().get().sent().forEach(update -> sent.put(update.function(), update));
        UnaryOperator<Labelled> change =
                it -> new Labelled(it.label(), Rewriting.replace(it.formula(), (function, arguments) -> {
                    Layout.Update update = sent.get(function);
                    return update != null
                            ? update.at(arguments)
                            : Terms.apply(
                                    function.equals(Vocabulary.SAFELY_HEARD) ? Vocabulary.HEARD : function, arguments);
                }));
        return new Sequent(
                sequent.name(), sequent.hypotheses().stream().map(change).toList(), change.apply(sequent.goal()));
    }
}
