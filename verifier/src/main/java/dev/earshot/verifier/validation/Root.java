package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.Coin;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Enforced;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.InitialState;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A term that was read of some code, and is evaluated beside it.
 *
 * @param what the code, as reports name it
 * @param where its line, if it has one of its own
 * @param stage which code
 * @param round the place in the phase of a round in which it is evaluated
 * @param variables free in the term
 */
record Root(String what, Optional<CodePlace> where, Stage stage, int round, List<Var> variables, Term term) {
    /** Which code it was read of. */
    enum Stage {
        INIT,
        ROUND,
        CLAIM
    }

    /** Everything that was read of an algorithm and its claims; each term once. */
    static List<Root> of(RoundSystem system) {
        Collecting all = new Collecting();
        all.add(system.initial());
        all.stage = Stage.ROUND;
        system.rounds().forEach(all::add);
        return withStatements(system, all);
    }

    /** What was read of one round, with {@code init} if it is the first; without a round, of the statements. */
    static List<Root> of(RoundSystem system, OptionalInt round) {
        Collecting all = new Collecting();
        if (round.isEmpty()) {
            return withStatements(system, all);
        }
        if (round.getAsInt() == 0) {
            all.add(system.initial());
        }
        all.stage = Stage.ROUND;
        all.add(system.rounds().get(round.getAsInt()));
        return List.copyOf(all.roots);
    }

    private static List<Root> withStatements(RoundSystem system, Collecting all) {
        all.stage = Stage.CLAIM;
        List<GuidedClaim> claims = new ArrayList<>(system.constraints());
        claims.addAll(system.assumptions());
        claims.addAll(system.claims());
        for (GoodRoundChain chain : system.terminations()) {
            chain.start().ifPresent(claims::add);
            chain.links().forEach(link -> {
                claims.addAll(link.conditions());
                claims.add(link.reached());
            });
        }
        claims.forEach(claim -> all.add("\"" + claim.name() + "\"", claim.where(), claim.at(), List.of()));
        system.enforced().ifPresent(all::add);
        return List.copyOf(all.roots);
    }

    /** What is collected, in order. */
    private static final class Collecting {
        private final Set<Term> known = new LinkedHashSet<>();
        private final List<Root> roots = new ArrayList<>();
        private Stage stage = Stage.INIT;

        private void add(String what, Optional<CodePlace> where, int round, List<Var> variables, Term term) {
            if (known.add(term)) {
                roots.add(new Root(what, where, stage, round, variables, term));
            }
        }

        void add(InitialState initial) {
            initial.updates().forEach(update -> add("init", Optional.empty(), 0, update.arguments(), update.value()));
            defined("init", 0, initial.defined());
        }

        void defined(String what, int round, List<Definedness> defined) {
            for (Definedness each : defined) {
                add(what, round, each.process().stream().toList(), each);
            }
        }

        /** That an integer stays within its type is no condition of the code, which goes on either way. */
        private void add(String what, int round, List<Var> variables, Definedness each) {
            if (!each.isInRange()) {
                add(what, Optional.of(each.where()), round, variables, each.condition());
            }
        }

        void add(RoundRelation round) {
            int index = round.index();
            List<Var> both = List.of(round.sender(), round.process());
            add(round.name() + ".send", Optional.empty(), index, both, round.sends());
            add(round.name() + ".send", index, both, round.message());
            String update = round.name() + ".update";
            for (MailboxOperator operator : round.operators()) {
                List<Var> variables = new ArrayList<>(operator.receivers());
                variables.add(operator.sender());
                add(update, Optional.empty(), index, variables, operator.member());
                add(update, Optional.empty(), index, variables, operator.key());
                if (operator.kind() == MailboxOperator.Kind.SMALLEST) {
                    add(update, Optional.empty(), index, variables, operator.rank());
                }
            }
            for (Coin coin : round.coins()) {
                add(update, Optional.of(coin.where()), index, List.of(round.process()), coin.when());
            }
            round.updates().forEach(each -> add(update, Optional.empty(), index, each.arguments(), each.value()));
            defined(round.name(), index, round.defined());
            round.waiting().ifPresent(waiting -> defined(round.name() + ".enough", index, waiting));
        }

        private void add(String what, int round, List<Var> variables, Datum datum) {
            if (datum instanceof Datum.Atom atom) {
                add(what, Optional.empty(), round, variables, atom.term());
            } else if (datum instanceof Datum.Product product) {
                product.components().forEach(part -> add(what, round, variables, part));
            } else if (datum instanceof Datum.Maybe maybe) {
                add(what, Optional.empty(), round, variables, maybe.present());
                add(what, round, variables, maybe.content());
            } else if (datum instanceof Datum.Choice choice) {
                for (Datum.Case each : choice.cases()) {
                    add(what, Optional.empty(), round, variables, each.guard());
                    add(what, round, variables, each.content());
                }
            } else if (datum instanceof Datum.Table table) {
                List<Var> more = new ArrayList<>(variables);
                more.add(table.key());
                add(what, round, more, table.content());
            } else if (datum instanceof Datum.Members members) {
                List<Var> more = new ArrayList<>(variables);
                more.add(members.element());
                add(what, Optional.empty(), round, more, members.body());
            }
        }

        void add(String what, CodePlace where, List<GuidedClaim.At> readings, List<Var> variables) {
            for (GuidedClaim.At at : readings) {
                add(what, Optional.of(where), at.round(), variables, at.formula());
                for (Definedness each : at.defined()) {
                    add(what, at.round(), variables, each);
                }
            }
        }

        void add(Enforced enforced) {
            List<Var> variables = List.of(enforced.process(), enforced.heard());
            add("what is enforced", enforced.where(), enforced.at(), variables);
        }
    }
}
