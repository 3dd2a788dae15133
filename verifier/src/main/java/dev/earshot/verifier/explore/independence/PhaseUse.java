package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the coarsest {@link TimestampAbstraction} under which a relation and its claims cannot tell a state from the one that stands for
 * it. Each comparison must have one result in both, and each phase that is stored must be early, recent, or a copy.
 */
@NullMarked
final class PhaseUse {
    /** The limit on early and recent phases and on the period, each of which multiplies the states. */
    static final int MOST_PHASES = 64;

    /** What the numbers are that the analysis takes for timestamps. */
    enum Stamps {
        /** Phases, beside constants that keep their values. */
        PHASES,
        /** The same, where other numbers may grow without a bound, and are taken not to overflow. */
        PHASES_BESIDE_COUNTERS,
        /** Phases, and constants of {@code init} that are as good as phases before the first. */
        RANKS,
        /** Numbers that the code counts itself, by adding 1 to one of them; the phase only selects coordinators. */
        BALLOTS
    }

    /** Thrown where a phase is used in another way. */
    private static final class Obstacle extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Obstacle(String what) {
            super(what, null, false, false);
        }
    }

    private final Stamps stamps;
    /** No timestamp of a run is much larger. */
    private final long horizon;

    private final RoundSystem system;
    private final PhaseLinearityAnalysis magnitudes;
    private final IntervalAnalysis certainty;
    private final int n;
    private final BiFunction<RoundRelation, String, CodePlace> assignments;
    private final List<GuidedClaim> claims = new ArrayList<>();
    private final Map<Function, Long> scales = new HashMap<>();
    private final List<List<Definedness>> conditions = new ArrayList<>();
    private final Set<Term> checked = new HashSet<>();
    private Supplier<Object> place = () -> "init";
    private Phases.Numbering coordinators;
    private boolean usesPhase;
    private boolean storesSentinel;
    private int early = -1;
    private int recent;
    private int ahead;
    private int period = 1;
    /** For {@link Stamps#RANKS}: the constants that {@code init} stores. */
    private PhaseLinearForm origins = PhaseLinearForm.between(0, -1);

    /**
     * An analysis for a group of n.
     *
     * @param coordinators how code outside the relation asks for them
     * @param assignments where a round assigns a field
     */
    PhaseUse(
            Stamps stamps,
            RoundSystem system,
            int n,
            PhaseLinearityAnalysis magnitudes,
            Set<String> names,
            Phases.Numbering coordinators,
            BiFunction<RoundRelation, String, CodePlace> assignments) {
        this.system = system;
        this.n = n;
        this.magnitudes = magnitudes;
        this.stamps = stamps;
        // the largest ballot grows by at most 1 in a round
        this.horizon = stamps == Stamps.BALLOTS
                ? Limits.ROUNDS
                : Limits.ROUNDS / system.rounds().size();
        this.certainty = new IntervalAnalysis(magnitudes, horizon);
        this.coordinators = coordinators;
        this.assignments = assignments;
        system.claims().stream().filter(claim -> names.contains(claim.name())).forEach(claims::add);
        system.assumptions().stream()
                .filter(claim -> names.contains(claim.name()))
                .forEach(claims::add);
        for (GoodRoundChain good : system.terminations()) {
            if (names.contains(good.name())) {
                good.start().ifPresent(claims::add);
                good.links().forEach(link -> {
                    claims.addAll(link.conditions());
                    claims.add(link.reached());
                });
            }
        }
    }

    Phases phases() {
        try {
            system.rounds().forEach(this::check);
            place = () -> "init";
            system.initial().updates().forEach(stamps == Stamps.RANKS ? this::storeOrigin : this::store);
            claims.forEach(claim -> claim.at().forEach(at -> {
                place = claim::where;
                check(at.formula());
                check(at.defined());
            }));
            TimestampAbstraction clocks = clocks();
            requireExact(system.initial().defined());
            conditions.forEach(this::requireExact);
            return new Phases(
                    usesPhase || !scales.isEmpty() ? Phases.Kind.CLOCKS : Phases.Kind.NOTHING,
                    clocks,
                    coordinators,
                    "");
        } catch (Obstacle e) {
            return Phases.blocked(place.get() + " " + e.getMessage());
        }
    }

    private TimestampAbstraction clocks() {
        Map<Integer, Layout> fields = new LinkedHashMap<>();
        for (int f = 0; f < system.variables().size(); f++) {
            Layout layout = system.variables().get(f).layout();
            place = system.variables().get(f)::name;
            require(
                    TimestampAbstraction.canMove(layout, scales.keySet()),
                    "is a field that holds phases, but not as a fixed number of ints or longs");
            if (layout.functions().stream().anyMatch(scales::containsKey)) {
                fields.put(f, layout);
            }
        }
        if (isOrderOnly()) {
            return ordered(fields);
        }
        boolean isPlain = early <= 0
                && recent == 0
                && ahead <= 1
                && period == 1
                && !storesSentinel
                && !magnitudes.hasCounter()
                && Set.of(1L).containsAll(scales.values())
                && fields.values().stream()
                        .allMatch(it -> it instanceof Layout.Plain plain && plain.type() == int.class);
        if (!isPlain && stamps == Stamps.PHASES) {
            system.rounds().forEach(this::requireFinite);
        }
        return new TimestampAbstraction(
                fields, scales, isPlain ? 0 : early, recent, isPlain ? 1 : ahead, period, isPlain);
    }

    private boolean isOrderOnly() {
        return stamps == Stamps.RANKS || stamps == Stamps.BALLOTS;
    }

    private TimestampAbstraction ordered(Map<Integer, Layout> fields) {
        require(Set.of(1L).containsAll(scales.values()) && !magnitudes.hasCounter(), "counts in other steps than 1");
        if (stamps == Stamps.BALLOTS) {
            return new TimestampAbstraction(fields, scales, early, 0, 0, 1, false);
        }
        require(
                origins.least() >= -1 && origins.greatest() <= -recent && recent <= 1,
                "starts with a timestamp that is not old");
        return new TimestampAbstraction(fields, scales, (int) origins.least() - 1, recent, ahead, period, false);
    }

    private void storeOrigin(Layout.Update update) {
        if (update.function().result() != Sort.INT || magnitudes.scale(update.function()) == 0) {
            store(update);
            return;
        }
        check(update.value());
        scales.put(update.function(), magnitudes.scale(update.function()));
        for (PhaseLinearForm value : magnitudes.of(update.value())) {
            require(value.isPlain(), "starts with a phase");
            origins = origins.spanning(value);
        }
    }

    /** A search of all rounds would only end with its budget. */
    private void requireFinite(RoundRelation round) {
        for (Layout.Update update : round.updates()) {
            Function field = update.function();
            place = () -> assignments.apply(round, field.name());
            require(
                    !magnitudes.mayGrow(field)
                            || update.value().equals(Terms.apply(field, List.copyOf(update.arguments()))),
                    "may raise " + field.name() + " without a bound");
        }
    }

    /** The parts that know their line come first. */
    private void check(RoundRelation round) {
        round.branches().forEach(branch -> {
            place = branch::where;
            check(branch.taken());
        });
        check(round.defined());
        place = round::where;
        check(round.waiting().orElseThrow(() -> new Obstacle("is in a round whose enough() verify cannot read")));
        system.variables().forEach(field -> {
            place = () -> assignments.apply(round, field.name());
            round.updates().stream()
                    .filter(update -> field.functions().contains(update.function()))
                    .forEach(this::store);
        });
        place = round::where;
        check(round.sends());
        round.message().map(term -> {
            check(term);
            usesPhase |= !isPlain(term);
            return term;
        });
        round.coins().forEach(coin -> check(coin.when()));
        for (MailboxOperator operator : round.operators()) {
            Stream.of(operator.member(), operator.rank(), operator.key()).forEach(this::check);
            // the relation does not show whether a hash code depends on the phase
            require(
                    MailboxOperator.Tie.of(operator) != MailboxOperator.Tie.UNKNOWN,
                    "depends on the order of a hash table");
            require(isPlain(operator.rank()), "uses a phase as a rank");
            if (operator.key().sort() == Sort.INT) {
                compare(operator.key(), operator.key(), 0);
            }
        }
    }

    /** After an overflow, or with a value that the logic lacks, the code goes on where the relation does not. */
    private void requireExact(List<Definedness> ofMethod) {
        List<Definedness> required = ofMethod.stream()
                .filter(each -> stamps != Stamps.PHASES_BESIDE_COUNTERS || !each.isInRange())
                .toList();
        certainty.doubtful(required).ifPresent(each -> {
            place = each::where;
            throw new Obstacle("is read only on the condition that " + each.what());
        });
    }

    private void check(List<Definedness> more) {
        conditions.add(more);
        for (Definedness each : more) {
            place = each::where;
            try {
                check(each.condition());
            } catch (Obstacle e) {
                throw each.isInRange() ? new Obstacle("computes a number from phases that may overflow") : e;
            }
        }
    }

    private void store(Layout.Update update) {
        check(update.value());
        long scale = update.function().result() == Sort.INT ? magnitudes.scale(update.function()) : 0;
        if (scale == 0) {
            return;
        }
        scales.put(update.function(), scale);
        Term old = update.before();
        List<PhaseLinearForm> values =
                new ArrayList<>(update.value().equals(old) ? List.of() : magnitudes.of(update.value()));
        // a counter is as recent before the round as after it
        magnitudes.of(old).stream().filter(each -> each.phase() != 0).forEach(values::add);
        for (PhaseLinearForm value : values) {
            if (value.isPlain()) {
                storesSentinel |= value.least() < 0 || value.greatest() > 0;
                require(stamps != Stamps.BALLOTS || value.least() >= -MOST_PHASES, "stores a sentinel among ballots");
                tellEarly(value, scale, "stores other numbers in a field that holds phases");
            } else if (stamps == Stamps.BALLOTS) {
                boolean isStep = value.phase() == 0
                        && value.added() == 1
                        && value.subtracted() == 0
                        && value.least() >= 0
                        && value.greatest() <= 1;
                require(isStep, "stores a number that is neither a ballot nor the next one");
            } else if (!value.equals(PhaseLinearForm.timestamp(scale))) {
                String what = "stores a number that is computed from a phase or a timestamp";
                require(value.phase() == scale && !value.hasTimestamp(), what);
                recent = raised(recent, 1 - Math.floor(value.least() / scale), what);
                ahead = raised(ahead, Math.floor(value.greatest() / scale), what);
            }
        }
    }

    private void check(Term term) {
        if (!checked.add(term)) {
            return;
        }
        if (term instanceof Bind bind) {
            check(bind.body());
        } else if (term instanceof Apply apply) {
            apply.arguments().forEach(this::check);
            if (apply.is(Vocabulary.COORDINATOR)) {
                magnitudes.of(apply.argument(0)).forEach(this::coordinator);
            } else if (!apply.arguments().stream().allMatch(this::isPlain)) {
                admit(apply);
            }
        }
    }

    /** An operation on a number that grows with the phase. */
    private void admit(Apply apply) {
        if (apply.is(Operator.EQ) || apply.is(Operator.LE) || apply.is(Operator.LT)) {
            compare(apply.argument(0), apply.argument(1), apply.is(Operator.LT) ? 1 : 0);
            if (apply.is(Operator.EQ)) {
                compare(apply.argument(1), apply.argument(0), 0);
            }
        } else if (apply.is(Operator.DIV)) {
            repeat(apply.argument(0), ((Literal) apply.argument(1)).value());
            // division truncates toward 0
            compare(Terms.integer(0), apply.argument(0), 0);
        } else if (apply.symbol() instanceof Function function && function.role() == Role.RING) {
            repeat(apply.argument(0), n);
        } else {
            require(
                    apply.is(Operator.ADD) || apply.is(Operator.MUL) || apply.is(Operator.ITE),
                    "uses a phase as a key or an index");
        }
    }

    /** The number matters modulo this.  */
    private void repeat(Term number, long modulus) {
        require(stamps != Stamps.BALLOTS, "divides a ballot or the phase");

        for (PhaseLinearForm each : magnitudes.of(number)) {
            require(!each.hasTimestamp(), "divides a timestamp");
            long own = Math.abs(modulus) / gcd(modulus, each.phase());
            period =
                    raised(period, (double) (own / gcd(own, period)) * period, "takes the phase modulo a large number");
        }
        usesPhase = true;
    }

    private static long gcd(long one, long other) {
        return BigInteger.valueOf(one).gcd(BigInteger.valueOf(other)).longValue();
    }

    private void coordinator(PhaseLinearForm number) {
        boolean isPhase =
                number.phase() == 1 && !number.hasTimestamp() && number.least() >= 0 && number.greatest() <= 1;
        coordinators = coordinators.and(number.isPlain() ? Phases.Numbering.CONSTANT : Phases.Numbering.BY_PHASE);
        require(
                (number.isPlain() || isPhase) && coordinators != Phases.Numbering.ANY,
                "numbers coordinators neither by constants alone nor by phase() and phase() + 1 alone");
    }

    /** Makes {@code left + slack <= right} observable. */
    private void compare(Term left, Term right, long slack) {
        for (PhaseLinearForm difference : magnitudes.of(left, right)) {
            PhaseLinearForm form = difference.plus(slack);
            boolean falls = form.added() == 0 && (form.subtracted() != 0 || form.phase() < 0);
            // x <= 0 is the negation of 1 - x <= 0
            if (!form.isPlain()) {
                tellSign(falls ? form.negated().plus(1) : form);
            }
        }
    }

    private void tellSign(PhaseLinearForm form) {
        // as in a test for overflow, the offset may outweigh all that a run can reach
        long phases = form.hasTimestamp()
                ? horizon + 2L * MOST_PHASES
                : Limits.ROUNDS / system.rounds().size();
        double reach = (double) phases
                * Math.max(form.added() + Math.max(0, form.phase()), form.subtracted() + Math.max(0, -form.phase()));
        if (form.least() > reach || form.greatest() <= -reach) {
            return;
        }
        usesPhase = true;
        if (isOrderOnly() && !form.hasTimestamp() && form.least() > 0) {
            // no phase is negative
            return;
        }
        require(stamps != Stamps.BALLOTS || form.phase() == 0, "compares the phase");
        if (form.subtracted() != 0) {
            require(
                    form.added() == form.subtracted() && form.phase() == 0 && form.least() >= 0 && form.greatest() <= 1,
                    "computes with timestamps, beyond comparing them");
        } else if (form.added() == 0 || form.phase() == 0) {
            tellEarly(
                    form.negated(),
                    form.added() + form.phase(),
                    "compares a phase with a number that may exceed " + MOST_PHASES);
        } else {
            require(form.phase() == -form.added(), "computes with timestamps, beyond comparing them");
            recent = raised(
                    recent,
                    Math.ceil((form.greatest() + form.added() - 1) / form.added()),
                    "compares the age of a timestamp with a number that may exceed " + MOST_PHASES);
        }
    }

    /** Keeps the phases up to the offset apart, unless no run gets that far. */
    private void tellEarly(PhaseLinearForm threshold, long scale, String otherwise) {
        require(stamps != Stamps.RANKS, "tells a timestamp by its value");
        if (stamps == Stamps.BALLOTS
                || threshold.least() / scale
                        < Limits.ROUNDS / (double) system.rounds().size() + MOST_PHASES + 1) {
            early = raised(early, Math.floor(threshold.greatest() / scale), otherwise);
        }
    }

    private static int raised(int bound, double needed, String otherwise) {
        require(needed <= MOST_PHASES, otherwise);
        return (int) Math.max(bound, needed);
    }

    private boolean isPlain(Term term) {
        return term.sort() != Sort.INT || magnitudes.of(term).stream().allMatch(PhaseLinearForm::isPlain);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Obstacle(otherwise);
        }
    }
}
