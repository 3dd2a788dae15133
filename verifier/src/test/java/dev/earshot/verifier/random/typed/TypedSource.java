package dev.earshot.verifier.random.typed;

import static dev.earshot.verifier.random.typed.Scope.SELF;

import dev.earshot.verifier.random.typed.Skeleton.Base;
import dev.earshot.verifier.random.typed.Types.Use;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The source of a random protocol whose state, messages, input and output are of random types. */
public final class TypedSource {
    private static final List<String> ROUNDS = List.of("R", "Vote", "init", "claim", "start", "output", "Über");

    private final Dice dice;
    private final String name;

    /** Most protocols are small, since many small ones find more in the same time. */
    private final boolean isLarge;

    private final Set<String> members = new HashSet<>();
    private final Optional<Scalars.Opaque> opaque;
    private final Types types;
    private final Optional<Unsupported> unsupported;
    private final List<String> parameters = new ArrayList<>();
    private final List<Access> fields = new ArrayList<>();
    private final StringBuilder declarations = new StringBuilder();
    private final StringBuilder init = new StringBuilder();
    private final String text;

    /** The protocol of this seed, as a class of this name. */
    public TypedSource(String name, long seed) {
        this.dice = new Dice(seed);
        this.name = name;
        this.isLarge = dice.chance(0.1);
        this.opaque = dice.chance(0.4)
                ? Optional.of(new Scalars.Opaque(dice.word("V", "V", "String"), dice.member(members)))
                : Optional.empty();
        this.types = new Types(dice, opaque.map(JavaType.class::cast));
        this.unsupported = dice.chance(0.05) ? Optional.of(dice.among(Unsupported.ALL)) : Optional.empty();
        this.text = Scope.inCode(written());
    }

    /** The compilation unit. */
    public String text() {
        return text;
    }

    /** The names of its parameters. */
    public List<String> parameters() {
        return List.copyOf(parameters);
    }

    /** What a refusal must name, if the protocol has a type that is not supported. */
    public Optional<String> refusedFor() {
        return unsupported.map(Unsupported::named);
    }

    private String written() {
        Scope scope = new Scope(dice, parameterFields(), isLarge ? 2 : 1, dice.chance(0.25) ? 0.3 : 0);
        Optional<Access> input = input();
        boolean isInputUnsupported = unsupported.isPresent() && opaque.isEmpty() && dice.chance(0.3);
        Scope state = stateFields(scope, input.filter(any -> !isInputUnsupported));
        String inputType = isInputUnsupported
                ? unsupportedType()
                : input.map(it -> it.type().name()).orElse("Void");
        if (unsupported.isPresent() && !isInputUnsupported) {
            declarations.append(unsupportedType() + " " + dice.member(members) + ";\n");
        }
        JavaType output = dice.chance(0.8) ? dice.among(fields).type() : types.draw(1, Use.STATE);
        Base base = dice.among(List.of(Base.values()));
        Skeleton skeleton = new Skeleton(name, base, fields, parameters, output, state, dice.chance(0.12));
        List<RoundSource> rounds = rounds(skeleton);
        boolean isGeneric = opaque.filter(it -> it.name().equals("V")).isPresent();
        String bound = isGeneric ? "<V extends Comparable<V>>" : "";
        String process = name + (isGeneric ? "<V>" : "");
        // the types of the header are members of the class, and must be qualified there
        String arguments = (inputType + ", " + output.name())
                .replaceAll("\\b(H_\\d+_|Pair|Nothing|Open|Plain|Chain|Link|Nest|Tree)\\b", name + ".$1");
        return "import dev.earshot.specs.*;\nimport dev.earshot.specs.heardof.*;\nimport dev.earshot.specs.slots.Slots;\n"
                + "import java.math.BigInteger;\nimport java.util.*;\n"
                + "public final class " + name + bound + " extends " + base.className + "<" + arguments + "> {\n"
                + types.declarations() + declarations
                + "protected void init(" + inputType + " given) {\n" + init + "}\n"
                + "protected List<Round<?>> rounds() { return List.of("
                + rounds.stream().map(round -> "new " + round.name + "()").collect(Collectors.joining(", "))
                + "); }\n"
                + (base == Base.PLAIN ? output(state, output) : "")
                + rounds.stream().map(RoundSource::text).collect(Collectors.joining())
                + "static final class Claims" + bound + " implements Specification<" + process + "> {\n"
                + "  public void specify(Spec<" + process + "> spec) {\n" + new SpecSource(skeleton, rounds).text()
                + "  }\n}\n}\n";
    }

    private String unsupportedType() {
        Unsupported type = unsupported.orElseThrow();
        declarations.append(type.declaration()).append('\n');
        return dice.<JavaType>oneOf(() -> type, () -> new Composites.Option(type), () -> Types.pair(Scalars.INT, type))
                .name();
    }

    private List<Access> parameterFields() {
        for (int left = dice.chance(0.2) ? 1 + dice.below(6) / 5 : 0; left > 0; left--) {
            parameters.add(dice.member(members));
        }
        parameters.forEach(each -> declarations.append("@Parameter(\"any\") final int " + each + ";\n"));
        declarations.append(name
                + parameters.stream().map(each -> "int " + each).collect(Collectors.joining(", ", "(", ") {"))
                + parameters.stream()
                        .map(each -> " this." + each + " = " + each + ";")
                        .collect(Collectors.joining())
                + " }\n");
        return parameters.stream()
                .map(each -> new Access(SELF + each, Scalars.INT))
                .toList();
    }

    /** The parameter of {@code init}, unless it is {@code Void}; the opaque value is kept from it. */
    private Optional<Access> input() {
        if (opaque.isEmpty()) {
            return dice.chance(0.05)
                    ? Optional.empty()
                    : Optional.of(new Access("given", types.draw(dice.below(isLarge ? 3 : 2), Use.WITHOUT_MAPS)));
        }
        Scalars.Opaque type = opaque.get();
        boolean isAlone = dice.chance(0.75);
        declarations.append(type.name() + " " + type.field() + ";\n");
        init.append("  " + type.field() + (isAlone ? " = given;\n" : " = given.first();\n"));
        return Optional.of(new Access("given", isAlone ? type : Types.pair(type, types.draw(0, Use.WITHOUT_MAPS))));
    }

    private Scope stateFields(Scope constants, Optional<Access> input) {
        Scope state = constants;
        for (int left = isLarge ? 3 : 2; left > 0; left--) {
            JavaType type = input.isPresent() && fields.isEmpty() && dice.chance(0.6)
                    ? input.get().type()
                    : types.draw(fields.isEmpty() ? 2 : isLarge ? 1 : 0, Use.STATE);
            String field = dice.member(members);
            boolean startsNull = type.declared().equals(type.name()) && dice.chance(0.15);
            declarations.append(type.declared() + " " + field + ";\n");
            if (!startsNull) {
                init.append("  " + field + " = "
                        + input.map(state::with).orElse(state).value(type) + ";\n");
            }
            Access access = new Access(SELF + field, type, startsNull ? SELF + field + " != null" : "");
            fields.add(access);
            state = state.with(access);
        }
        return state;
    }

    /** One round or two. */
    private List<RoundSource> rounds(Skeleton skeleton) {
        Set<String> taken = new HashSet<>();
        List<RoundSource> rounds =
                new ArrayList<>(List.of(new RoundSource(skeleton, dice.unused(ROUNDS, taken), types)));
        if (dice.chance(0.15)) {
            rounds.add(new RoundSource(skeleton, dice.unused(ROUNDS, taken), types));
        }
        return rounds;
    }

    private static String output(Scope state, JavaType type) {
        return "protected Optional<" + type.name() + "> output() { return " + state.condition() + " ? Optional.<"
                + type.name() + ">of(" + state.value(type) + ") : Optional.empty(); }\n";
    }
}
