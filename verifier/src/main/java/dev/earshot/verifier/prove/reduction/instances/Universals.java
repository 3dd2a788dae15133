package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.reduction.schemes.Instance;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import dev.earshot.verifier.prove.reduction.schemes.Scheme;
import dev.earshot.verifier.prove.reduction.schemes.Schemes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Tests the universal formulas among the reasons in one model at its <em>individuals</em>: the terms among those reasons. */
final class Universals {
    /** The body of the binder must have the wanted value for all values of the variables that are not bound yet. */
    record Universal(NamedBinder named, Scheme scheme, long wanted, Binding binding, Ancestry ancestry) {}

    /** The individuals of one kind, and what must hold of each. */
    private static final class Domain {
        final Map<Long, Term> members = new LinkedHashMap<>();
        final List<Universal> universals = new ArrayList<>();
        final List<Consumer<Term>> listeners = new ArrayList<>();
    }

    /** The kind of the processes that stand for their positions; see {@link LoopCounters}. */
    private static final Object COUNTERS = Function.POSITION;

    private final Problem problem;
    private final GroundInstances instances;
    private final Valuation valuation;
    private final Agenda agenda;
    private final Topics topics;
    private final Justification justification;
    private final Set<Cell> examined = new HashSet<>();
    private final Set<Long> counted = new HashSet<>();

    /** The kinds of which a key was read. */
    private final Set<Object> withKey = new HashSet<>();

    private final Map<Object, Domain> domains = new HashMap<>();
    private final boolean hasValueVariables;

    Universals(
            Problem problem,
            GroundInstances instances,
            Valuation valuation,
            Agenda agenda,
            Topics topics,
            Justification justification) {
        this.problem = problem;
        this.instances = instances;
        this.valuation = valuation;
        this.agenda = agenda;
        this.topics = topics;
        this.justification = justification;
        this.hasValueVariables = problem.names.all().stream()
                .anyMatch(named -> named.variables().stream().anyMatch(it -> it.sort() != Sort.PID));
    }

    /** The processes that are individuals so far. */
    Collection<Term> processes() {
        return domain(Sort.PID).members.values();
    }

    /** Tells the listener of each process that is an individual, also of those that come later. */
    void atEachProcess(Consumer<Term> listener) {
        domain(Sort.PID).listeners.add(listener);
        processes().forEach(listener);
    }

    /** The instances at this process of the universal formulas so far that lack only a process. */
    List<Instance> at(Term process) {
        List<Instance> all = new ArrayList<>();
        for (Universal universal : domain(Sort.PID).universals) {
            Binding binding = universal.binding().with(universal.binding().firstUnbound(), process);
            if (binding.firstUnbound() < 0 && !universal.named().isCount()) {
                all.add(new Instance(universal.scheme(), binding.terms()));
            }
        }
        return all;
    }

    /** The side of a count has n members, so every process must be one. */
    void everybody(Schemes.Side side, Apply count) {
        require(new Universal(
                side.count(),
                problem.schemes.everybody(side),
                side.isInside() ? 1 : 0,
                Binding.of(side.count(), count),
                instances.ancestry(count)));
    }

    /** Whether the goal or the code says something of each message in the mailbox. */
    boolean examines(Cell mailbox) {
        return examined.contains(mailbox);
    }

    /** A reason has this count, so its values are worth counting elsewhere. */
    void noteCounted(Apply count) {
        count.arguments().stream()
                .filter(it -> it.sort() != Sort.PID && it.sort() != Sort.BOOL)
                .forEach(it -> counted.add(valuation.of(it)));
    }

    /** A reason has this application, which becomes an individual. */
    void admit(Apply use) {
        int cost = instances.ancestry(use).cost();
        if (use.sort() == Sort.PID) {
            agenda.at(cost, () -> admit(isCounter(use) ? COUNTERS : Sort.PID, use));
        } else if (hasValueVariables && use.sort() != Sort.BOOL) {
            agenda.at(cost + surchargeAsKey(kindOf(use)), () -> admit(kindOf(use), use));
        }
        admitArguments(use);
    }

    private boolean isCounter(Apply process) {
        NamedBinder some = problem.schemes.witnessedBy(process.symbol());
        return some == null
                ? problem.counters.exist() && process.is(Function.IN_TURN)
                : problem.counters.isVariable(some, problem.schemes.variableOf(process.symbol()));
    }

    /** The first key that is read is that of the goal. Further constants are the other slots of a loop that is written out. */
    private int surchargeOfRead(Object kind, Term key) {
        return withKey.add(kind) || !(key instanceof Literal) ? 0 : Costs.OFF_TOPIC;
    }

    private int surchargeAsKey(Object kind) {
        return problem.kinds().isOfKeys(kind) ? Costs.UNREAD_KEY : 0;
    }

    private Object kindOf(Apply use) {
        NamedBinder some = problem.schemes.witnessedBy(use.symbol());
        return some == null
                ? problem.kinds().ofResult(use.symbol())
                : problem.kinds().ofVariable(some, problem.schemes.variableOf(use.symbol()));
    }

    /** Keys such as 0 or {@code k + 1} are individuals too. */
    void admitArguments(Apply use) {
        for (int i = 0; i < use.arity(); i++) {
            Term argument = use.argument(i);
            if (argument.sort() == Sort.PID && problem.counters.exist() && !isWitness(use)) {
                Object kind = problem.counters.isArgument(use.symbol(), i) ? COUNTERS : Sort.PID;
                agenda.at(instances.ancestry(argument).cost(), () -> admit(kind, argument));
            } else if (hasValueVariables && argument.sort() != Sort.PID && argument.sort() != Sort.BOOL) {
                Object kind = problem.kinds().ofArgument(use.symbol(), i);
                int surcharge =
                        ValueKinds.isOfState(use.symbol()) ? surchargeOfRead(kind, argument) : surchargeAsKey(kind);
                agenda.at(instances.ancestry(argument).cost() + surcharge, () -> admit(kind, argument));
            }
        }
    }

    private static boolean isWitness(Apply use) {
        return ((Function) use.symbol()).role() == Role.SKOLEM;
    }

    private Domain domain(Object kind) {
        return domains.computeIfAbsent(kind, any -> new Domain());
    }

    private void admit(Object kind, Term individual) {
        Domain domain = domain(kind);
        if (domain.members.putIfAbsent(valuation.of(individual), individual) == null) {
            domain.universals.forEach(universal -> bind(universal, individual));
            List.copyOf(domain.listeners).forEach(listener -> listener.accept(individual));
        }
    }

    /** Tests the universal formula at each individual for its next variable, also at those that come later. */
    void require(Universal universal) {
        int index = universal.binding().firstUnbound();
        Sort sort = universal.named().variables().get(index).sort();
        Object kind = kindOfNext(universal);
        Domain domain = domain(kind);
        domain.universals.add(universal);
        if (problem.isCentral(universal.named().name())) {
            noteMailboxes(universal, index);
        }
        domain.members.values().forEach(individual -> bind(universal, individual));
        if (problem.kinds().isOfKeys(kind)) {
            agenda.at(agenda.cost() + Costs.VALUE, () -> bindToLowerBounds(universal, domain));
        }
        if (domain.universals.size() == 1) {
            agenda.at(agenda.cost() + Costs.UNMENTIONED, () -> {
                if (domain.members.isEmpty() && agenda.lacksNothing()) {
                    admit(kind, instances.arbitrary(sort));
                }
            });
        }
    }

    private void bindToLowerBounds(Universal universal, Domain domain) {
        Binding binding = universal.binding();
        for (Term bound : problem.loops.lowerBounds(universal.named(), binding.firstUnbound())) {
            long value = bound.free().stream().allMatch(it -> binding.of(it) != null)
                    ? valuation.of(bound, binding)
                    : Valuation.OPEN;
            if (value != Valuation.OPEN && !domain.members.containsKey(value)) {
                bind(universal, binding.ground(bound));
            }
        }
    }

    private Object kindOfNext(Universal universal) {
        int index = universal.binding().firstUnbound();
        if (universal.named().variables().get(index).sort() != Sort.PID) {
            return problem.kinds().ofVariable(universal.named(), index);
        }
        return problem.counters.isVariable(universal.named(), index) ? COUNTERS : Sort.PID;
    }

    private void noteMailboxes(Universal universal, int index) {
        for (Apply use : problem.roles.subjects(universal.named(), index).uses()) {
            Cell mailbox = topics.mailbox(use, universal.binding());
            if (mailbox != null) {
                examined.add(mailbox);
            }
        }
    }

    private void bind(Universal universal, Term individual) {
        Ancestry ancestry = universal.ancestry().with(instances.ancestry(individual));
        int cost = Math.max(agenda.cost(), ancestry.cost());
        if (individual.sort() != Sort.PID && surchargeAsKey(kindOfNext(universal)) == 0) {
            boolean isTally = problem.hasCount(universal.named());
            cost += !isTally ? Costs.VALUE : Costs.TALLY;
        }
        agenda.at(cost, () -> {
            NamedBinder named = universal.named();
            int index = universal.binding().firstUnbound();
            Binding binding = universal.binding().with(index, individual);
            Runnable test = () -> test(new Universal(named, universal.scheme(), universal.wanted(), binding, ancestry));
            ArgumentRoles.Subjects subjects = problem.roles.subjects(named, index);
            boolean isUrgent = subjects.isKey()
                    ? !subjects.isReceiver() && instances.ancestry(individual).cost() == 0
                    : problem.isCentral(named.name());
            if (isUrgent || (subjects.uses().isEmpty() && subjects.places().isEmpty())) {
                test.run();
            } else {
                topics.whenRaised(subjects, binding, individual, binding.firstUnbound() < 0 ? Costs.HOP : 0, test);
            }
        });
    }

    /** Whether some count among the reasons is of each value at which the formula is tested. */
    private boolean isCounted(Universal universal) {
        return universal.named().variables().stream()
                .map(universal.binding()::of)
                .allMatch(it -> it == null || it.sort() == Sort.PID || counted.contains(valuation.of(it)));
    }

    /** Justifies the formula at the variables bound so far, or asks for what that lacks. */
    void test(Universal universal) {
        Term body = universal.named().body();
        Binding binding = universal.binding();
        int misses = valuation.misses();
        long value = valuation.of(body, binding);
        int surcharge = value != Valuation.OPEN ? 0 : valuation.misses() > misses ? Costs.UNMENTIONED : Costs.OPEN;
        if (value == universal.wanted()
                || (value == Valuation.OPEN && valuation.achieves(body, universal.wanted(), binding))) {
            justification.follow(body, binding);
        } else if (binding.firstUnbound() >= 0) {
            require(universal);
        } else {
            if (value == Valuation.OPEN && problem.hasCount(universal.named()) && !isCounted(universal)) {
                surcharge += Costs.UNMENTIONED;
            }
            agenda.at(
                    agenda.cost() + surcharge,
                    () -> justification.need(new Instance(universal.scheme(), binding.terms())));
        }
    }
}
