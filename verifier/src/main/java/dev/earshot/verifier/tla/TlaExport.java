package dev.earshot.verifier.tla;

import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.HelperCall;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * An algorithm in TLA+: a module of its name, a second one for its good rounds, the module {@code HeardOf} that both
 * extend, and a configuration of TLC for each check. Nothing is left out silently.
 *
 * @param files the texts by the names of their files; none if the algorithm itself cannot be exported
 * @param omissions what is not exported, each with its reason
 */
public record TlaExport(Map<String, String> files, List<Check> checks, List<String> omissions) {
    /** What no module has. */
    public static final String NEVER_EXPORTED =
            "overflow of integers, enough(), forwarded decisions, and that the assumptions and good rounds can be met";

    /** Copies the collections. */
    public TlaExport {
        files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
        checks = List.copyOf(checks);
        omissions = List.copyOf(omissions);
    }

    /** The export of an algorithm of which nothing can be exported. */
    public static TlaExport refused(String reason) {
        return new TlaExport(Map.of(), List.of(), List.of("the algorithm: " + reason));
    }

    /** Exports the system, with the names of these calls. */
    public static TlaExport of(RoundSystem system, List<HelperCall> calls, ExportPlan plan) {
        return DeepStack.call(() -> {
            try {
                return written(new ModuleContext(system, calls), plan);
            } catch (Unexportable e) {
                return refused(e.reason());
            }
        });
    }

    private static TlaExport written(ModuleContext module, ExportPlan plan) {
        module.omissions.addAll(plan.omissions());
        Hearing hearing = new Hearing(module);
        AlgorithmText algorithm = new AlgorithmText(module, hearing, plan);
        ClaimTexts texts = new ClaimTexts(module, hearing);
        List<String> body = new ArrayList<>(algorithm.lines());
        body.add(Blocks.title("Claims"));
        List<ClaimTexts.Exported> claims = new ArrayList<>();
        algorithm.definedness().ifPresent(formula -> {
            body.add(Blocks.define("Definedness", formula));
            claims.add(new ClaimTexts.Exported(
                    plan.definedness(), "Definedness", false, List.of("INVARIANT Definedness")));
        });
        if (module.system.claims().stream().anyMatch(ClaimTexts::hears)) {
            body.add(Blocks.comment("What the processes may have heard in the step at hand"));
            body.add(Blocks.define("Causes", hearing.causes(algorithm.assumed())));
        }
        Consumer<GuidedClaim> export = claim -> module.unlessOmitted(claim.name(), () -> texts.claim(claim, body))
                .ifPresent(claims::add);
        module.system.claims().forEach(export);
        if (!module.system.presence().isEmpty()) {
            body.add(Blocks.title("Invariants that Earshot has found"));
            module.system.presence().forEach(export);
        }

        List<String> good = new ArrayList<>();
        List<ClaimTexts.Exported> terminations = goodRounds(module, texts, algorithm.assumed(), good);
        Configurations configurations =
                new Configurations(module, plan, String.join("\n", body) + good + module.helpers.definitions());
        configurations.add(module.name, "Spec", "Bound", claims);
        String goodName = module.name + "GoodRounds";
        if (!terminations.isEmpty()) {
            configurations.add(goodName, "GoodSpec", "GoodBound", terminations);
        }

        Map<String, String> files = new LinkedHashMap<>();
        List<String> lines = head(module, configurations, algorithm);
        lines.addAll(body);
        files.put(module.name + ".tla", Blocks.module(module.name, lines));
        if (!terminations.isEmpty()) {
            files.put(goodName + ".tla", Blocks.module(goodName, good));
        }
        files.put("HeardOf.tla", library());
        files.putAll(configurations.files());
        return new TlaExport(files, configurations.checks(), module.omissions);
    }

    private static List<ClaimTexts.Exported> goodRounds(
            ModuleContext module, ClaimTexts texts, Hearing.Rule assumed, List<String> lines) {
        lines.add(
                Blocks.comment(
                        "After any run of " + module.name
                                + ", good rounds may follow. What each of them reaches is an invariant. The bounds are those of that module."));
        lines.add("EXTENDS " + module.name);
        lines.add("VARIABLE good    \\* 0 before the good rounds, then the number of the last one");
        List<String> actions = new ArrayList<>(List.of("good = 0 /\\ good' = 0 /\\ Next"));
        List<ClaimTexts.Exported> terminations = new ArrayList<>();
        for (GoodRoundChain chain : module.system.terminations()) {
            module.unlessOmitted(chain.name(), () -> texts.termination(chain, assumed, lines, actions))
                    .ifPresent(terminations::add);
        }
        lines.add("");
        lines.add(Blocks.define("GoodNext", Blocks.any(actions)));
        lines.add("GoodSpec == Init /\\ good = 0 /\\ [][GoodNext]_<<vars, good>>");
        if (module.variables.hasPhase()) {
            lines.add("GoodBound == Bound \\/ good > 0");
        }
        return terminations;
    }

    /** What is bounded and what is left out, then the declarations and the helper methods. */
    private static List<String> head(ModuleContext module, Configurations configurations, AlgorithmText algorithm) {
        List<String> lines = new ArrayList<>();
        lines.add(Blocks.comment("Bounded: " + module.name + ".cfg checks "
                + configurations.checks().get(0).instance()
                + (module.variables.hasPhase()
                        ? ". It says nothing of later phases."
                        : ", for any number of rounds.")));
        lines.add(Blocks.comment("Not exported: " + NEVER_EXPORTED + "."));
        module.omissions.forEach(it -> lines.add(Blocks.comment("NOT EXPORTED: " + it)));
        lines.add("EXTENDS HeardOf");
        if (!configurations.constants().isEmpty()) {
            lines.add("CONSTANTS " + String.join(", ", configurations.constants()));
        }
        lines.addAll(configurations.definitions());
        lines.addAll(algorithm.declarations());
        if (!module.helpers.definitions().isEmpty()) {
            lines.add(Blocks.title("Helper methods"));
            lines.addAll(module.helpers.definitions());
        }
        return lines;
    }

    private static String library() {
        try (InputStream text = Objects.requireNonNull(TlaExport.class.getResourceAsStream("HeardOf.tla"))) {
            return new String(text.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
