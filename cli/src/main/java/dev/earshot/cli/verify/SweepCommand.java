package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.options.Stated;
import dev.earshot.cli.report.Answer;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Goals;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.variation.Sweep;
import dev.earshot.verifier.variation.Sweep.Point;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tabulates the verdicts on one algorithm for many values of its parameters. */
@picocli.CommandLine.Command(
        name = "sweep",
        description = {
            "Verify ALGORITHM for each combination of parameter values.",
            "Values that its constraints exclude are tried too, but the exit code covers only the"
                    + " allowed ones, if there are any."
        })
public final class SweepCommand extends Question {
    private static final Pattern RANGE = Pattern.compile("([^=]+)=(-?\\d{1,7})(?:\\.\\.(-?\\d{1,7}))?");
    private static final int LARGEST_EXPLORED = 16;
    private static final int MOST = 10_000;

    @Parameters(paramLabel = "ALGORITHM", description = "A .java file, a class of yours, or a name from the catalogue.")
    String name;

    @Mixin
    ClassPathOption classPath;

    @Option(
            names = {"-P", "--parameter"},
            paramLabel = "NAME=FROM..TO",
            description =
                    "The values of a parameter, as in -P T=0..4 or -P f=1; once for each. With single values only, a run that breaks a claim is shown.")
    List<String> ranges = List.of();

    @Option(
            names = "--n",
            paramLabel = "N",
            converter = OptionValues.Positive.class,
            description =
                    "The number of processes; what is not proved is then explored. Without it, each point is verified for every n.")
    Integer n;

    @Option(
            names = "--claim",
            paramLabel = "NAME",
            description =
                    "A claim that counts; may be given more than once (default: the goals, such as properties, steps and validity).")
    List<String> claims = List.of();

    @Mixin
    InferenceOptions inference;

    @Override
    protected Answer answer(Console console) throws InterruptedException {
        Class<?> type = Protocols.find(name, classPath.get(console, name));
        if (n != null && n > LARGEST_EXPLORED) {
            throw new InputException("--n " + n + " is too large to explore; give at most " + LARGEST_EXPLORED
                    + ", or leave --n out to verify for every n");
        }
        List<Map<String, Integer>> grid = grid(type);
        // what the constructor refuses is told before anything long is done
        grid.forEach(values -> Protocols.make(type, values));
        Protocol<?> protocol = Protocols.make(type, grid.get(0));
        Protocols.noteLeftOut(protocol, console);
        Optional<Answer> nothing = ExplainSweepVerdicts.nothingClaimed(protocol);
        if (nothing.isPresent()) {
            return nothing.get();
        }
        Set<String> asked = asked(protocol, claims);
        try (ProgressBar progress = new ProgressBar(console, "points", grid.size())) {
            Verifier verifier = inference
                    .settings(console)
                    .appliedTo(new Verifier(
                            console.budgets().apply(Options.usual()),
                            (done, total, task) -> progress.still(),
                            SourceFolders.reader(console.directory()),
                            VerifyCommand.store(console)));
            Map<Set<String>, Sweep<?>> sweeps = new HashMap<>();
            ExplainSweepVerdicts.Points asking = (some, values) -> {
                Sweep<?> sweep = sweeps.computeIfAbsent(some, key -> new Sweep<>(protocol, key, verifier));
                return Interruption.possible(
                        sweep::cancel, () -> n == null ? sweep.forEveryGroup(values) : sweep.among(n, values));
            };
            List<Point> points = new ArrayList<>();
            for (Map<String, Integer> values : grid) {
                points.add(asking.at(asked, values));
                progress.done(points.size());
                progress.still();
            }
            return new ExplainSweepVerdicts(protocol, claims, verifier)
                    .swept(new SweepAnswer(protocol, n, asked, points), asking);
        }
    }

    /** The claims that count: those that are named, else the goals. */
    static Set<String> asked(Protocol<?> protocol, List<String> claims) {
        Stated.requireClaims(claims, "--claim", protocol);
        for (Claim<?> claim : protocol.spec().claims()) {
            if (claim.kind() == Claim.Kind.REACHABLE && claims.contains(claim.name())) {
                throw new InputException("--claim: \"" + claim.name()
                        + "\" is a reachability claim, which this command cannot check; use explore");
            }
        }
        Set<String> asked = claims.isEmpty() ? Goals.of(protocol.spec()) : new LinkedHashSet<>(claims);
        if (asked.isEmpty()) {
            throw new InputException(
                    protocol.name() + " claims no property and no step; name an invariant or a lemma with --claim");
        }
        return asked;
    }

    /** All combinations; the parameter that is given last changes fastest. */
    private List<Map<String, Integer>> grid(Class<?> type) {
        Set<String> missing = new LinkedHashSet<>(Protocol.parameterTexts(type).keySet());
        if (missing.isEmpty()) {
            throw new InputException(type.getSimpleName()
                    + " has no parameters to sweep; make its thresholds int arguments of its constructor");
        }
        List<Map<String, Integer>> grid = List.of(Map.of());
        for (String range : ranges) {
            Matcher parts = RANGE.matcher(range);
            if (!parts.matches()) {
                throw new InputException("-P " + range + " is not NAME=FROM..TO or NAME=VALUE, as in -P T=0..4");
            }
            if (!missing.remove(parts.group(1))) {
                throw new InputException("-P " + range + ": give each parameter of " + type.getSimpleName()
                        + " once; it has "
                        + String.join(", ", Protocol.parameterTexts(type).keySet()));
            }
            int from = Integer.parseInt(parts.group(2));
            int to = parts.group(3) == null ? from : Integer.parseInt(parts.group(3));
            if (to < from || (to - from + 1L) * grid.size() > MOST) {
                throw new InputException("-P " + range
                        + (to < from
                                ? " is empty; write the smaller number first"
                                : " makes more than " + MOST + " points; narrow the ranges"));
            }
            grid = grid.stream()
                    .flatMap(values ->
                            IntStream.rangeClosed(from, to).mapToObj(value -> with(values, parts.group(1), value)))
                    .toList();
        }
        if (!missing.isEmpty()) {
            String first = missing.iterator().next();
            throw new InputException("parameter " + first + " of " + type.getSimpleName()
                    + " has no values; give it some, as in -P " + first + "=0..3");
        }
        return grid;
    }

    private static Map<String, Integer> with(Map<String, Integer> values, String parameter, int value) {
        Map<String, Integer> more = new LinkedHashMap<>(values);
        more.put(parameter, value);
        return more;
    }
}
