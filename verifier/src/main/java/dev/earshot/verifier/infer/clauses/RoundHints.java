package dev.earshot.verifier.infer.clauses;

import static dev.earshot.verifier.infer.clauses.ClauseGrammar.P;
import static dev.earshot.verifier.infer.clauses.ClauseGrammar.Q;

import dev.earshot.verifier.infer.clauses.ConjectureList.Test;
import dev.earshot.verifier.infer.groups.Thresholds;
import dev.earshot.verifier.infer.roles.AgreedNumbers;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The roles that the rounds give to the slots of a process p: values, the numbers that rank them, and conditions. */
final class RoundHints {
    /** A value with its ballot. */
    record Vote(Slot value, Slot ballot) {}

    /** The slots that carry inputs around or are to be agreed on, and the initial values of some. */
    final List<Slot> values = new ArrayList<>();

    final List<Slot> inputs = new ArrayList<>();

    /** The integers that do more than carry inputs. */
    final List<Slot> numbers = new ArrayList<>();

    /** The booleans that the author has declared, as opposed to those that say whether a part exists. */
    final List<Slot> flags = new ArrayList<>();

    /** The fields that hold a process, such as the candidate for which p has voted. */
    final List<Slot> choices = new ArrayList<>();

    /** What p has stored under the key q. */
    final List<Slot> copies = new ArrayList<>();

    /** What the code tests of the state of p, and of its place in the group. */
    final List<Test> conditions = new ArrayList<>();

    final List<Test> leaders = new ArrayList<>();

    /** What the code tests of the phase alone, as in a first ballot that needs no promises. */
    final List<Test> times = new ArrayList<>();

    /** That the turn of q to lead is over. */
    final List<Test> pastTurns = new ArrayList<>();

    /** The processes q among which may be counted: all, the honest ones, or a subgroup. */
    final List<Test> ranges = new ArrayList<>(List.of(Test.ALWAYS));

    /** The subgroups of which a claim says that they have some process with a value. */
    final Set<Test> claimedRanges = new LinkedHashSet<>();

    private static final int LARGE_GROUP = 120;

    private final ClauseGrammar grammar;
    private final Map<Term, Integer> leastInLargeGroup = new HashMap<>();
    private final Map<Term, List<Test>> conditionsByValue = new HashMap<>();
    private final Map<Test, List<Integer>> thresholdsByMember = new HashMap<>();
    private final AgreedNumbers agreed;
    private final Set<Function> sent = new HashSet<>();
    private final Set<Function> claimed = new HashSet<>();
    /** The fields of which a claim says that some process has a value there. */
    private final Set<Function> witnessed = new HashSet<>();

    private final Set<Function> guards = new HashSet<>();

    /** The fields to which a round assigns the most frequent value of a mailbox. */
    private final Set<Function> pluralities = new HashSet<>();

    /** For each round, the fields that it sends. */
    private final List<Set<Function>> messages = new ArrayList<>();
    /** For each round, the fields that it assigns. */
    private final List<Set<Function>> assigned = new ArrayList<>();

    /** The fields that one round sends together, or assigns together, or that one assignment reads. */
    private final List<Set<Function>> together = new ArrayList<>();

    RoundHints(RoundSystem system, StateAccessPaths parts, ClauseGrammar grammar) {
        this.grammar = grammar;
        this.agreed = new AgreedNumbers(system);
        system.rounds().forEach(this::read);
        system.functions().stream().filter(system::speaksOf).forEach(claimed::add);
        parts.all().forEach(part -> guards.addAll(Rewriting.functions(part.guard())));
        numbers.addAll(grammar.slots.pairs(P));
        grammar.slots.fields(P).forEach(this::classify);
        grammar.slots.entries(P).forEach(this::classify);
        grammar.slots.pairs(P).stream()
                .filter(this::isBallotWithOwner)
                .forEach(pair -> numbers.removeIf(it -> isComponent(it, pair)));
        for (Term test : grammar.landmarks.tests) {
            Set<Function> read = Rewriting.functions(test);
            boolean isOfState = read.stream().anyMatch(it -> it.role() == Role.STATE);
            if (isOfState && test.free().equals(Set.of(P)) && read.stream().noneMatch(this::holdsValues)) {
                conditions.add(Test.of(test));
            } else if (!isOfState && test.free().equals(Set.of(Q)) && read.contains(Function.POSITION)) {
                ranges.addAll(List.of(Test.of(test), Test.of(test).not()));
            } else if (test.free().isEmpty() && read.contains(Vocabulary.PHASE)) {
                times.addAll(List.of(Test.of(test), Test.of(test).not()));
            }
        }
        system.claims().stream()
                .filter(claim -> claim.kind() != GuidedClaim.Kind.REACHABLE)
                .flatMap(claim -> claim.at().stream())
                .forEach(at -> Rewriting.visit(at.formula(), this::noticeWitness));
        grammar.landmarks.turns.forEach(turn -> pastTurns.add(Test.of(PredicateMiner.isPast(turn, Q))));
        if (system.speaksOf(Vocabulary.ALIVE)) {
            ranges.add(Test.of(Terms.apply(Vocabulary.ALIVE, Q)));
        }
        grammar.landmarks.quantities.stream()
                .filter(it -> it.sort() == Sort.PID && it.free().isEmpty())
                .forEach(it -> leaders.add(Test.of(Terms.eq(P, it))));
    }

    /** Whether the number of a process breaks its ties. Neither component of such a pair is a ballot by itself. */
    private boolean isBallotWithOwner(Slot pair) {
        return Stream.of(Function.POSITION, Function.NUMBER)
                .anyMatch(
                        it -> !grammar.landmarks.kinds.areApart(pair.tieBreak().orElseThrow(), Terms.apply(it, P)));
    }

    private static boolean isComponent(Slot number, Slot pair) {
        return number.tieBreak().isEmpty()
                && (number.term().equals(pair.term()) || pair.tieBreak().equals(Optional.of(number.term())));
    }

    private void noticeWitness(Term part) {
        if (part instanceof Bind some
                && some.is(Binder.EXISTS)
                && some.variables().size() == 1
                && some.variable().sort() == Sort.PID) {
            Rewriting.visit(some.body(), read -> {
                if (read instanceof Apply apply
                        && apply.symbol() instanceof Function field
                        && apply.arguments().equals(some.variables())) {
                    witnessed.add(field);
                }
            });
            some.body().operands(Operator.AND).stream()
                    .filter(it -> it.free().equals(Set.of(some.variable())))
                    .map(it -> Rewriting.substitute(it, some.variable(), Q))
                    .forEach(it -> claimedRanges.add(
                            it instanceof Apply not && not.is(Operator.NOT)
                                    ? Test.of(not.argument(0)).not()
                                    : Test.of(it)));
        }
    }

    /** The inputs, and the fields that no round assigns and from which a claim says that values come. */
    List<Slot> origins() {
        return Stream.concat(
                        inputs.stream(),
                        values.stream()
                                .filter(it -> witnessed.contains(it.function())
                                        && grammar.landmarks
                                                .writers(it.function())
                                                .isEmpty()))
                .toList();
    }

    /** The values that are sent with a number of the kind of this ballot, as a leader's proposal is, each with that number. */
    List<Vote> offersFor(Vote vote) {
        return values.stream()
                .filter(it -> it.keys().equals(vote.value().keys())
                        && !it.isKey()
                        && !it.isLast()
                        && isSent(it)
                        && !it.equals(vote.value()))
                .filter(it -> it.term().sort().equals(vote.value().term().sort()))
                .flatMap(value -> numbers.stream()
                        .filter(it -> it.keys().isEmpty() && mayPromise(it, vote.ballot()))
                        .filter(it -> messages.stream()
                                .anyMatch(all -> all.containsAll(List.of(it.function(), value.function()))
                                        && !all.contains(vote.ballot().function())))
                        .map(it -> new Vote(value, it)))
                .toList();
    }

    private void read(RoundRelation round) {
        Set<Function> sending = new HashSet<>(Rewriting.functions(round.sends()));
        round.message().map(term -> {
            sending.addAll(Rewriting.functions(term));
            return term;
        });
        sent.addAll(sending);
        messages.add(sending);
        Set<Function> written = new HashSet<>();
        for (Layout.Update update : round.updates()) {
            if (!update.keeps()) {
                written.add(update.function());
                Set<Function> read = new HashSet<>(Rewriting.functions(update.value()));
                read.remove(update.function());
                together.add(read);
                if (round.operators().stream()
                        .anyMatch(it -> it.kind() == MailboxOperator.Kind.SMALLEST_MOST_OFTEN
                                && read.contains(it.function()))) {
                    pluralities.add(update.function());
                }
            }
        }
        assigned.add(written);
        together.addAll(List.of(sending, written));
    }

    private void classify(Slot slot) {
        Term term = slot.term();
        boolean isNow = slot.part().tense() == Tense.NOW;
        // what holds at every key holds at one that a field gives
        if (slot.keys().stream().anyMatch(StateSlots::readsState)
                || (slot.isValue() && slot.isLast() && !grammar.landmarks.readAtEnd.contains(slot.function()))
                || grammar.landmarks.neverSet.contains(slot.function())) {
            return;
        }
        if (slot.keys().stream().anyMatch(key -> key.free().contains(Q))) {
            if (isNow && !slot.isKey()) {
                copies.add(slot);
            }
            return;
        }
        if (isNow
                && term.sort() == Sort.BOOL
                && !guards.contains(slot.function())
                && !slot.part().isMembership()) {
            flags.add(slot);
        }
        if (slot.isValue()) {
            (isNow ? values : inputs).add(slot);
        } else if (!isNow) {
            return;
        } else if (term.sort() == Sort.BOOL) {
            conditions.add(Test.of(term));
        } else if (term.sort() instanceof Sort.Enumeration sort) {
            sort.constants().forEach(it -> conditions.add(Test.of(Terms.eq(term, Terms.constant(sort, it)))));
        } else if (term.sort() == Sort.INT) {
            number(slot);
        } else if (term.sort() == Sort.PID && slot.keys().isEmpty()) {
            choices.add(slot);
        }
    }

    private void number(Slot slot) {
        numbers.add(slot);
        if (agreed.contains(slot.function()) && !slot.isLast() && !slot.part().isLength()) {
            values.add(slot);
        }
        if (slot.part().isLength()) {
            conditions.add(Test.of(Terms.lt(Terms.integer(0), slot.term())));
        }
        if (slot.isKey()) {
            conditions.add(Test.of(StateSlots.anyKey(slot)).ofQ());
        } else if (isSent(slot)) {
            // no code tests a key that is only compared with others, but a proof asks whether it is of this phase
            for (int offset = 0; offset < 2; offset++) {
                conditions.add(Test.of(Terms.eq(slot.term(), Terms.add(Vocabulary.phase(), Terms.integer(offset)))));
            }
        }
        if (!slot.isKey() && grammar.start(slot).isPresent()) {
            conditions.add(hasMoved(slot));
        }
    }

    /** That the number of p exists, and is past its initial value. A ballot is so once p has voted. */
    Test hasMoved(Slot number) {
        return grammar.start(number)
                .map(start -> Test.of(Terms.lt(start, number.term())))
                .orElse(Test.present(number));
    }

    /** Whether each process adopts the most frequent value that it hears, so that one ballot may have several values. */
    boolean isPlurality(Slot slot) {
        return pluralities.contains(slot.function());
    }

    /** Whether a claim speaks of it. */
    boolean isClaimed(Slot slot) {
        return claimed.contains(slot.function());
    }

    boolean isSent(Slot slot) {
        return sent.contains(slot.function());
    }

    boolean isSent(Test test) {
        return !Collections.disjoint(Rewriting.functions(test.term()), sent);
    }

    private boolean holdsValues(Function function) {
        return function.result() instanceof Sort.Values || grammar.landmarks.carried.contains(function);
    }

    /** The conditions under which the slot may mean something, from the weakest on. */
    List<Test> conditionsOf(Slot value) {
        return conditionsByValue.computeIfAbsent(value.term(), any -> relatedConditions(value));
    }

    private List<Test> relatedConditions(Slot value) {
        List<Test> related = new ArrayList<>(List.of(value.isKey() ? Test.present(value) : Test.ALWAYS));
        if (!value.isKey()) {
            conditions.stream()
                    // that another value exists says nothing of this one
                    .filter(test ->
                            values.stream().noneMatch(it -> Test.present(it).equals(test)))
                    .filter(test -> Rewriting.functions(test.term()).stream()
                            .anyMatch(it -> it.role() == Role.STATE && meet(it, value.function())))
                    .forEach(related::add);
            related.addAll(prefixes(value));
        }
        return List.copyOf(related);
    }

    /** That the index of an element is below a field, such as the length of what is committed. */
    private List<Test> prefixes(Slot element) {
        return element.keys().stream()
                .filter(key -> key instanceof Var && key.sort() == Sort.INT)
                .flatMap(index -> numbers.stream()
                        .filter(it -> it.keys().isEmpty() && !it.part().isLength())
                        .flatMap(it -> Stream.of(Terms.lt(index, it.term()), Terms.le(index, it.term()))))
                .map(Test::of)
                .toList();
    }

    /** The numbers by which messages with the value may be chosen. */
    List<Slot> ranksOf(Slot value) {
        return numbers.stream()
                .filter(it -> isSent(it) && meet(it.function(), value.function()) && isBeside(it, value))
                .toList();
    }

    /** The numbers that some round assigns with the value, as it does the ballot of a vote. */
    List<Slot> ballotsOf(Slot value) {
        return numbers.stream()
                .filter(it -> !it.part().isLength() && isBeside(it, value))
                .filter(it ->
                        assigned.stream().anyMatch(all -> all.containsAll(List.of(it.function(), value.function()))))
                .toList();
    }

    /** Whether the number may be the ballot below which a process has promised not to vote. */
    boolean mayPromise(Slot number, Slot ballot) {
        return !number.term().equals(ballot.term())
                && !number.isKey()
                && !number.part().isLength()
                && number.tieBreak().isPresent() == ballot.tieBreak().isPresent()
                && !grammar.landmarks.kinds.areApart(number.term(), ballot.term());
    }

    /** Whether the rounds that assign the one are those that assign the other. */
    boolean areAssignedAlike(Slot one, Slot other) {
        return assigned.stream().allMatch(it -> it.contains(one.function()) == it.contains(other.function()));
    }

    /** Whether the number is in the same entry as the value, or is for all entries. */
    private static boolean isBeside(Slot number, Slot value) {
        return !number.term().equals(value.term())
                && (number.keys().isEmpty() || number.keys().equals(value.keys()));
    }

    private boolean meet(Function one, Function other) {
        return together.stream().anyMatch(it -> it.contains(one) && it.contains(other));
    }

    /** How many processes of a large group reach a threshold; all if that depends on parameters. */
    private static int leastInLargeGroup(Term threshold) {
        if (!Set.of(Function.N).containsAll(Rewriting.functions(threshold))) {
            return LARGE_GROUP;
        }
        Structure group = Structure.of(LARGE_GROUP).build();
        return (int) IntStream.range(0, LARGE_GROUP)
                .filter(count -> !Evaluator.holds(Thresholds.reachedAt(threshold, Terms.integer(count)), group))
                .count();
    }

    /**
     * The numbers of the thresholds in guards. Small groups may not tell two apart, so those on the tested fields come
     * first, and then the lower ones: a step soon shows that a lemma says too little, and only a rare run that it says too much.
     */
    List<Integer> thresholds(Test member) {
        return thresholdsByMember.computeIfAbsent(member, this::orderedThresholds);
    }

    /** Those of them whose guards read the tested fields; all, if none does. */
    List<Integer> thresholdsOn(Test member) {
        List<Integer> own = thresholds(member).stream()
                .filter(it -> grammar.landmarks.ofSenders.getOrDefault(grammar.thresholds.get(it), Set.of()).stream()
                        .anyMatch(testedBy(member)))
                .toList();
        return own.isEmpty() ? thresholds(member) : own;
    }

    private Predicate<Function> testedBy(Test member) {
        Set<Function> tested = Rewriting.functions(member.term());
        return it -> holdsValues(it)
                ? tested.stream().anyMatch(this::holdsValues)
                : it.role() == Role.STATE && tested.contains(it);
    }

    private List<Integer> orderedThresholds(Test member) {
        Predicate<Function> isTested = testedBy(member);
        return grammar.landmarks.ofSenders.entrySet().stream()
                .sorted(Comparator.comparing(
                        guard -> leastInLargeGroup.computeIfAbsent(guard.getKey(), RoundHints::leastInLargeGroup)))
                .sorted(Comparator.comparing(guard -> guard.getValue().stream().noneMatch(isTested)))
                .map(guard -> grammar.thresholds.indexOf(guard.getKey()))
                .toList();
    }

    /** A guard with a threshold says that so many senders, or honest senders, passed the test. */
    List<Count> quorums(ConjectureList list, Test member) {
        return thresholds(member).stream()
                .flatMap(threshold -> quorumRanges().stream().map(range -> list.quorum(threshold, range, member)))
                .toList();
    }

    /** Where the liars are known, a count that includes them says too little, and only a large group shows that. */
    List<Test> quorumRanges() {
        return grammar.landmarks.hasLiars && ranges.size() > 1 ? ranges.subList(1, ranges.size()) : ranges;
    }
}
