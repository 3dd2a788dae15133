package dev.earshot.experiments.latency;

import dev.earshot.runtime.notation.QuantityNormaliser;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the number 1 in a file stands for, such as {@code ms} or {@code 0.5ms}.
 *
 * @param symbol ns, us, ms, s, m or h
 */
record DelayUnit(BigDecimal factor, String symbol) {
    private static final Pattern FORM = Pattern.compile("([0-9]{0,9}\\.?[0-9]{1,9})?(\\p{L}+)");
    private static final String SHORT = "[nuµμ]?s|secs?";
    private static final String PLAIN = "(?i:ms|[nuµμm]secs?|millis|micros|nanos|(?:milli|micro|nano)?se[ck]onds|"
            + "(?:milli|mikro)?sekunden)|[µμ]s";

    /** A unit in brackets or after "in", or one that is no other word and does not follow a number. */
    private static final List<Pattern> IN_TITLE = List.of(
            Pattern.compile("(?i)(?:[(\\[_]|\\bin )(min)ut(?:es|en|os|i)\\b"),
            Pattern.compile("(?<=^|[\\s_]|(?i:rtt|delay|latency|time))[(\\[](" + SHORT + ")[)\\]]"),
            Pattern.compile("\\b(?i:[ie]n|em|units?)[:=]? ?(?<=[ :=])(" + SHORT + ")(?![\\p{L}-])"),
            Pattern.compile("(?<![\\p{L}0-9]|[0-9] )(" + PLAIN + ")(?![\\p{L}])"));

    /** As in {@code rtt_us}, {@code RTT/s} or {@code latencyMs}. */
    private static final Pattern SUFFIX =
            Pattern.compile("(?:^|[_ /.,(\\[-])((?i:" + SHORT + "))[)\\]]?$|\\p{Ll}(Ms|Us|Ns|Millis|Micros|Nanos)$");

    /** The second in other languages, with a group for each of milli, micro and nano. */
    private static final Pattern FOREIGN = Pattern.compile(
            "(?iu)(?<![a-zа-я])(?!\\p{L}*(?:seconds|sekunden|secs?)(?![\\p{L}.])|(?:second[eo]?|segundo) )"
                    + "(?:(mill?is?|m|милли|м|毫|ミリ|밀리)|(mi[ck]ros?|[uµμ]|микро|мк|微|マイクロ)|(nanos?|n|нано|н|纳|ナノ))?"
                    + "(?:se[ckg](?:[ou]n[dt]\\p{L}{0,3})?|saniye|с(?:ек\\p{L}{0,5})?|秒|초)(?!\\p{L})\\.?");

    /** The text with such units as symbols. */
    static String translated(String text) {
        return FOREIGN.matcher(text.replace('（', '(').replace('）', ')'))
                .replaceAll(unit -> unit.group(1) != null
                        ? "ms"
                        : unit.group(2) != null ? "µs" : unit.group(3) != null ? "ns" : "s");
    }

    static Optional<DelayUnit> of(String text) {
        Matcher form = FORM.matcher(QuantityNormaliser.canonical(text));
        if (!form.matches()) {
            return Optional.empty();
        }
        BigDecimal factor = form.group(1) == null ? BigDecimal.ONE : new BigDecimal(form.group(1));
        return QuantityNormaliser.unit(form.group(2))
                .filter(any -> factor.signum() > 0)
                .map(symbol -> new DelayUnit(factor, symbol));
    }

    /** The symbol of the unit that a title or the name of a place states. */
    static Optional<String> inTitle(String text) {
        return IN_TITLE.stream()
                .flatMap(pattern -> Stream.of(text, translated(text)).map(pattern::matcher))
                .filter(Matcher::find)
                .findFirst()
                .flatMap(found -> symbol(found.group(1)));
    }

    /** The symbol of the unit that the name of a column of delays states. */
    static Optional<String> inColumnName(String name) {
        Matcher suffix = SUFFIX.matcher(translated(name));
        return inTitle(name)
                .or(() -> suffix.find()
                        ? symbol(suffix.group(1) == null ? suffix.group(2) : suffix.group(1))
                        : Optional.empty());
    }

    private static Optional<String> symbol(String word) {
        return QuantityNormaliser.unit(
                word.replaceFirst("(?i)sekunden", "seconds").replaceFirst("(?i)mikro", "micro"));
    }

    boolean isScaled() {
        return factor.compareTo(BigDecimal.ONE) != 0;
    }

    double nanos() {
        return factor.multiply(BigDecimal.valueOf(QuantityNormaliser.nanos(symbol)))
                .doubleValue();
    }

    @Override
    public String toString() {
        return (isScaled() ? factor.toPlainString() : "") + symbol;
    }
}
