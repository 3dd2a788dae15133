package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Branch;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.Coin;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Definition;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Opcodes;

/** What is being read, and what is collected besides its result. */
public final class Target {
    /** What the code may do. */
    public enum Kind {
        /** A constructor or {@code init}: may write fields. */
        INIT,
        /** {@code send}: may send, not write. */
        SEND,
        /** {@code update}: may write fields, toss coins and ask the mailbox. */
        UPDATE,
        /** The result of a process: read-only. */
        OUTPUT,
        /** A claim: read-only. */
        CLAIM
    }

    /** What is in the mailbox of the process that is read. */
    public interface Received {
        /** Whether there is a message of q. */
        Term from(Term q);

        /** Whether there is one in this part of the mailbox. */
        default Term from(Val.Mailbox part, Term q) {
            return Terms.and(from(q), part.keeps(q));
        }

        /** The message of q, if there is one; poison if what is sent could not be read. */
        Val message(Term q);
    }

    /**
     * Whether assertions are switched off, which a run may do. Each assertion is an obligation; nothing else may depend
     * on this flag.
     */
    static final Var ASSERTIONS_OFF = Var.fresh("assertionsOff", Sort.BOOL);

    public final Kind kind;
    /** The process that executes; absent in claims. */
    public final Optional<Var> process;
    /** In a send, the receiver of the message. */
    public final Var receiver;
    /** In an update, the received messages. */
    public final Received received;

    /** Whether the constructor is being read, and not yet {@code init}. */
    public boolean inConstructor;

    public final List<Definedness> defined = new ArrayList<>();
    public final List<MailboxOperator> operators = new ArrayList<>();

    /** The operators that folds have declared, which may turn out to be unused. */
    public final Set<Function> tentative = new HashSet<>();

    public final List<Coin> coins = new ArrayList<>();

    /** Null unless the code asks for it. */
    public Coin commonCoin;
    /** In loops, the conditions without which the code throws. */
    private final List<Map.Entry<Path, Term>> checks = new ArrayList<>();

    /** In a claim, the source lines of each part. */
    private final Map<Term, Set<CodePlace>> lines = new HashMap<>();
    /** Of a claim, the calls of predicates that its author has named. */
    public final List<Definition> definitions = new ArrayList<>();

    /** The branches of the code, over all calls of it. */
    private final Map<Way, Branch> branches = new LinkedHashMap<>();

    /** One of the branches of a jump. */
    private record Way(Object method, int instruction, int branch) {}

    public Target(Kind kind, Optional<Var> process, Var receiver, Received received) {
        this.kind = kind;
        this.process = process;
        this.receiver = receiver;
        this.received = received;
    }

    /** An obligation: where the instruction is executed, this holds. */
    void require(Term holds, String what, Path path, Site at, boolean exact) {
        if (exact
                && holds != Literal.TRUE
                && path.isRepeated()
                && !LogLevels.occurIn(Terms.implies(path.all(), holds))) {
            checks.add(Map.entry(path, holds));
        }
        require(Definedness.Kind.DEFINED, holds, what, path, at, exact);
    }

    /** What holds of an iteration on this path unless it throws. */
    public Term survived(Path iteration) {
        return Terms.and(checks.stream()
                .map(check -> Terms.implies(check.getKey().since(iteration), check.getValue()))
                .toList());
    }

    void require(Definedness.Kind of, Term holds, String what, Path path, Site at, boolean exact) {
        Term logged = path.imply(holds);
        Term open = LogLevels.forAll(logged);
        Term unasserted = Rewriting.substitute(open, ASSERTIONS_OFF, Literal.TRUE);
        Term condition = unasserted == open ? open : Terms.and(asserting(open), unasserted);
        // a failure that the code may never come to does not say that it goes on with another value
        if (condition == Literal.TRUE
                || defined.stream()
                        .anyMatch(known -> known.condition() == condition
                                && (known.exact() || known.kind() == of || of == Definedness.Kind.DEFINED))) {
            return;
        }
        Site site = at.visible();
        defined.add(new Definedness(
                of,
                site.place(),
                site.callerPlaces(),
                what + at.inherited() + (open == logged ? "" : LogLevels.AT_ANY),
                process,
                condition,
                exact && path.isExact() && open == logged));
    }

    private static Term asserting(Term term) {
        return Rewriting.substitute(term, ASSERTIONS_OFF, Literal.FALSE);
    }

    /** Refuses an operator, such as the minimum of some messages, that depends on assertions or log levels. */
    public void requireSameOperators() {
        for (MailboxOperator operator : operators) {
            requireSame(operator.member(), "a choice of messages");
            requireSame(operator.key(), "a choice of messages");
        }
    }

    /** Refuses a value that differs when assertions are switched off, or with the log levels. */
    public static void requireSame(Term term, String what) {
        if (LogLevels.occurIn(term)) {
            throw new Unreadable(
                    what + " depends on whether a log level is enabled; let only log calls depend on that");
        }
        if (term.free().contains(ASSERTIONS_OFF)) {
            throw new Unreadable(
                    what + " depends on whether assertions are enabled; move the side effect out of the assertion");
        }
    }

    public static void requireSame(Datum datum, String what) {
        datum.map(term -> {
            requireSame(term, what);
            return term;
        });
    }

    /**
     * One of the branches of a jump, and when it is taken in the call at hand. Inside loops and lambdas over messages
     * branches are not collected: they are taken for some messages and not for others.
     */
    void branch(Object method, int instruction, int branch, Term taken, Path path, Site at) {
        boolean rounds = kind == Kind.SEND || kind == Kind.UPDATE;
        if (!rounds || ClassFiles.isModel(at.code().owner()) || path.isRepeated() || taken instanceof Literal) {
            return;
        }
        Var self = process.orElseThrow();
        Term here = asserting(Terms.and(path.all(), taken));
        if (Set.of(self).containsAll(here.free())) {
            branches.merge(
                    new Way(method, instruction, branch),
                    new Branch(at.visible().place(), self, here),
                    (one, other) -> new Branch(one.where(), self, Terms.or(one.taken(), other.taken())));
        }
    }

    /** Records that the code of a claim evaluates this term at the site. */
    void said(Term part, Site at) {
        if (kind == Kind.CLAIM && !(part instanceof Literal)) {
            CodePlace place = at.visible().place();
            lines.computeIfAbsent(part, it -> new HashSet<>()).add(place);
            lines.computeIfAbsent(Terms.not(part), it -> new HashSet<>()).add(place);
        }
    }

    /** Notes a call in a claim, if it is of a predicate that the author has named. */
    void called(ClassFiles.Code code, List<Val> arguments, Val result) {
        boolean isNamed = (code.method().access & Opcodes.ACC_SYNTHETIC) == 0
                && !ClassFiles.isOurs(code.owner())
                && !ClassFiles.isModel(code.owner())
                && !code.owner().isRecord();
        Term formula = kind == Kind.CLAIM && isNamed && result != null ? Numbers.term(result) : null;
        if (formula == null || formula.sort() != Sort.BOOL) {
            return;
        }
        List<Term> shown = new ArrayList<>();
        Set<Tense> tenses = new HashSet<>();
        for (Val argument : arguments) {
            if (argument instanceof Val.Process process) {
                shown.add(process.pid());
                tenses.add(process.view().moment());
            } else if (argument instanceof Val.Global global) {
                tenses.add(global.view().moment());
            } else if (!(argument instanceof Val.Live)) {
                Term term = Numbers.term(argument.target());
                shown.add(term == null ? Definition.ELIDED : term);
            }
        }
        String name = code.method().name
                + (tenses.size() > 1
                        ? ""
                        : tenses.contains(Tense.AFTER) ? "'" : tenses.contains(Tense.INITIAL) ? "0" : "");
        definitions.add(Definition.of(name, shown, formula));
    }

    /** The parts of the claim that occur on one line only, with that line. */
    public Map<Term, CodePlace> lines() {
        Map<Term, CodePlace> unique = new HashMap<>();
        lines.forEach((part, places) -> {
            if (places.size() == 1) {
                unique.put(part, places.iterator().next());
            }
        });
        return unique;
    }

    public List<Branch> branches() {
        return List.copyOf(branches.values());
    }

    /** How much was collected so far. */
    public record Mark(int defined, int operators, int coins) {}

    public Mark mark() {
        return new Mark(defined.size(), operators.size(), coins.size());
    }

    public void forget(Mark mark) {
        defined.subList(mark.defined(), defined.size()).clear();
        operators.subList(mark.operators(), operators.size()).clear();
        coins.subList(mark.coins(), coins.size()).clear();
    }
}
