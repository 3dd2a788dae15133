package dev.earshot.cli.console;

import dev.earshot.runtime.monitor.Looked;
import dev.earshot.specs.lockstep.Protocol;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Phrases that several answers share. */
public final class Words {
    private Words() {}

    /** The values of the parameters, as in {@code (f=1)}; empty if there is none. */
    public static String parameters(Protocol<?> protocol) {
        return protocol.parameters().isEmpty()
                ? ""
                : protocol.parameters().entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    /** A count with its noun, as in {@code 1 round} and {@code 2 rounds}. */
    public static String count(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : thing.endsWith("s") ? "es" : "s");
    }

    /** How many rounds several runs took, as in {@code 4 to 12 rounds, 5.30 on average}, or {@code 4 rounds} if all agree. */
    public static String rounds(IntSummaryStatistics rounds) {
        return rounds.getMin() == rounds.getMax()
                ? count(rounds.getMax(), "round")
                : String.format(
                        Locale.ROOT,
                        "%d to %d rounds, %.2f on average",
                        rounds.getMin(),
                        rounds.getMax(),
                        rounds.getAverage());
    }

    /**
     * Says where the watched claims held, claiming no more than was checked.
     *
     * @param thing what a run is called
     */
    public static String held(Looked at, String thing) {
        String unseen = at.unseen() == 0 ? "" : "; no round was observed in " + count(at.unseen(), thing);
        if (at.cuts() == 0) {
            return "no claim was checked: no global state was observed" + unseen;
        }
        return (held(at.held()) == 0
                        ? "no claim was checked"
                        : count(held(at.held()), "claim") + " held throughout (" + count(at.cuts(), "state")
                                + " checked)")
                + notLookedAt(at.held())
                + unseen;
    }

    /** The claims that were never evaluated, if any, as the end of a sentence; three are named. */
    public static String notLookedAt(Map<String, Long> held) {
        long untested = untested(held);
        return untested == 0
                ? ""
                : held.entrySet().stream()
                        .filter(claim -> claim.getValue() == 0)
                        .limit(3)
                        .map(claim -> '"' + claim.getKey() + '"')
                        .collect(Collectors.joining(
                                ", ", "; not checked: ", untested > 3 ? " and " + (untested - 3) + " more" : ""));
    }

    /** How many claims were evaluated at least once, and held. */
    public static long held(Map<String, Long> held) {
        return held.size() - untested(held);
    }

    /** How many claims were never evaluated. */
    static long untested(Map<String, Long> held) {
        return held.values().stream().filter(cuts -> cuts == 0).count();
    }

    /** Adds both numbers to the last line of an answer, which are 0 where a claim was refuted. */
    public static void summarise(Map<String, Object> summary, Map<String, Long> held, boolean refuted) {
        summary.put("held", refuted ? 0 : held(held));
        summary.put("untested", refuted ? 0 : untested(held));
    }

    /** What was checked, as data. */
    public static Map<String, Object> data(Looked at) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("runs", at.runs());
        data.put("cuts", at.cuts());
        data.put("unseen", at.unseen());
        data.put("held", at.held());
        return data;
    }
}
