package dev.earshot.log.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StepException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each safety claim is false in an executed run of a weakened copy, so none says nothing. */
class SlotPaxosMutantsTest {
    private static final Path SOURCE =
            Path.of(System.getProperty("basedir", "."), "src/main/java/dev/earshot/log/protocol/SlotPaxos.java");
    private static final int N = 3;
    private static final int RUNS = 200;
    private static final int ROUNDS = 12;

    /** The claims are named by their beginnings. */
    private record Mutant(String right, String wrong, List<String> claims) {
        Mutant(String right, String wrong, String... claims) {
            this(right, wrong, List.of(claims));
        }
    }

    private static final List<Mutant> MUTANTS = List.of(
            new Mutant(
                    "ts == phase() + 1 && in.isMajority()",
                    "ts == phase() + 1",
                    "a decision is locked",
                    "a majority has taken part"),
            new Mutant(
                    "latest.isPresent() ? latest : later", "later", "after a decision", "agreement", "irrevocability"),
            new Mutant("}\n            proposal = Optional.empty();", "}", "what was proposed is over"),
            new Mutant("Optional.of(in.from(coord()))", "later", "what is accepted in one phase"),
            new Mutant("accepted = Optional.of(in.from(coord()));", "", "who has a timestamp"),
            new Mutant(
                    "ts = phase() + 1;", "ts = phase() + 2;", "timestamps are of earlier", "timestamps are of phases"),
            new Mutant("sure = true;\n                decide(accepted.get());", "sure = true;", "who is sure"),
            new Mutant("sure = false;", "", "nobody is sure"),
            new Mutant("}\n            first = Optional.empty();", "}", "inputs stay"),
            new Mutant(
                    "proposal = first;",
                    "proposal = Optional.of((V) Integer.valueOf(-1));",
                    "proposals are inputs",
                    "what is accepted is an input",
                    "validity"));

    @Test
    void each_safety_claim_has_a_mutant() {
        List<String> named =
                MUTANTS.stream().flatMap(mutant -> mutant.claims().stream()).toList();

        assertThat(safetyClaims(Protocol.of(SlotPaxos<Integer>::new)))
                .hasSameSizeAs(named)
                .allSatisfy(claim -> assertThat(named).anyMatch(claim.name()::startsWith));
    }

    @Test
    @Tag("heavy")
    void the_runs_that_refute_the_mutants_do_not_refute_the_protocol(@TempDir Path folder) throws Exception {
        assertThat(refuted(Protocol.of(SlotPaxos<Integer>::new), List.of(""))).isEmpty();
        try (URLClassLoader loader = compile(folder)) {
            for (int i = 0; i < MUTANTS.size(); i++) {
                Protocol<?> mutant = Protocol.of(loader.loadClass("mutant" + i + ".SlotPaxos"), Map.of());
                List<String> claims = MUTANTS.get(i).claims();

                assertThat(refuted(mutant, claims)).containsExactlyInAnyOrderElementsOf(claims);
            }
        }
    }

    private static URLClassLoader compile(Path folder) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none", "-nowarn", "-cp", System.getProperty("java.class.path"), "-d", folder.toString()));
        String source = Files.readString(SOURCE).replace("\r\n", "\n");
        for (int i = 0; i < MUTANTS.size(); i++) {
            Mutant mutant = MUTANTS.get(i);
            assertThat(source).containsOnlyOnce(mutant.right());
            String changed = source.replace(SlotPaxos.class.getPackageName(), "mutant" + i)
                    .replace("public final class", "@SuppressWarnings(\"unchecked\") public final class")
                    .replace(mutant.right(), mutant.wrong());
            Path file = Files.createDirectory(folder.resolve("mutant" + i)).resolve("SlotPaxos.java");
            arguments.add(Files.writeString(file, changed).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, SlotPaxosMutantsTest.class.getClassLoader());
    }

    private static <P extends RoundProcess<?, ?>> List<Claim<P>> safetyClaims(Protocol<P> protocol) {
        return protocol.spec().claims().stream()
                .filter(claim -> claim.kind() != Claim.Kind.REACHABLE)
                .toList();
    }

    /** Those of the beginnings with which a claim is false in seeded runs. A false claim does not end a run. */
    private static <P extends RoundProcess<?, ?>> Set<String> refuted(Protocol<P> protocol, List<String> beginnings)
            throws ReflectiveOperationException {
        List<Object> inputs = new ArrayList<>();
        for (int p = 0; p < N; p++) {
            inputs.add(Class.forName(
                            protocol.type().getName() + "$Input",
                            true,
                            protocol.type().getClassLoader())
                    .getConstructor(Object.class, Object.class)
                    .newInstance(p, N + p));
        }
        ClaimWatch<P> watch = new ClaimWatch<>(protocol);
        Set<String> refuted = new TreeSet<>();
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < RUNS && refuted.size() < beginnings.size(); i++) {
            Lockstep<P> run = Lockstep.start(protocol, inputs);
            while (run.round() < ROUNDS && step(run, random)) {
                for (Claim<P> claim : safetyClaims(protocol)) {
                    Optional<String> wanted =
                            beginnings.stream().filter(claim.name()::startsWith).findFirst();
                    if (wanted.isPresent()
                            && ClaimWatch.isAsked(protocol, claim, run.round(), true)
                            && watch.check(claim, run).isPresent()) {
                        refuted.add(wanted.get());
                    }
                }
            }
        }
        return refuted;
    }

    /** A mutant may throw, which ends its run. */
    private static boolean step(Lockstep<?> run, SplittableRandom random) {
        List<PidSet> heard = IntStream.range(0, N)
                .mapToObj(p -> PidSet.ofBits(random.ints(2, 0, 1 << N).reduce(0, (some, more) -> some | more)))
                .toList();
        try {
            run.step(HeardOfSets.of(heard));
            return true;
        } catch (StepException thrown) {
            assertThat(run.protocol().type().getName()).startsWith("mutant");
            return false;
        }
    }
}
