package dev.earshot.verifier.prove.obligation;

import dev.earshot.specs.MajorityClaim;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tautology;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.ProofObligation.Kind;
import dev.earshot.verifier.prove.reduction.MailboxAxioms;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The obligations of {@code decidesByMajority}. Their invariant is that some fields keep the constants that {@code init}
 * gives them, for as long as no process has heard of a majority in one round. With those constants there is no output.
 *
 * <p>In LastVoting, {@code ready} stays false without a majority, so no decision is sent, and {@code decision} stays
 * empty. The search begins with all such fields that the output depends on, and drops each that may change.
 *
 * <p>Which fields stay may depend on the parameters. With {@code q1 + q2 > n}, one of two quorums is a majority, and
 * each guards another field. So if one invariant does not suffice, there is one for each case of {@code 2 q1 > n}.
 *
 * <p>The hypotheses are the constraints and the enforced condition, since the runtime checks these. It cannot check
 * assumptions or conditions on inputs, so neither they nor the invariants, which rest on them, are used.
 *
 * <p>The relations say what the code does only while no integer overflows. The other proofs show that only of the runs that
 * those premises allow. So where there are any, it is proved again of all states without a majority.
 */
@NullMarked
public final class MajorityObligations {
    /** The cases double with each parameter. */
    private static final int MOST_SPLITS = 4;

    /** A condition that follows within so many cases needs no solver. */
    private static final int CASES = 64;

    private final RoundSystem system;
    private final OutputReading output;
    private final CodePlace where;
    private final List<Labelled> constants;
    private final boolean hasUncheckedPremises;
    /** The case of the parameters that these obligations are about. */
    private final List<Labelled> cases;

    private final Var p = Var.fresh("p", Sort.PID);
    private final Var q = Var.fresh("q", Sort.PID);

    /** The state functions of the invariant, with their constants. */
    private final Map<Function, Literal> unchanged = new HashMap<>();

    private MajorityObligations(RoundSystem system, OutputReading output, CodePlace where, List<Labelled> cases) {
        this.cases = cases;
        this.system = system;
        this.output = output;
        this.where = where;
        Premises premises = new Premises(system);
        this.constants = premises.constants();
        this.hasUncheckedPremises =
                !premises.given().isEmpty() || !system.assumptions().isEmpty();
        Set<Function> relevant = influencingOutput();
        for (Layout.Update update : system.initial().updates()) {
            if (relevant.contains(update.function()) && update.value() instanceof Literal constant) {
                unchanged.put(update.function(), constant);
            }
        }
    }

    /**
     * The obligations for the strongest invariant that the solver shows to be kept. The claim holds if all are valid.
     *
     * @param system as it was read
     * @param where the line of the claim
     */
    public static List<ProofObligation> of(
            RoundSystem system, OutputReading output, CodePlace where, Predicate<ProofObligation> isProved) {
        return new MajorityObligations(system, output, where, List.of()).splitIfNeeded(isProved);
    }

    private List<ProofObligation> splitIfNeeded(Predicate<ProofObligation> isProved) {
        List<ProofObligation> whole = obligations(isProved);
        if (whole.stream().allMatch(isProved)
                || cases.size() == Math.min(MOST_SPLITS, system.parameters().size())) {
            return whole;
        }
        Function parameter = system.parameters().get(cases.size());
        Term isSmall = Terms.le(Terms.mul(2, Terms.apply(parameter)), Terms.n());
        List<ProofObligation> all = new ArrayList<>(
                inCase("2 " + parameter.name() + " <= n", isSmall).splitIfNeeded(isProved));
        if (all.stream().allMatch(isProved)) {
            all.addAll(
                    inCase("2 " + parameter.name() + " > n", Terms.not(isSmall)).splitIfNeeded(isProved));
        }
        return all;
    }

    private MajorityObligations inCase(String name, Term condition) {
        List<Labelled> narrower = new ArrayList<>(cases);
        narrower.add(new Labelled(name, condition));
        return new MajorityObligations(system, output, where, narrower);
    }

    private Set<Function> influencingOutput() {
        Set<Function> found = new HashSet<>(output.deciding());
        for (int size = 0; size != found.size(); ) {
            size = found.size();
            system.rounds().stream()
                    .flatMap(round -> round.updates().stream())
                    .filter(update -> found.contains(update.function()))
                    .forEach(update -> found.addAll(Rewriting.functions(update.value())));
        }
        return found;
    }

    private List<ProofObligation> obligations(Predicate<ProofObligation> isProved) {
        List<ProofObligation> all = new ArrayList<>();
        for (int size = -1; size != unchanged.size(); ) {
            size = unchanged.size();
            all.clear();
            system.rounds().forEach(round -> all.addAll(keptIn(round, isProved)));
        }
        Term none = Terms.and(output.present().stream()
                .map(present -> Terms.forAll(output.process(), Terms.not(withConstants(present))))
                .toList());
        all.add(obligation(Kind.FOLLOWS, "no result until a majority is heard of", 0, List.of(), none));
        if (hasUncheckedPremises) {
            all.addAll(againstOverflow());
        }
        return all;
    }

    private List<ProofObligation> againstOverflow() {
        IntegerRangePremises integers = new IntegerRangePremises(system);
        List<ProofObligation> all = new ArrayList<>();
        for (Definedness each : system.initial().defined()) {
            faithful(each, "init", 0, List.of()).ifPresent(all::add);
        }
        for (RoundRelation round : system.rounds()) {
            int place = round.index();
            List<Labelled> mailboxes = new ArrayList<>(withoutMajority(round));
            round.operators().stream()
                    .flatMap(operator -> MailboxAxioms.of(operator, round.operators()).stream())
                    .forEach(it -> mailboxes.add(new Labelled(it.label(), withConstants(it.formula()))));
            for (Definedness each : operations(round, integers)) {
                Definedness reached = integers.inBegunRounds(place, each);
                faithful(reached.with(withConstants(reached.condition())), "round " + round.name(), place, mailboxes)
                        .ifPresent(all::add);
            }
        }
        return all.stream().map(integers::withRanges).toList();
    }

    /** Those of {@code output}, {@code send}, the enforced condition, and {@code update} where that condition holds. */
    private List<Definedness> operations(RoundRelation round, IntegerRangePremises integers) {
        List<Definedness> all = new ArrayList<>();
        for (Definedness each : round.defined()) {
            Term runs = round.isBeforeHearing(each) ? Literal.TRUE : closes(round, round.process());
            Definedness guarded = each.with(Terms.implies(runs, each.condition()));
            all.add(round.isOfOutput(each) ? guarded : integers.inEndedRounds(round.index(), guarded));
        }
        system.enforced()
                .ifPresent(enforced -> enforced.at()
                        .get(round.index())
                        .defined()
                        .forEach(each -> all.add(each.with(enforced.closed(each.closed())))));
        return all;
    }

    /** That the operation has the value that the logic gives it. An operation that throws only stops its process. */
    private Optional<ProofObligation> faithful(Definedness each, String code, int round, List<Labelled> mailboxes) {
        Term goal = system.counters().leftOutOf(each.closed());
        boolean isNeeded = (each.isInRange() || each.kind() == Definedness.Kind.MODELLED)
                && !system.counters().covers(each)
                && !Tautology.isFound(goal, CASES);
        String what = '"' + each.what() + "\" in " + code + " (" + each.where() + ")";
        return isNeeded ? Optional.of(obligation(Kind.IN_RANGE, what, round, mailboxes, goal)) : Optional.empty();
    }

    /** Drops the functions that the round may change, and gives the obligations of the others that are not trivial. */
    private List<ProofObligation> keptIn(RoundRelation round, Predicate<ProofObligation> isProved) {
        List<ProofObligation> kept = new ArrayList<>();
        for (Layout.Update update : round.updates()) {
            Literal constant = unchanged.get(update.function());
            if (constant == null || withConstants(update.value()).equals(constant)) {
                continue;
            }
            Term stays = Terms.implies(closes(round, update.arguments().get(0)), Terms.eq(update.value(), constant));
            ProofObligation obligation = obligation(
                    Kind.KEPT,
                    "without a majority, " + round.name() + " keeps "
                            + update.function().name(),
                    round.index(),
                    withoutMajority(round),
                    Terms.forAll(update.arguments(), withConstants(stays)));
            if (isProved.test(obligation)) {
                kept.add(obligation);
            } else {
                unchanged.remove(update.function());
            }
        }
        return kept;
    }

    /** A process that may not close the round keeps its state, and nobody hears of it in a later round. */
    private Term closes(RoundRelation round, Var process) {
        return system.enforced().map(it -> it.allows(process, round.index())).orElse(Literal.TRUE);
    }

    private List<Labelled> withoutMajority(RoundRelation round) {
        return List.of(atMostHalf(Vocabulary.heard(p, q), "heard"), atMostHalf(round.received(p, q), "received"));
    }

    private Labelled atMostHalf(Term counted, String word) {
        Term few = Terms.le(Terms.mul(2, Terms.count(q, withConstants(counted))), Terms.n());
        return new Labelled("at most half are " + word, Terms.forAll(p, few));
    }

    private Term withConstants(Term term) {
        return Rewriting.replace(term, (function, at) -> {
            Literal constant = unchanged.get(function);
            return constant == null ? Terms.apply(function, at) : constant;
        });
    }

    private ProofObligation obligation(Kind kind, String what, int round, List<Labelled> mailboxes, Term goal) {
        List<Labelled> hypotheses = new ArrayList<>(constants);
        hypotheses.addAll(cases);
        hypotheses.addAll(mailboxes);
        String name = what + cases.stream().map(it -> ", if " + it.label()).collect(Collectors.joining());
        Sequent sequent = new Sequent(name, hypotheses, new Labelled(MajorityClaim.NAME, goal));
        return new ProofObligation(
                kind,
                MajorityClaim.NAME,
                name,
                where,
                round,
                List.of(sequent),
                hypotheses,
                OperationOrigin.STATEMENT,
                List.of());
    }
}
