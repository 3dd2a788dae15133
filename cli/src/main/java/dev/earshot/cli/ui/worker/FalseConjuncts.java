package dev.earshot.cli.ui.worker;

import dev.earshot.cli.verify.SourceFolders;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.refute.Culprits;
import dev.earshot.verifier.refute.FalsePart;
import dev.earshot.verifier.report.diagram.ClaimEvaluation;
import dev.earshot.verifier.report.diagram.RunView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains a false claim by its false conjuncts and their lines of source. */
final class FalseConjuncts {
    private static final long LARGEST_SOURCE = 1 << 20;

    private final Path directory;
    /** By class and parameters; empty for code that the verifier cannot read. */
    private final Map<List<?>, Optional<Culprits>> read = new HashMap<>();

    FalseConjuncts(Path directory) {
        this.directory = directory;
    }

    JsonBuilder of(LoadedDraft loaded, RequestForm form) {
        Protocol<?> protocol = loaded.protocol();
        String claim = form.text("claim");
        int at = form.number("at", 0, loaded.draft().rounds().size());
        Optional<Culprits> culprits = read.computeIfAbsent(
                List.of(protocol.type(), protocol.parameters()),
                key -> Reader.create().read(protocol).read().map(Culprits::new));
        List<JsonBuilder> parts = new ArrayList<>();
        for (Trace trace :
                breaking(protocol, loaded.schedule(at), claim, loaded.draft().offset() + at)) {
            for (FalsePart part : culprits.map(it -> it.of(trace)).orElse(List.of())) {
                String home = part.where().packageName();
                parts.add(JsonBuilder.of("text", part.text())
                        .and("bindings", part.bindings())
                        .and("place", part.where().toString())
                        .and(
                                "source",
                                line(
                                        protocol,
                                        home == null ? protocol.type().getPackageName() : home,
                                        part.where().file(),
                                        part.where().line())));
            }
        }
        JsonBuilder json = JsonBuilder.of("parts", parts);
        for (ClaimEvaluation truth :
                RunView.execute(protocol, loaded.setup()).steps().get(0).truths()) {
            if (truth.name().equals(claim)) {
                StackTraceElement stated = truth.where();
                String home = stated.getClassName().replaceFirst("\\.?[^.]*$", "");
                json.and("source", line(protocol, home, stated.getFileName(), stated.getLineNumber()));
            }
        }
        return json;
    }

    /** The run as a counterexample in its last state, though the claim may have been false before. */
    private static <P extends RoundProcess<?, ?>> List<Trace> breaking(
            Protocol<P> protocol, Schedule schedule, String claim, int round) {
        for (GoodPhases<P> good : protocol.spec().terminations()) {
            if (good.name().equals(claim)) {
                return names(good, schedule)
                        .map(name -> Trace.execute(protocol, schedule, name))
                        .filter(trace -> trace.violation()
                                .filter(it -> it.round() == round)
                                .isPresent())
                        .toList();
            }
        }
        Trace whole = Trace.execute(protocol, schedule, "");
        Violation violation = new Violation(claim, null, round, List.of(), "");
        return List.of(whole.withViolation(Optional.of(violation)));
    }

    /** The names under which a termination breaks. A counterexample to induction has that of its good round alone. */
    static <P> Stream<String> names(GoodPhases<P> good, Schedule schedule) {
        Stream<String> whole = good.links().stream().map(good::nameOf);
        return schedule.start().isEmpty()
                ? whole
                : Stream.concat(whole, good.links().stream().map(GoodPhases.Link::reached));
    }

    /** Only Java files beside the classes or below the working directory are read, whatever a class file names. */
    private @Nullable String line(Protocol<?> protocol, String home, @Nullable String name, int line) {
        if (name == null || !name.matches("[^/\\\\\\x00]+\\.java") || line < 1) {
            return null;
        }
        List<Path> classes = ClassOrigin.location(protocol.type()).stream().toList();
        for (Path root : Stream.concat(classes.stream(), SourceFolders.roots(directory).stream())
                .toList()) {
            Path allowed = classes.contains(root) ? root : directory;
            Path file = root.resolve(home.replace('.', '/')).resolve(name);
            try {
                if (file.toRealPath().startsWith(allowed.toRealPath()) && Files.size(file) <= LARGEST_SOURCE) {
                    List<String> lines = Files.readAllLines(file);
                    return line <= lines.size() ? lines.get(line - 1).strip() : null;
                }
            } catch (IOException e) {
                // the source may be below another root
            }
        }
        return null;
    }
}
