package dev.earshot.verifier.infer.clauses;

import static dev.earshot.verifier.infer.roles.CountingTerms.isConstant;

import dev.earshot.verifier.infer.groups.Thresholds;
import dev.earshot.verifier.infer.roles.CountingTerms;
import dev.earshot.verifier.infer.roles.ProcessNumberings;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.walk.ConditionalBranches;
import dev.earshot.verifier.logic.quorums.QuorumGuard;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.logic.quorums.WholeTests;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Premises;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What code and claims compare with, and invariants may therefore use: thresholds, phase numbers, coordinators. */
public final class PredicateMiner {

    static final Term SOME = Thresholds.SOME;
    static final Term ALL = Thresholds.ALL;

    /** Of larger constants, small groups and short runs say nothing. */
    static final int LARGEST_CONSTANT = 40;

    /** Numbers and processes that fields are compared with. */
    final Set<Term> quantities = new LinkedHashSet<>();
    /** The comparisons that are made, of the processes p and q. */
    final Set<Term> tests = new LinkedHashSet<>();
    /** Each says that a count is large. */
    final Set<Term> thresholds = new LinkedHashSet<>(List.of(ALL, SOME));

    /** The thresholds that the senders reach when a guard passes, each with the symbols that the guard reads. */
    final Map<Term, Set<Function>> ofSenders = new LinkedHashMap<>();

    final Set<Sort> ordered = new HashSet<>(Set.of(Sort.INT));
    public final InputCarryingFields carried;
    final NumberKinds kinds;
    final boolean hasLiars;

    /** The fields that keep a value which all processes compute alike, such as the size of a quorum. */
    final Map<Function, Term> constants = new LinkedHashMap<>();

    /** The flags that start false and are never assigned, such as that of a decision which the algorithm does not use. */
    final Set<Function> neverSet = new HashSet<>();

    /** The functions by which the code turns a process into a number, and so into an index. */
    final Set<Function> numberings = new LinkedHashSet<>();

    /** The numbers, such as the phase, that give the position of the process whose turn it is. */
    final Set<Term> turns = new LinkedHashSet<>();

    /** The constant indices at which code or claims read a list or array, by the Java of that collection. */
    final Map<String, Set<Term>> indices = new HashMap<>();

    /** The parts of the elements of lists that code or claims read in the last element. */
    final Set<Function> readAtEnd = new HashSet<>();

    /** The fields from which code or claims take the key of an entry. */
    final Set<Function> usedAsKeys = new HashSet<>();

    /** For each function of the state, the places of the rounds that assign it. */
    private final Map<Function, Set<Integer>> writers = new HashMap<>();

    private final StateAccessPaths parts;
    private final CountingTerms counts;

    PredicateMiner(RoundSystem system, StateAccessPaths parts) {
        this.parts = parts;
        this.counts = new CountingTerms(system);
        this.kinds = new NumberKinds(system);
        quantities.addAll(
                List.of(Vocabulary.phase(), Terms.add(Vocabulary.phase(), Terms.integer(1)), Terms.integer(0)));
        for (RoundRelation round : system.rounds()) {
            round.updates().stream()
                    .filter(it -> !it.value().equals(Terms.apply(it.function(), List.<Term>copyOf(it.arguments()))))
                    .forEach(it -> writers.computeIfAbsent(it.function(), any -> new HashSet<>())
                            .add(round.index()));
        }
        Premises premises = new Premises(system);
        List<Term> formulas = new ArrayList<>(List.of(premises.initialState().formula()));
        premises.given().forEach(given -> formulas.add(given.formula()));
        system.rounds().forEach(round -> formulas.add(round.formula()));
        List<Term> stated = Stream.concat(system.assumptions().stream(), system.claims().stream())
                .filter(claim -> claim.kind() != GuidedClaim.Kind.REACHABLE)
                .flatMap(claim -> claim.at().stream().map(GuidedClaim.At::formula))
                .toList();
        formulas.addAll(stated);
        for (RoundRelation round : system.rounds()) {
            for (MailboxOperator operator : round.operators()) {
                formulas.add(operator.member());
                if (operator.kind() == MailboxOperator.Kind.MIN || operator.kind() == MailboxOperator.Kind.MAX) {
                    ordered.add(operator.key().sort());
                }
            }
        }
        system.initial().updates().stream()
                .filter(it -> it.arguments().size() == 1
                        && it.value().sort() == Sort.INT
                        && isConstant(it.value())
                        && writers(it.function()).isEmpty())
                .forEach(it -> constants.put(it.function(), it.value()));
        system.initial().updates().stream()
                .filter(it -> it.value().equals(Literal.FALSE)
                        && writers(it.function()).isEmpty())
                .forEach(it -> neverSet.add(it.function()));
        constants.forEach((field, value) -> tests.add(Terms.eq(Terms.apply(field, ClauseGrammar.P), value)));
        system.rounds().forEach(round -> round.updates().forEach(this::noticeGuard));
        stated.forEach(it -> noticeSystems(WholeTests.of(withConstants(it)), it));
        formulas.forEach(formula -> Rewriting.visit(withConstants(formula), this::notice));
        system.rounds().stream()
                .flatMap(round -> round.defined().stream())
                .filter(operation -> !operation.isInRange())
                .forEach(operation -> Rewriting.visit(operation.condition(), this::noticeLimit));
        QuorumGuard.in(system).forEach(it -> Rewriting.visit(it.system().test(), this::forgetSubgroup));
        numberings.addAll(ProcessNumberings.in(formulas));
        if (system.speaksOf(Vocabulary.ALIVE)) {
            Var process = Var.fresh("s", Sort.PID);
            quantities.add(Terms.count(process, Terms.not(Terms.apply(Vocabulary.ALIVE, process))));
            system.parameters().forEach(parameter -> quantities.add(Terms.apply(parameter)));
        }
        this.hasLiars =
                system.rounds().stream().anyMatch(round -> round.arrival().isPresent());
        if (hasLiars) {
            Set<Function> assumed = new HashSet<>();
            system.assumptions()
                    .forEach(it -> it.at().forEach(at -> assumed.addAll(Rewriting.functions(at.formula()))));
            withoutLiars(system.parameters().stream().filter(assumed::contains).toList());
        }
        system.rounds().forEach(round -> premises.environment(round.index()).forEach(it -> formulas.add(it.formula())));
        this.carried = new InputCarryingFields(system, parts, formulas);
    }

    /** The places of the rounds that assign the field. */
    Set<Integer> writers(Function field) {
        return writers.getOrDefault(field, Set.of());
    }

    static boolean isComparison(Apply apply) {
        return apply.is(Operator.EQ) || apply.is(Operator.LT) || apply.is(Operator.LE);
    }

    /** Of the messages that reach a threshold, some parameter bounds those that are altered. */
    private void withoutLiars(List<Function> parameters) {
        Map<Term, Set<Function>> ofMessages = new LinkedHashMap<>(ofSenders);
        if (!parameters.isEmpty()) {
            ofSenders.clear();
        }
        ofMessages.forEach((threshold, read) -> parameters.forEach(liars ->
                threshold(Thresholds.reachedAt(threshold, Terms.add(Thresholds.COUNT, Terms.apply(liars))), read)));
    }

    /** That the process had its turn before this one. */
    static Term isPast(Term turn, Var process) {
        return Terms.lt(Terms.apply(Function.POSITION, process), turn);
    }

    private Term withConstants(Term term) {
        return Rewriting.replace(term, (function, at) -> constants.getOrDefault(function, Terms.apply(function, at)));
    }

    private void noticeGuard(Layout.Update update) {
        Term value = withConstants(update.value());
        noticeSystems(QuorumGuard.systems(new Layout.Update(update.function(), update.arguments(), value)), value);
    }

    private void noticeSystems(Set<QuorumSystem> systems, Term source) {
        Thresholds.of(systems).forEach(it -> addThreshold(it, Rewriting.functions(source)));
    }

    /** The sites of a quorum system belong to its threshold. As literals they would give a variant of each lock for each site. */
    private void forgetSubgroup(Term part) {
        if (part instanceof Apply test && isComparison(test) && !test.free().isEmpty() && QuorumSystem.isFixed(test)) {
            Set<String> keys = Stream.of(test, Terms.not(test))
                    .flatMap(it -> instances(it).stream())
                    .map(CandidateClause::key)
                    .collect(Collectors.toSet());
            tests.removeIf(it -> keys.contains(CandidateClause.key(it)));
        }
    }

    private void noticeTurn(Term number) {
        if (number.free().isEmpty()
                && Rewriting.functions(number).equals(Set.of(Vocabulary.PHASE))
                && turns.add(number)) {
            tests.addAll(instances(isPast(number, ClauseGrammar.P)));
        }
    }

    private void notice(Term term) {
        if (!(term instanceof Apply apply)) {
            return;
        }
        if (apply.is(Vocabulary.COORDINATOR) || apply.is(Function.IN_TURN)) {
            quantities.addAll(instances(apply));
        }
        if (apply.is(Function.IN_TURN)) {
            noticeTurn(apply.argument(0));
        }
        if (apply.is(Operator.EQ)) {
            IntStream.range(0, 2)
                    .filter(side -> apply.argument(side) instanceof Apply number && number.is(Function.POSITION))
                    .forEach(side -> noticeTurn(apply.argument(1 - side)));
        }

        noticeKeys(apply);
        if (!isComparison(apply)) {
            return;
        }
        if (!apply.is(Operator.EQ)) {
            ordered.add(apply.argument(0).sort());
        }
        if (apply.argument(0).sort() != Sort.INT) {
            return;
        }
        if (!Rewriting.contains(apply, it -> it instanceof Apply choice && choice.is(Operator.ITE))) {
            tests.addAll(instances(apply));
        }
        for (int side = 0; side < 2; side++) {
            if (apply.argument(side) instanceof Apply field
                    && field.symbol() instanceof Function function
                    && constants.keySet().stream()
                            .noneMatch(it -> field.is(Tense.INITIAL.of(it)) || field.is(Tense.AFTER.of(it)))
                    && (function.role() != Role.PARAMETER || field.is(Vocabulary.PHASE))) {
                ConditionalBranches.outcomes(apply.argument(1 - side)).stream()
                        .filter(CountingTerms::isConstant)
                        .forEach(it -> quantities.addAll(instances(it)));
            }
        }
        if (!apply.is(Operator.EQ)) {

            for (Term left : counts.cases(apply.argument(0))) {
                for (Term right : counts.cases(apply.argument(1))) {
                    Term shape = Terms.rebuild(apply.symbol(), List.of(left, right));
                    threshold(shape, Rewriting.functions(apply));
                    threshold(Terms.not(shape), Rewriting.functions(apply));
                }
            }
        }
    }

    /** No code compares the owner of a ballot with n, but it must be below n for {@code Pid.of} to be defined. */
    private void noticeLimit(Term part) {
        if (part instanceof Apply test && isComparison(test) && test.argument(0).sort() == Sort.INT) {
            test.arguments().stream()
                    .filter(side -> !(side instanceof Literal) && isConstant(side) && isSmall(side))
                    .forEach(quantities::add);
        }
    }

    private void noticeKeys(Apply apply) {
        parts.of(apply)
                .filter(part ->
                        part.levels().size() == 1 && part.innermost().length().isPresent())
                .filter(part -> apply.argument(1) instanceof Literal index && index.value() >= 0 && isSmall(index))
                .ifPresent(part -> indices.computeIfAbsent(part.innermost().collection(), any -> new LinkedHashSet<>())
                        .add(apply.argument(1)));
        parts.of(apply)
                .filter(part -> part.levels().size() == 1)
                .filter(part -> apply.argument(1).operands(Operator.ADD).stream()
                        .anyMatch(it -> parts.lengthOf(it).isPresent()))
                .ifPresent(part -> readAtEnd.add(part.function()));
        // an entry is written where its key equals a variable
        boolean isWrite = apply.is(Operator.EQ) && apply.arguments().stream().anyMatch(Var.class::isInstance);
        if (isWrite || parts.applied(apply).isPresent()) {
            apply.arguments().stream()
                    .filter(it -> it.sort() == Sort.INT)
                    .forEach(key -> usedAsKeys.addAll(Rewriting.functions(key)));
        }
    }

    private void threshold(Term shape, Set<Function> read) {
        if (shape instanceof Apply apply
                && isComparison(apply)
                && isConstant(apply.argument(0))
                && !isConstant(apply.argument(1))
                && apply.arguments().stream().allMatch(PredicateMiner::hasSmallSummands)) {
            addThreshold(apply, read);
        }
    }

    private void addThreshold(Term threshold, Set<Function> read) {
        // n - f may be written with its summands in either order
        Term known = thresholds.stream()
                .filter(it -> CandidateClause.key(it).equals(CandidateClause.key(threshold)))
                .findFirst()
                .orElse(threshold);
        thresholds.add(known);
        if (!known.equals(SOME) && !known.equals(ALL)) {
            ofSenders.computeIfAbsent(known, any -> new HashSet<>()).addAll(read);
        }
    }

    /** Factors and divisors may be large, as in 51 of 100. */
    private static boolean hasSmallSummands(Term side) {
        if (side instanceof Apply apply && apply.is(Operator.ADD)) {
            return apply.arguments().stream().allMatch(PredicateMiner::hasSmallSummands);
        }
        return !(side instanceof Literal) || isSmall(side);
    }

    static boolean isSmall(Term term) {
        return !Rewriting.contains(
                term,
                it -> it instanceof Literal number
                        && (number.value() > LARGEST_CONSTANT || number.value() < -LARGEST_CONSTANT));
    }

    /** The term said of p and q in either order; nothing if an invariant cannot say it. */
    private List<Term> instances(Term term) {
        List<Var> free = new ArrayList<>();
        Rewriting.visit(term, it -> {
            if (it instanceof Var variable && term.free().contains(variable) && !free.contains(variable)) {
                free.add(variable);
            }
        });
        if (free.size() > 2
                || free.stream().anyMatch(it -> it.sort() != Sort.PID)
                || !isSmall(term)
                || JavaClaimPrinter.of(term, parts, free).isEmpty()) {
            return List.of();
        }
        List<Term> instances = new ArrayList<>();
        for (List<Var> order :
                List.of(List.of(ClauseGrammar.P, ClauseGrammar.Q), List.of(ClauseGrammar.Q, ClauseGrammar.P))) {
            Map<Var, Term> renamed = new HashMap<>();
            free.forEach(variable -> renamed.put(variable, order.get(renamed.size())));
            instances.add(Rewriting.substitute(term, renamed));
        }
        return instances;
    }
}
