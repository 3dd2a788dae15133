package dev.earshot.verifier.inference.clauses;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.types.ObjectReflection;
import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Bind;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Tense;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** The functions of the state that a claim can name, each with its Java and the condition under which it exists. */
public final class StateAccessPaths {
    private static final Var OWNER = Var.fresh("p", Sort.PID);

    /**
     * One function of the state.
     *
     * @param path its Java, with an at sign for the process and # for the key
     * @param type as declared
     * @param arguments the process, and the key if the part is in a set or map
     * @param guard over the arguments; where it is false, the Java throws
     */
    record Part(Function function, String path, Class<?> type, Tense tense, List<Var> arguments, Term guard) {
        boolean isSet() {
            return type == PidSet.class || type == Set.class;
        }

        Term guardAt(List<Term> given) {
            Map<Var, Term> values = new HashMap<>();
            for (int i = 0; i < given.size(); i++) {
                values.put(arguments.get(i), given.get(i));
            }
            return Rewriting.substitute(guard, values);
        }
    }

    private final Class<?> type;
    private final Map<Function, Part> parts = new LinkedHashMap<>();
    private final Map<Term, Class<?>> cases = new HashMap<>();
    private final Set<String> components = new HashSet<>();

    /** The initial value of a field is a part only if the specification speaks of it. */
    public StateAccessPaths(Protocol<?> protocol, RoundSystem system) {
        this.type = protocol.type();
        for (Tense tense : List.of(Tense.NOW, Tense.INITIAL)) {
            for (int i = 0; i < system.variables().size(); i++) {
                Field field = protocol.fields().fields().get(i);
                Layout layout = system.variables().get(i).layout();
                if (tense == Tense.INITIAL
                        && layout.functions().stream().map(tense::of).noneMatch(system::speaksOf)) {
                    continue;
                }
                String owner = "@."
                        + ProtocolStructure.owners(protocol).get(i).prefix().replace(".", "().");
                Place place = new Place(tense, List.of(OWNER), Literal.TRUE, false);
                if (field.getDeclaringClass() == DecidingProcess.class && layout instanceof Layout.Maybe decision) {
                    Term decided = add(decision.present(), owner + "decided()", boolean.class, place);
                    walk(decision.content(), owner + "decision()", place.where(decided));
                } else if (isVisible(field)) {
                    walk(layout, owner + field.getName(), place);
                }
            }
        }
    }

    /** A place is raw behind a cast to a generic class, where Java forgets the type arguments. */
    private record Place(Tense tense, List<Var> arguments, Term guard, boolean isRaw) {
        Place castTo(Class<?> type) {
            return new Place(tense, arguments, guard, isRaw || type.getTypeParameters().length > 0);
        }

        Place where(Term condition) {
            return new Place(tense, arguments, Terms.and(guard, condition), isRaw);
        }

        Place keyed(Sort key) {
            return new Place(tense, List.of(OWNER, Var.fresh("k", key)), guard, isRaw);
        }
    }

    /** What code in the package of the algorithm calls a class. */
    public static String name(Class<?> named, Class<?> from) {
        String name = Objects.requireNonNullElse(named.getCanonicalName(), named.getName());
        String home = from.getPackageName();
        return !home.isEmpty() && named.getPackageName().equals(home) ? name.substring(home.length() + 1) : name;
    }

    public String name(Class<?> named) {
        return name(named, type);
    }

    Collection<Part> all() {
        return parts.values();
    }

    /** The part that the term reads, if it is just that. */
    Optional<Part> of(Term term) {
        return term instanceof Apply apply && apply.symbol() instanceof Function function
                ? Optional.ofNullable(parts.get(function))
                : Optional.empty();
    }

    /** The case of a sealed type that a constant stands for. */
    Optional<Class<?>> caseOf(Term constant) {
        return Optional.ofNullable(cases.get(constant));
    }

    /** That all parts exist which the term reads of its free variables. */
    Term guard(Term term) {
        List<Term> guards = new ArrayList<>();
        if (term instanceof Apply apply) {
            apply.arguments().forEach(argument -> guards.add(guard(argument)));
            of(term).ifPresent(part -> guards.add(part.guardAt(apply.arguments())));
        } else if (term instanceof Bind bind) {
            guard(bind.body()).operands(Operator.AND).stream()
                    .filter(each -> term.free().containsAll(each.free()))
                    .forEach(guards::add);
        }
        return Terms.and(guards);
    }

    /** Whether the Java may read a component of a record that is named like a method of {@code Optional}. */
    boolean mimicsOptional(String java) {
        return components.stream()
                .anyMatch(it -> it.matches("isPresent|isEmpty|get(AsInt|AsLong)?") && java.contains("." + it + "()"));
    }

    /** Whether a claim can read the field of the process that has this name. */
    boolean isVisible(String name) {
        for (Class<?> c = type; c != null; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    return isVisible(field);
                }
            }
        }
        return false;
    }

    private boolean isVisible(Field field) {
        Class<?> owner = field.getDeclaringClass();
        int modifiers = field.getModifiers();
        return owner.isNestmateOf(type)
                || Modifier.isPublic(modifiers)
                || (!Modifier.isPrivate(modifiers) && owner.getPackageName().equals(type.getPackageName()));
    }

    private Term add(Function now, String path, Class<?> declared, Place place) {
        Function function = place.tense().of(now);
        parts.put(function, new Part(function, path, declared, place.tense(), place.arguments(), place.guard()));
        return Terms.apply(function, List.<Term>copyOf(place.arguments()));
    }

    private String typed(String path, Class<?> declared, Place place) {
        String cast = "((" + name(declared) + ") ";
        return place.isRaw() && !declared.isPrimitive() && !path.startsWith(cast) ? cast + path + ")" : path;
    }

    private void walk(Layout layout, String path, Place place) {
        if (layout instanceof Layout.Plain plain) {
            add(
                    plain.function(),
                    plain.function().result() instanceof Sort.Values ? path : typed(path, plain.type(), place),
                    plain.type(),
                    place);
        } else if (layout instanceof Layout.Maybe maybe) {
            Term present =
                    add(maybe.present(), path + (maybe.optional() ? ".isPresent()" : " != null"), boolean.class, place);
            walk(maybe.content(), maybe.optional() ? path + ".get()" : path, place.where(present));
        } else if (layout instanceof Layout.Product product) {
            product(product, typed(path, product.type(), place), place);
        } else if (layout instanceof Layout.Choice choice) {
            Term kind = add(choice.kind(), path, Object.class, place);
            for (Layout.Case each : choice.cases()) {
                Term constant = Terms.constant(
                        (Sort.Enumeration) kind.sort(), each.type().getSimpleName());
                cases.put(constant, each.type());
                walk(
                        each.layout(),
                        "((" + name(each.type()) + ") " + path + ")",
                        place.where(Terms.eq(kind, constant)).castTo(each.type()));
            }
        } else if (place.arguments().size() == 1) {
            collection(layout, path, place);
        }
    }

    private void product(Layout.Product product, String path, Place place) {
        Class<?> whole = product.type();
        for (int i = 0; i < product.components().size(); i++) {
            Layout component = product.components().get(i);
            if (whole.isRecord()) {
                components.add(whole.getRecordComponents()[i].getName());
                walk(component, path + "." + whole.getRecordComponents()[i].getName() + "()", place);
            } else if (whole == OptionalInt.class || whole == OptionalLong.class) {
                if (component instanceof Layout.Maybe maybe) {
                    Term present = add(maybe.present(), path + ".isPresent()", boolean.class, place);
                    if (maybe.content() instanceof Layout.Plain number) {
                        boolean isInt = whole == OptionalInt.class;
                        add(
                                number.function(),
                                path + (isInt ? ".getAsInt()" : ".getAsLong()"),
                                isInt ? int.class : long.class,
                                place.where(present));
                    }
                }
            } else if (!ObjectReflection.isOfJdk(whole)
                    && isVisible(ObjectReflection.of(whole).fields().get(i))) {
                walk(
                        component,
                        path + "." + ObjectReflection.of(whole).fields().get(i).getName(),
                        place);
            }
        }
    }

    private void collection(Layout layout, String path, Place place) {
        if (layout instanceof Layout.Members members) {
            add(members.function(), path + ".contains(#)", PidSet.class, place.keyed(Sort.PID));
        } else if (layout instanceof Layout.Table table) {
            walk(table.content(), path + ".get(#)", place.keyed(Sort.PID));
        } else if (layout instanceof Layout.Keyed keyed
                && !keyed.origin().isIndexed()
                && keyed.key() instanceof Layout.Plain key) {
            Place entry = place.keyed(key.function().result());
            Term has = keyed.content().isPresent()
                    ? add(keyed.extent(), path + ".containsKey(#)", boolean.class, entry)
                    : add(keyed.extent(), path + ".contains(#)", Set.class, entry);
            keyed.content().ifPresent(content -> walk(content, path + ".get(#)", entry.where(has)));
        }
    }
}
