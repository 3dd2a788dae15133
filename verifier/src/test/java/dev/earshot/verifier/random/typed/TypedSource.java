package dev.earshot.verifier.random.typed;

import static dev.earshot.verifier.random.typed.ExpressionScope.SELF;

import dev.earshot.verifier.random.typed.ProtocolSkeleton.Base;
import dev.earshot.verifier.random.typed.TypeGenerator.Use;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The source of a random protocol whose state, messages, input and output are of random types. */
public final class TypedSource {
    private static final List<String> ROUNDS = List.of("R", "Vote", "init", "claim", "start", "output", "Über");

    private final GeneratorChoices dice;
    private final String name;

    /** Most protocols are small, since many small ones find more in the same time. */
    private final boolean isLarge;

    private final Set<String> members = new HashSet<>();
    private final Optional<ScalarTypes.Opaque> opaque;
    private final TypeGenerator types;
    private final Optional<UnsupportedType> unsupported;
    private final List<String> parameters = new ArrayList<>();
    private final List<VariableAccess> fields = new ArrayList<>();
    private final StringBuilder declarations = new StringBuilder();
    private final StringBuilder init = new StringBuilder();
    private final String text;

    /** The protocol of this seed, as a class of this name. */
    public TypedSource(String name, long seed) {
        this.dice = new GeneratorChoices(seed);
        this.name = name;
        this.isLarge = dice.chance(0.1);
        this.opaque = dice.chance(0.4)
                ? Optional.of(new ScalarTypes.Opaque(dice.word("V", "V", "String"), dice.member(members)))
                : Optional.empty();
        this.types = new TypeGenerator(dice, opaque.map(JavaType.class::cast));
        this.unsupported = dice.chance(0.05) ? Optional.of(dice.among(UnsupportedType.ALL)) : Optional.empty();
        this.text = ExpressionScope.inCode(written());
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
        return unsupported.map(UnsupportedType::named);
    }

    private String written() {
        ExpressionScope scope =
                new ExpressionScope(dice, parameterFields(), isLarge ? 2 : 1, dice.chance(0.25) ? 0.3 : 0);
        Optional<VariableAccess> input = input();
        boolean isInputUnsupported = unsupported.isPresent() && opaque.isEmpty() && dice.chance(0.3);
        ExpressionScope state = stateFields(scope, input.filter(any -> !isInputUnsupported));
        String inputType = isInputUnsupported
                ? unsupportedType()
                : input.map(it -> it.type().name()).orElse("Void");
        if (unsupported.isPresent() && !isInputUnsupported) {
            declarations.append(unsupportedType() + " " + dice.member(members) + ";\n");
        }
        JavaType output = dice.chance(0.8) ? dice.among(fields).type() : types.draw(1, Use.STATE);
        Base base = dice.among(List.of(Base.values()));
        ProtocolSkeleton skeleton =
                new ProtocolSkeleton(name, base, fields, parameters, output, state, dice.chance(0.12));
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
        UnsupportedType type = unsupported.orElseThrow();
        declarations.append(type.declaration()).append('\n');
        return dice.<JavaType>oneOf(
                        () -> type,
                        () -> new CompositeTypes.Option(type),
                        () -> TypeGenerator.pair(ScalarTypes.INT, type))
                .name();
    }

    private List<VariableAccess> parameterFields() {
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
                .map(each -> new VariableAccess(SELF + each, ScalarTypes.INT))
                .toList();
    }

    /** The parameter of {@code init}, unless it is {@code Void}; the opaque value is kept from it. */
    private Optional<VariableAccess> input() {
        if (opaque.isEmpty()) {
            return dice.chance(0.05)
                    ? Optional.empty()
                    : Optional.of(
                            new VariableAccess("given", types.draw(dice.below(isLarge ? 3 : 2), Use.WITHOUT_MAPS)));
        }
        ScalarTypes.Opaque type = opaque.get();
        boolean isAlone = dice.chance(0.75);
        declarations.append(type.name() + " " + type.field() + ";\n");
        init.append("  " + type.field() + (isAlone ? " = given;\n" : " = given.first();\n"));
        return Optional.of(new VariableAccess(
                "given", isAlone ? type : TypeGenerator.pair(type, types.draw(0, Use.WITHOUT_MAPS))));
    }

    private ExpressionScope stateFields(ExpressionScope constants, Optional<VariableAccess> input) {
        ExpressionScope state = constants;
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
            VariableAccess access = new VariableAccess(SELF + field, type, startsNull ? SELF + field + " != null" : "");
            fields.add(access);
            state = state.with(access);
        }
        return state;
    }

    /** One round or two. */
    private List<RoundSource> rounds(ProtocolSkeleton skeleton) {
        Set<String> taken = new HashSet<>();
        List<RoundSource> rounds =
                new ArrayList<>(List.of(new RoundSource(skeleton, dice.unused(ROUNDS, taken), types)));
        if (dice.chance(0.15)) {
            rounds.add(new RoundSource(skeleton, dice.unused(ROUNDS, taken), types));
        }
        return rounds;
    }

    private static String output(ExpressionScope state, JavaType type) {
        return "protected Optional<" + type.name() + "> output() { return " + state.condition() + " ? Optional.<"
                + type.name() + ">of(" + state.value(type) + ") : Optional.empty(); }\n";
    }
}
