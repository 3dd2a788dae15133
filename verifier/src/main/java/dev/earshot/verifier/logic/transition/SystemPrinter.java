package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Printer;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a transition system for people: the state, the rounds, what is to be proved besides, the claims. */
final class SystemPrinter {
    private final RoundSystem system;
    private final StringBuilder text = new StringBuilder();

    private SystemPrinter(RoundSystem system) {
        this.system = system;
    }

    static String print(RoundSystem system) {
        SystemPrinter printer = new SystemPrinter(system);
        printer.head();
        system.rounds().forEach(printer::round);
        printer.obligations();
        printer.claims();
        return printer.text.toString();
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private void head() {
        line(system.name());
        line("state");
        Set<Function> sets = system.variables().stream()
                .flatMap(variable -> sets(variable.layout()))
                .collect(Collectors.toSet());
        system.functions()
                .forEach(function -> line("  " + function.name() + ": " + type(function, sets.contains(function))));
        if (!system.parameters().isEmpty()) {
            line("parameters");
            system.parameters().forEach(parameter -> line("  " + parameter.name()));
        }
        if (!system.constraints().isEmpty()) {
            line("constraints");
            system.constraints().forEach(this::claim);
        }
        line("initially");
        RelationText seen = new RelationText(system.rounds().get(0));
        for (Layout.Update update : system.initial().updates()) {
            Term value = seen.seen(update.value(), system.initial().process());
            Term itself = seen.seen(update.before(), system.initial().process());
            if (value != itself) {
                line("  " + name(update, "") + " = " + Printer.print(value));
            }
        }
    }

    /** The functions that say which elements or keys there are. */
    private static Stream<Function> sets(Layout layout) {
        if (layout instanceof Layout.Keyed keyed) {
            return Stream.concat(
                    keyed.origin().isIndexed() ? Stream.empty() : Stream.of(keyed.extent()),
                    keyed.content().stream().flatMap(SystemPrinter::sets));
        }
        if (layout instanceof Layout.Product product) {
            return product.components().stream().flatMap(SystemPrinter::sets);
        }
        if (layout instanceof Layout.Choice choice) {
            return choice.cases().stream().flatMap(each -> sets(each.layout()));
        }
        if (layout instanceof Layout.Maybe maybe) {
            return sets(maybe.content());
        }
        return layout instanceof Layout.Members members ? Stream.of(members.function()) : Stream.empty();
    }

    private static String type(Function function, boolean isSet) {
        List<String> keys =
                function.parameters().stream().skip(1).map(String::valueOf).toList();
        if (keys.isEmpty()) {
            return function.result().toString();
        }
        String key = keys.size() == 1 ? keys.get(0) : "(" + String.join(", ", keys) + ")";
        return isSet ? "set of " + key : "map from " + key + " to " + function.result();
    }

    private static String name(Layout.Update update, String prime) {
        List<String> keys = update.arguments().stream().skip(1).map(Var::name).toList();
        return update.function().name() + prime + (keys.isEmpty() ? "" : "(" + String.join(", ", keys) + ")");
    }

    private void round(RoundRelation round) {
        RelationText seen = new RelationText(round);
        line("round " + round.name() + " of " + round.messageType());
        line("  send:   " + send(round, seen));
        Map<Layout.Update, Term> changed = new LinkedHashMap<>();
        for (Layout.Update update : round.updates()) {
            if (update.value() != update.before()) {
                changed.put(update, seen.seen(update.value(), round.process()));
            }
        }
        if (changed.isEmpty()) {
            line("  update: nothing");
            return;
        }
        line("  update:");
        seen.share(List.copyOf(changed.values()))
                .forEach((name, term) -> line("    let " + name + " = " + Printer.print(term)));
        changed.forEach((update, value) -> line("    " + name(update, "'") + " = " + seen.print(value)));
    }

    private static String send(RoundRelation round, RelationText seen) {
        if (round.sends() == Literal.FALSE) {
            return "nothing";
        }
        List<Term> conditions = round.sends() instanceof Apply apply && apply.is(Operator.AND)
                ? new ArrayList<>(apply.arguments())
                : new ArrayList<>(List.of(round.sends()));
        Term destination = null;
        for (Term condition : List.copyOf(conditions)) {
            Term other = otherSide(condition, round.process());
            if (other != null && destination == null) {
                destination = other;
                conditions.remove(condition);
            }
        }
        Term when = seen.seen(Terms.and(conditions), round.sender());
        String to = destination == null ? " to all" : " to " + Printer.print(seen.seen(destination, round.sender()));
        if (destination == null
                && (round.sends().free().contains(round.process()) || names(round.message(), round.process()))) {
            to = " to each " + round.process().name();
        }
        return seen.message(round.message()) + to + (when == Literal.TRUE ? "" : " if " + Printer.print(when));
    }

    private static boolean names(Datum message, Var receiver) {
        boolean[] found = new boolean[1];
        message.map(term -> {
            found[0] |= term.free().contains(receiver);
            return term;
        });
        return found[0];
    }

    /** What the variable is equated with; null if the condition is no such equation. */
    private static Term otherSide(Term condition, Var variable) {
        if (condition instanceof Apply apply && apply.is(Operator.EQ)) {
            if (apply.argument(0) == variable) {
                return apply.argument(1);
            }
            return apply.argument(1) == variable ? apply.argument(0) : null;
        }
        return null;
    }

    private void obligations() {
        List<String> lines = new ArrayList<>();
        RelationText start = new RelationText(system.rounds().get(0));
        system.initial().defined().forEach(each -> lines.add(obligation(each, start)));
        for (RoundRelation round : system.rounds()) {
            RelationText seen = new RelationText(round);
            round.defined().forEach(each -> lines.add(obligation(each, seen)));
            round.waiting().stream().flatMap(List::stream).forEach(each -> lines.add(obligation(each, seen)));
        }
        for (GuidedClaim claim : system.claims()) {
            for (Definedness each : distinct(claim)) {
                lines.add(obligation(each, start));
            }
        }
        if (!lines.isEmpty()) {
            line("to prove besides");
            lines.stream().distinct().forEach(each -> line("  " + each));
        }
    }

    private static List<Definedness> distinct(GuidedClaim claim) {
        Map<String, Definedness> distinct = new LinkedHashMap<>();
        claim.at().forEach(at -> at.defined().forEach(each -> distinct.putIfAbsent(each.toString(), each)));
        distinct.values().removeIf(each -> each.kind() == Definedness.Kind.ENUMERATED);
        return List.copyOf(distinct.values());
    }

    private static String obligation(Definedness each, RelationText seen) {
        if (each.isInRange()) {
            return each.where() + " " + each.what();
        }
        Term condition = each.process().map(p -> seen.seen(each.condition(), p)).orElse(each.condition());
        return each.where() + " " + each.what() + ": " + Printer.print(condition);
    }

    private void claims() {
        line("claims");
        system.presence().forEach(this::claim);
        system.assumptions().forEach(this::claim);
        system.enforced()
                .ifPresent(it -> line("  enforced \"" + it.name() + "\" (" + it.where() + "): "
                        + Printer.print(it.at().get(0).formula())));
        system.claims().forEach(this::claim);
        for (GoodRoundChain chain : system.terminations()) {
            line("  termination \"" + chain.name() + "\" (" + chain.where() + ")");
            chain.start().ifPresent(this::claim);
            for (int i = 0; i < chain.links().size(); i++) {
                GoodRoundChain.Link link = chain.links().get(i);
                link.conditions().forEach(this::claim);
                if (link.reached().at().stream().allMatch(at -> at.formula().equals(Literal.TRUE))) {
                    line("  end of good round " + (i + 1));
                } else {
                    claim(link.reached());
                }
            }
        }
    }

    private void claim(GuidedClaim claim) {
        String kind = claim.isLemma()
                ? "lemma"
                : claim.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        String title = "  " + kind + " \"" + claim.name() + "\" (" + claim.where() + ")";
        boolean everywhere =
                claim.at().stream().map(GuidedClaim.At::formula).distinct().count() == 1
                        && (claim.at().size() == system.rounds().size() || claim.kind() == GuidedClaim.Kind.CONSTRAINT);
        if (everywhere) {
            line(title + ": " + Printer.print(claim.at().get(0).formula()));
            return;
        }
        for (GuidedClaim.At at : claim.at()) {
            line(title + " before " + system.rounds().get(at.round()).name() + ": " + Printer.print(at.formula()));
        }
    }
}
