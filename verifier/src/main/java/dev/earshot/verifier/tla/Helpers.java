package dev.earshot.verifier.tla;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.HelperCall;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Puts the author's methods back where the reader has inlined them. A term is replaced only if it is built like the
 * method's body for the arguments of a call, so the names change no value. A method that takes only data becomes an operator
 * of the module. Any other becomes a local definition where it is used.
 */
final class Helpers {
    /** The roles of what an operator of the module can speak of, besides its parameters and the alive processes. */
    private static final Set<Role> SHARED =
            Set.of(Role.STATE, Role.STATE_PRIMED, Role.INITIAL, Role.PARAMETER, Role.RING, Role.COORDINATOR);

    /** A method as an operator, which is written when it is first used. */
    private static final class MethodOperator {
        private final HelperCall call;
        private final HelperCall.Method method;
        private Optional<String> name = Optional.empty();
        private boolean isBeingWritten;

        MethodOperator(HelperCall call, HelperCall.Method method) {
            this.call = call;
            this.method = method;
        }
    }

    /** A term that a call gives. Its free variables stand for any terms. */
    private record Known(String name, Term term, Optional<MethodOperator> operator, List<Datum> arguments) {}

    private final ModuleContext module;
    private final List<MethodOperator> operators = new ArrayList<>();
    private final List<Known> known = new ArrayList<>();
    private final Map<String, String> reserved = new HashMap<>();
    private final List<String> definitions = new ArrayList<>();

    Helpers(ModuleContext module, List<HelperCall> calls) {
        this.module = module;
        calls.forEach(call -> call.method().ifPresent(method -> addOperator(call, method)));
        calls.forEach(call -> add(new Known(call.name(), Formulas.tidied(call.result()), Optional.empty(), List.of())));
        // operators are written above the rounds, whose variables must not have their names
        known.stream()
                .filter(it -> it.operator().isPresent())
                .forEach(it -> reserved.computeIfAbsent(it.name(), module.names::define));
    }

    /** The operators that are used, each after those that it uses. */
    List<String> definitions() {
        return definitions;
    }

    private void addOperator(HelperCall call, HelperCall.Method whole) {
        Set<Function> others = new HashSet<>(Rewriting.functions(whole.body()));
        List<HelperCall.Parameter> parameters = new ArrayList<>();
        List<Datum> arguments = new ArrayList<>();
        List<Layout.Update> updates = new ArrayList<>();
        Map<Var, Term> renewed = new HashMap<>();
        for (int i = 0; i < whole.parameters().size(); i++) {
            HelperCall.Parameter parameter = whole.parameters().get(i);
            if (others.removeAll(parameter.layout().functions())) {
                Datum argument = renewed(call.arguments().get(i), renewed);
                parameters.add(parameter);
                arguments.add(argument);
                updates.addAll(parameter.layout().write(List.of(), argument));
            }
        }
        if (!others.stream().allMatch(it -> SHARED.contains(it.role()) || it.equals(Vocabulary.ALIVE))
                || !isWorthAName(whole.body())) {
            return;
        }
        HelperCall.Method method = new HelperCall.Method(parameters, Formulas.tidied(whole.body()));
        Term term = Formulas.tidied(Formulas.updated(method.body(), updates));
        boolean hasAllArguments = updates.stream()
                .allMatch(it -> it.value().free().stream()
                        .allMatch(free ->
                                term.free().contains(free) || it.arguments().contains(free)));
        if (hasAllArguments) {
            add(new Known(call.name(), term, Optional.of(operatorOf(call, method)), arguments));
        }
    }

    /** The value with new variables, those of its keys too, so that nothing can capture them. */
    private static Datum renewed(Datum value, Map<Var, Term> renewed) {
        UnaryOperator<Var> anew = it -> (Var) renewed.computeIfAbsent(it, Var::renewed);
        if (value instanceof Datum.Members members) {
            return new Datum.Members(anew.apply(members.element()), renewed(members.body(), renewed));
        }
        if (value instanceof Datum.Table table) {
            return new Datum.Table(anew.apply(table.key()), renewed(table.content(), renewed));
        }
        if (value instanceof Datum.Keyed keyed) {
            return new Datum.Keyed(
                    keyed.origin(),
                    renewed(keyed.key(), renewed),
                    renewed(keyed.extent(), renewed),
                    renewed(keyed.value(), renewed));
        }
        if (value instanceof Datum.Maybe maybe) {
            return new Datum.Maybe(
                    renewed(maybe.present(), renewed), renewed(maybe.content(), renewed), maybe.optional());
        }
        if (value instanceof Datum.Choice choice) {
            return new Datum.Choice(choice.cases().stream()
                    .map(it -> new Datum.Case(it.type(), renewed(it.guard(), renewed), renewed(it.content(), renewed)))
                    .toList());
        }
        return value instanceof Datum.Product product
                ? new Datum.Product(
                        product.type(),
                        product.components().stream()
                                .map(it -> renewed(it, renewed))
                                .toList())
                : value.map(term -> renewed(term, renewed));
    }

    private static Term renewed(Term term, Map<Var, Term> renewed) {
        term.free().forEach(it -> renewed.computeIfAbsent(it, Var::renewed));
        return Rewriting.substitute(term, renewed);
    }

    private MethodOperator operatorOf(HelperCall call, HelperCall.Method method) {
        for (MethodOperator other : operators) {
            if (other.method.parameters().equals(method.parameters())
                    && other.call.where().equals(call.where())
                    && TermPattern.match(other.method.body(), Set.of(), method.body())
                            .isPresent()) {
                return other;
            }
        }
        operators.add(new MethodOperator(call, method));
        return operators.get(operators.size() - 1);
    }

    private void add(Known call) {
        if (isWorthAName(call.term())
                && known.stream().noneMatch(it -> match(it, call.term()).isPresent())) {
            known.add(call);
        }
    }

    /** A getter is not. */
    private static boolean isWorthAName(Term term) {
        Term core = term instanceof Apply not && not.is(Operator.NOT) ? not.argument(0) : term;
        return core instanceof Bind || (core instanceof Apply apply && apply.symbol() instanceof Operator);
    }

    private static Optional<Map<Var, Term>> match(Known call, Term term) {
        return TermPattern.match(call.term(), call.term().free(), term);
    }

    /**
     * Gives terms with calls in place of the inlined methods, for one definition.
     *
     * @param then is applied to what is left, and to the arguments of the calls
     */
    UnaryOperator<Term> restoring(Expressions in, UnaryOperator<Term> then) {
        return new Restoring(in, then, Set.of());
    }

    private String nameOf(MethodOperator operator) {
        if (operator.name.isEmpty()) {
            operator.isBeingWritten = true;
            String first = reserved.remove(operator.call.name());
            String name = first == null ? module.names.defineAbove(operator.call.name()) : first;
            try {
                String text = module.definition(in -> definition(in, name, operator.method));
                definitions.add(text);
            } finally {
                operator.isBeingWritten = false;
            }
            operator.name = Optional.of(name);
        }
        return operator.name.orElseThrow();
    }

    private String definition(Expressions in, String name, HelperCall.Method method) {
        List<String> heads = new ArrayList<>();
        for (HelperCall.Parameter parameter : method.parameters()) {
            String head = in.locals.reserve(parameter.name());
            heads.add(head);
            in.spellings.layout(parameter.layout(), Tense.NOW, 0, (any, at) -> head);
        }
        Term body = restoring(in, UnaryOperator.identity()).apply(method.body());
        return Blocks.define(Blocks.call(name, heads), in.locals.around(in.show(body)));
    }

    private final class Restoring implements UnaryOperator<Term> {
        private final Expressions in;
        private final UnaryOperator<Term> then;

        /** The calls whose local definitions are being written. */
        private final Set<Known> open;

        Restoring(Expressions in, UnaryOperator<Term> then, Set<Known> open) {
            this.in = in;
            this.then = then;
            this.open = open;
        }

        @Override
        public Term apply(Term term) {
            return then.apply(Formulas.fromTheTop(
                    Formulas.tidied(term), (part, inside) -> call(part, inside).or(() -> among(part, inside))));
        }

        /** The junction with a call in place of some neighbouring operands. */
        private Optional<Term> among(Term term, UnaryOperator<Term> inside) {
            if (known.isEmpty()
                    || !(term instanceof Apply junction)
                    || !(junction.is(Operator.AND) || junction.is(Operator.OR))) {
                return Optional.empty();
            }
            for (int length = junction.arity() - 1; length > 1; length--) {
                for (int from = 0; from + length <= junction.arity(); from++) {
                    List<Term> operands = new ArrayList<>(junction.arguments());
                    List<Term> some = operands.subList(from, from + length);
                    Optional<Term> call = call(Terms.rebuild(junction.symbol(), some), inside);
                    if (call.isPresent()) {
                        some.clear();
                        some.add(call.get());
                        return Optional.of(inside.apply(Terms.rebuild(junction.symbol(), operands)));
                    }
                }
            }
            return Optional.empty();
        }

        private Optional<Term> call(Term term, UnaryOperator<Term> inside) {
            // the condition on a variable of integers must stay in sight, since its range is taken from that
            if (known.isEmpty()
                    || (term.sort() == Sort.BOOL && term.free().stream().anyMatch(it -> it.sort() == Sort.INT))) {
                return Optional.empty();
            }
            for (Known call : known) {
                if (open.contains(call)
                        || call.operator().filter(it -> it.isBeingWritten).isPresent()) {
                    continue;
                }
                Optional<Term> result = match(call, term).map(it -> called(call, it, inside));
                if (result.isEmpty() && term.sort() == Sort.BOOL) {
                    Term opposite = call.term() instanceof Apply it && it.is(Operator.AND)
                            ? Terms.and(Formulas.conjuncts(Terms.not(term)))
                            : call.term() instanceof Apply it && it.is(Operator.OR)
                                    ? Terms.or(Formulas.disjuncts(Terms.not(term)))
                                    : Terms.not(term);
                    result = match(call, opposite).map(it -> Terms.not(called(call, it, inside)));
                }
                if (result.isPresent()) {
                    return result;
                }
            }
            return Optional.empty();
        }

        /** A function of the terms that stand for the call's variables, unless those are parameters of the definition. */
        private Term called(Known call, Map<Var, Term> found, UnaryOperator<Term> inside) {
            Map<Var, Term> fixed = new HashMap<>(found);
            fixed.values().removeIf(it -> !in.locals.isParameter(it));
            List<Var> variables = call.term().free().stream()
                    .filter(it -> !fixed.containsKey(it))
                    .toList();
            String key = call.term().free().stream()
                    .map(it -> fixed.get(it) instanceof Var parameter ? in.locals.nameOf(parameter) : "_")
                    .collect(Collectors.joining(",", "call " + known.indexOf(call) + " of ", ""));
            Function function = Function.of(
                    key, variables.stream().map(Var::sort).toList(), call.term().sort(), Role.NAME);
            if (!in.spellings.has(function)) {
                in.spellings.value(
                        function,
                        call.operator().isPresent() ? ofModule(call, fixed, variables) : local(call, fixed, variables));
            }
            return Terms.apply(
                    function, variables.stream().map(found::get).map(inside).toList());
        }

        private Spellings.Place ofModule(Known call, Map<Var, Term> fixed, List<Var> variables) {
            return (any, at) -> {
                Map<Var, Term> values = new HashMap<>(fixed);
                IntStream.range(0, at.size()).forEach(i -> values.put(variables.get(i), at.get(i)));
                return Blocks.call(
                        nameOf(call.operator().orElseThrow()),
                        call.arguments().stream()
                                .map(it -> in.values.of(
                                        it.map(term -> without(call).apply(Rewriting.substitute(term, values)))))
                                .toList());
            };
        }

        private Spellings.Place local(Known call, Map<Var, Term> fixed, List<Var> variables) {
            Map<Var, Term> values = new HashMap<>(fixed);
            List<Var> own = variables.stream().map(Var::renewed).toList();
            IntStream.range(0, own.size()).forEach(i -> values.put(variables.get(i), own.get(i)));
            Supplier<String> name = in.locals.definition(
                    () -> in.locals.reserve(call.name()),
                    own,
                    () -> in.show(without(call).apply(Rewriting.substitute(call.term(), values))));
            return (any, at) ->
                    Blocks.call(name.get(), at.stream().map(in::show).toList());
        }

        private Restoring without(Known call) {
            Set<Known> more = new HashSet<>(open);
            more.add(call);
            return new Restoring(in, then, more);
        }
    }
}
