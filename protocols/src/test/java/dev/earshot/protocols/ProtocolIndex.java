package dev.earshot.protocols;

import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Generates docs/protocols/README.md, the tables of all algorithms. */
final class ProtocolIndex {
    /** Line counts of other systems; the page gives their sources. */
    private static final Map<String, String> PSYNC = Map.ofEntries(
            Map.entry("OneThirdRule", "50"),
            Map.entry("LastVoting", "89"),
            Map.entry("BenOr", "58"),
            Map.entry("FloodMin", "22"),
            Map.entry("SetAgreement", "(39)"),
            Map.entry("KSetEarlyStopping", "30"),
            Map.entry("LatticeAgreement", "30"),
            Map.entry("ApproximateAgreement", "(49)"),
            Map.entry("TwoPhaseCommit", "53"),
            Map.entry("EagerReliableBroadcast", "27"));

    private static final Map<String, String> DISTALGO = Map.of("Paxos", "(43)", "TwoPhaseCommit", "39");

    private static final String PAGE = """
            # The algorithms

            The catalogue has %d algorithms, and `earshot verify` proves the claims of %d of them for all n. Each algorithm's
            page shows its parameters, its rounds, the Java of its claims, their verdicts, and sample runs.
            Every algorithm claims invariants, safety properties and termination. It also has a `reachable` claim, which guards
            against vacuous truth.

            | algorithm | what it is | source |
            |---|---|---|
            %s
            ## Assumptions

            - **rounds** is the number of rounds in a phase.
            - **safe** is `always` if safety holds under any heard-of sets. Otherwise it gives the class of the algorithm and the
              communication predicates that it assumes. [The model](../reference/model.md) defines both.
            - **good rounds** lists the predicates that the first termination claim needs in addition. The algorithm's page gives
              their order and the states from which they start.

            | algorithm | rounds | safe | good rounds |
            |---|--:|---|---|
            %s
            ## Algorithms without a proof

            The verifier cannot read a state that holds a tree or a list of unbounded depth. These algorithms are explored and
            sampled instead. `earshot verify --all` skips them and says so.

            | algorithm | verdict | scope |
            |---|---|---|
            %s
            A test also checks all runs of EIGByz with n = 5, f = 2 and two values with a solver. Its formulas are not derived from
            the code; the test compares them with the code on random runs.

            ## Size

            **proved** counts the claims that `earshot verify` proves for all n. The other columns count lines: **algorithm** those
            of the class outside its nested class `Claims`, and **claims** those of `Claims`. Comments, imports, blank lines and
            inherited code are not counted.

            | name | proved | algorithm | claims | PSync | DistAlgo |
            |---|--:|--:|--:|--:|--:|
            %s
            PSync's figures, and DistAlgo's for Paxos, are the counts published with PSync (Drăgoi, Henzinger and Zufferey, POPL
            2016). DistAlgo's two-phase commit is the two process classes of its `da/examples/2pcommit/orig.da` at commit 72c99ec,
            counted by the method above. A figure in parentheses belongs to another algorithm or variant for the same problem.

            One example of PSync has no counterpart here: the Θ model. Its theorem needs messages that arrive after their tick, and
            a communication-closed round drops those.
            """;

    private ProtocolIndex() {}

    static String page() {
        List<Entry> all = Catalog.entries();
        List<Entry> unproved =
                all.stream().filter(entry -> entry.unproved().isPresent()).toList();
        return PAGE.formatted(
                all.size(),
                all.size() - unproved.size(),
                rows(all, entry -> List.of(entry.description(), new ProtocolSource(entry.type()).citation())),
                rows(all, ProtocolIndex::assumptions),
                rows(unproved, ProtocolIndex::exploration),
                rows(all, ProtocolIndex::size));
    }

    private static String rows(List<Entry> entries, Function<Entry, List<String>> cells) {
        return entries.stream()
                .map(entry -> "| [%s](%s.md) | %s |\n"
                        .formatted(entry.name(), entry.name(), String.join(" | ", cells.apply(entry))))
                .collect(Collectors.joining());
    }

    private static List<String> assumptions(Entry entry) {
        Protocol<?> protocol = entry.load(4, Map.of());
        String assumed = String.join(", ", entry.assumptions());
        String safe = switch (entry.synchrony()) {
            case SAFE_ALWAYS -> assumed.isEmpty() ? "always" : "value faults, any timing: " + assumed;
            case WAITING -> "waiting: " + assumed;
            case SYNCHRONOUS -> (protocol.isAltered() ? "value faults, synchronous: " : "synchronous: ") + assumed;
        };
        String goodRounds = protocol.spec().terminations().get(0).links().stream()
                .flatMap(link -> link.conditions().stream())
                .map(Assumption::name)
                .distinct()
                .collect(Collectors.joining(", "));
        return List.of(
                String.valueOf(protocol.roundOrder().perPhase()), safe, goodRounds.isEmpty() ? "none" : goodRounds);
    }

    private static List<String> exploration(Entry entry) {
        List<String> explored = Golden.lines("explored/" + entry.name() + ".txt");
        boolean holds = explored.stream().skip(1).allMatch(line -> line.matches("(HOLDS|REACHED) .*"));
        return List.of(holds ? "holds" : "not refuted", "`" + explored.get(0) + "`");
    }

    private static List<String> size(Entry entry) {
        long proved = entry.unproved().isPresent()
                ? 0
                : Golden.lines("proofs/" + entry.name() + ".txt").stream()
                        .filter(line -> line.startsWith("PROVED"))
                        .count();
        ProtocolSource source = new ProtocolSource(entry.type());
        return List.of(
                String.valueOf(proved),
                String.valueOf(source.algorithmLines()),
                String.valueOf(source.claimLines()),
                PSYNC.getOrDefault(entry.name(), ""),
                DISTALGO.getOrDefault(entry.name(), ""));
    }
}
