package dev.earshot.runtime.progress;

import static dev.earshot.runtime.progress.RuntimeRule.EARLY_TELLING;
import static dev.earshot.runtime.progress.RuntimeRule.FALLBACK;
import static dev.earshot.runtime.progress.RuntimeRule.FLOW_CONTROL;
import static dev.earshot.runtime.progress.RuntimeRule.MAJORITY_PACE;
import static dev.earshot.runtime.progress.RuntimeRule.MEMORY;
import static dev.earshot.runtime.progress.RuntimeRule.QUIET;
import static dev.earshot.runtime.progress.RuntimeRule.SIDELINE;
import static dev.earshot.runtime.progress.RuntimeRule.TELLING;

import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.text.UnknownFormException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that are switched on: a row of {@link #TABLE}, and the rules that were added to it or taken from it. Stored
 * studies name their row, so the switches of a row that has been released never change.
 *
 * @param row the name of the row
 * @param switches a bit for each rule that is on, at its ordinal
 */
public record RuleSet(String row, int switches) {

    /** The rules that releases 0.8.0 and 0.9.0 switched on. Each acts as it does today. */
    public static final RuleSet RELEASE_0_8 =
            new RuleSet("0.8", bits(TELLING, QUIET, FALLBACK, EARLY_TELLING, MAJORITY_PACE, MEMORY, FLOW_CONTROL));

    /** The rules of a policy that names none. */
    public static final RuleSet DEFAULT = RELEASE_0_8.named("default@0.11").with(SIDELINE, RuntimeRule.SILENCE);

    /** Rounds that close only as the algorithm and the policy say, and in which every process computes its result. */
    public static final RuleSet PLAIN = new RuleSet("plain", 0);

    /** All rows. */
    public static final List<RuleSet> TABLE = List.of(RELEASE_0_8, DEFAULT, PLAIN);

    /** How long a deployed member waits for a word of a peer until it suspects that peer. */
    public static final Duration SILENCE = Duration.ofSeconds(1);

    /** The forms of rules, for messages. */
    public static final String FORMS =
            "default, which is stored as default@0.11, plain for rounds without runtime optimisations, or 0.8;"
                    + " single rules are switched as in default - fallback or plain + telling";

    /** The rows that stored files may name and that no run follows any more, each with the release that removed it. */
    private static final Map<String, String> REMOVED_ROWS =
            Map.of("0.5", "0.10.0", "0.6", "0.10.0", "0.7", "0.10.0", "default@0.10", "0.11.0");

    private static final String WINDOW = "window";

    /** The switches that stored files may name, and that are always on. */
    private static final List<String> ALWAYS_ON = List.of(
            "synchronous-rounds",
            "liar-quorums",
            "retention",
            "unlearned-waits",
            "timed-at-once",
            "late-repeats",
            "grace",
            "finish-phase");

    /** What users call {@link #DEFAULT}. */
    private static final String DEFAULT_WORD = "default";

    /** That word at the start of a text. */
    private static final Pattern DEFAULT_NAME = Pattern.compile("^" + DEFAULT_WORD + "(?![^\\s+-])");

    /** A sign and the word after it. The hyphen within a word is no sign. */
    private static final Pattern CHANGE = Pattern.compile("\\G\\s*([+-])\\s*([a-z]+(?:-[a-z]+)*)");

    /** The rules under which the policy runs. */
    public static RuleSet of(RoundPolicy policy) {
        return policy.rules().equals(DEFAULT_WORD) ? DEFAULT : parse(policy.rules());
    }

    /** The text with the name of today's row in place of {@code default}. Whatever is stored names its rules so. */
    public static String pinned(String text) {
        return pinned(text, DEFAULT.row);
    }

    /** The same with the name that the default had in some release. */
    public static String pinned(String text, String row) {
        return DEFAULT_NAME.matcher(text).replaceFirst(Matcher.quoteReplacement(row));
    }

    /** The name of the row in a stored text, if that row is or was the default and is named after it. */
    public static Optional<String> defaultIn(String stored) {
        return Optional.of(rowIn(stored)).filter(name -> name.startsWith(DEFAULT_WORD + "@"));
    }

    /**
     * Why runs that another Earshot made under these rules cannot be joined by new ones, although the text is still
     * valid; empty if they can.
     */
    public static Optional<String> changedIn(String stored) {
        return Optional.of("the rules " + RELEASE_0_8.row + " act differently since 0.11.0")
                .filter(any -> rowIn(stored).equals(RELEASE_0_8.row));
    }

    /**
     * Reads {@code default} or the name of a row, and changes to it, as in {@code default - memory - quiet}.
     *
     * @throws IllegalArgumentException if there is no such row or rule
     */
    public static RuleSet parse(String given) {
        removedIn(given).ifPresent(removed -> {
            throw new IllegalArgumentException(removed);
        });
        return parseStored(given);
    }

    /** What the text asks for that was removed, and what replaces it; empty if there is nothing. */
    public static Optional<String> removedIn(String text) {
        String name = rowIn(text);
        if (REMOVED_ROWS.containsKey(name)) {
            return Optional.of("the rules " + name + " were removed in " + REMOVED_ROWS.get(name)
                    + "; use default, or plain for rounds without runtime optimisations");
        }
        for (Matcher change = CHANGE.matcher(text.substring(name.length())); change.find(); ) {
            String word = change.group(2);
            boolean isOn = change.group(1).equals("+");
            if (isOn && word.equals(WINDOW)) {
                return Optional.of(
                        "the rule window was removed in 0.10.0; leave it out, and have flow-control on in its place");
            }
            if (!isOn && ALWAYS_ON.contains(word)) {
                return Optional.of("the rule " + word + " is always on since 0.10.0; leave its switch out");
            }
        }
        return Optional.empty();
    }

    /**
     * As {@link #parse}, but the default replaces a removed row, flow control replaces the window, and the other
     * removed switches are skipped.
     */
    public static RuleSet parseStored(String given) {
        String text = pinned(given);
        String name = rowIn(text);
        RuleSet rules =
                REMOVED_ROWS.containsKey(name) ? DEFAULT : row(name).orElseThrow(() -> new UnknownFormException(given));
        String changes = text.substring(name.length()).stripTrailing();
        boolean hasWindow = name.equals("0.7");
        int end = 0;
        for (Matcher change = CHANGE.matcher(changes); change.find(); end = change.end()) {
            if (change.group(2).equals(WINDOW)) {
                hasWindow = change.group(1).equals("+");
            } else if (!ALWAYS_ON.contains(change.group(2))) {
                RuntimeRule rule = rule(change.group(2));
                rules = change.group(1).equals("+") ? rules.with(rule) : rules.without(rule);
            }
        }
        if (end < changes.length()) {
            throw new IllegalArgumentException("'" + changes.substring(end).strip() + "' is not + or - and a rule");
        }
        return hasWindow ? rules.with(FLOW_CONTROL) : rules;
    }

    private static String rowIn(String text) {
        return text.split("[\\s+-]", 2)[0];
    }

    private static Optional<RuleSet> row(String name) {
        return TABLE.stream().filter(it -> it.row.equals(name)).findFirst();
    }

    /** Whether the text names a row that {@link #suspects}. The text may be that of another release, or no rules at all. */
    public static boolean suspectsUnder(String text) {
        return defaultIn(pinned(text)).isPresent();
    }

    private static RuntimeRule rule(String word) {
        return Stream.of(RuntimeRule.values())
                .filter(it -> it.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no rule '" + word + "' among "
                        + Stream.of(RuntimeRule.values()).map(RuntimeRule::word).collect(Collectors.joining(", "))));
    }

    private static int bits(RuntimeRule... rules) {
        int bits = 0;
        for (RuntimeRule rule : rules) {
            bits |= 1 << rule.ordinal();
        }
        return bits;
    }

    private RuleSet named(String name) {
        return new RuleSet(name, switches);
    }

    /** Whether the rule is on. */
    public boolean has(RuntimeRule rule) {
        return (switches & 1 << rule.ordinal()) != 0;
    }

    /** Whether the rule is on although its row lacks it, so that a user has asked for it. */
    public boolean adds(RuntimeRule rule) {
        return has(rule) && row(row).filter(it -> it.has(rule)).isEmpty();
    }

    /**
     * Whether a simulation suspects a process after {@link #SILENCE}, as deployed members do under all rules, unless it
     * is told otherwise. Under the other rows it sends no heartbeats unasked.
     */
    public boolean suspects() {
        return suspectsUnder(row);
    }

    /** These rules, with some more switched on. */
    public RuleSet with(RuntimeRule... rules) {
        return new RuleSet(row, switches | bits(rules));
    }

    /** These rules, with some switched off. */
    public RuleSet without(RuntimeRule... rules) {
        return new RuleSet(row, switches & ~bits(rules));
    }

    /** The policy, under these rules in place of its own. */
    public RoundPolicy over(RoundPolicy policy) {
        return new RoundPolicy(
                policy.timeouts(),
                policy.closing(),
                policy.catchUp(),
                policy.ahead(),
                policy.leap(),
                policy.repeat(),
                policy.linger(),
                policy.synchronousAcknowledged(),
                policy.synchroniser(),
                text());
    }

    /** The shortest text that {@link #parse} reads as these rules. */
    public String text() {
        RuleSet named = row(row).orElseThrow();
        return Stream.of(RuntimeRule.values())
                .filter(rule -> has(rule) != named.has(rule))
                .map(rule -> (has(rule) ? " + " : " - ") + rule.word())
                .collect(Collectors.joining("", named.equals(DEFAULT) ? DEFAULT_WORD : row, ""));
    }
}
