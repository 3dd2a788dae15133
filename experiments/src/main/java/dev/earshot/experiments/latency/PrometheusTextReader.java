package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.DecimalMark;
import dev.earshot.runtime.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads a histogram in the text format of Prometheus and OpenMetrics: {@code rtt_seconds_bucket{le="0.005"} 70}. */
@NullMarked
final class PrometheusTextReader {
    private static final Pattern COMMENT = Pattern.compile("# (TYPE|HELP) .*");
    private static final String QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
    private static final Pattern BUCKET = Pattern.compile("([\\w:.]+)_bucket\\s*\\{(.*)");

    /** A name with other characters stands in quotes among the labels. */
    private static final Pattern QUOTED_BUCKET = Pattern.compile("\\{((?:\\s*+(?:\\w++|" + QUOTED + ")\\s*+=\\s*+"
            + QUOTED + "\\s*+,)*+)\\s*+\"([^\"]{1,1000})_bucket\"\\s*+,(.*)");

    private static final Pattern BOUND = Pattern.compile("(?:^|,)\\s*(?:le|\"le\")\\s*=\\s*\"([^\"]{1,80})\"");

    /** The label le as CSV, JSON and line protocols write it. */
    private static final Pattern EXPORTED_BOUND = Pattern.compile("\\ble(=|\"+: ?)[\\\\\"]*[0-9+]");

    private static final Pattern HEADER_OF_BOUNDS =
            Pattern.compile("[0-9]\\p{L}{0,2}\"?[,;\t]\"?(\\+Inf|le_inf)\\b", Pattern.CASE_INSENSITIVE);

    /** A quoted value may hold braces. A timestamp or an exemplar may follow the count. */
    private static final Pattern LABELS_AND_COUNT =
            Pattern.compile("((?:[^\"}]++|" + QUOTED + ")*+)}\\s*([-+.eE0-9]+)(?:\\s.*)?");

    /** A line of a metric whose name ends in _bucket; {@code rest} follows the opening brace. */
    private record Sample(String metric, String rest, long line) {
        static Optional<Sample> in(String text, long line) {
            Matcher plain = BUCKET.matcher(text.strip());
            Matcher quoted = QUOTED_BUCKET.matcher(text.strip());
            if (plain.matches()) {
                return Optional.of(new Sample(plain.group(1), plain.group(2), line));
            }
            return quoted.matches()
                    ? Optional.of(new Sample(quoted.group(2), quoted.group(1) + quoted.group(3), line))
                    : Optional.empty();
        }

        /** False of a gauge such as token_bucket. */
        boolean hasBound() {
            return BOUND.matcher(rest).find();
        }
    }

    private PrometheusTextReader() {}

    /** Whether a file with these first lines has that format. */
    static boolean is(List<String> head) {
        return head.stream()
                .anyMatch(line -> COMMENT.matcher(line.strip()).matches()
                        || Sample.in(line, 0).isPresent());
    }

    static DelayFile.Reading read(TextFile file, DelayFileOptions options) {
        List<Sample> samples = samples(file, options);
        String metric = chosen(
                samples.stream()
                        .filter(Sample::hasBound)
                        .map(Sample::metric)
                        .distinct()
                        .toList(),
                options);
        CumulativeHistogram histogram = new CumulativeHistogram(
                options,
                new DelayConverter(
                        options, CellNumberParser.of(DecimalMark.POINT), unit(metric), LabelMatcher.words(metric)));
        samples.stream()
                .filter(sample -> sample.metric().equals(metric))
                .forEach(sample -> add(sample, histogram, file));
        DelayFile.Reading reading = histogram.reading();
        if (!histogram.hasInfiniteBound()) {
            throw new IllegalArgumentException(
                    options.file() + " has no bucket of " + metric
                            + " with le=\"+Inf\", so its longest delays may be missing; save the whole scrape, or add that line");
        }
        return reading;
    }

    /** By convention the unit is the last word, so that of {@code ms_gateway_seconds} is not ms. */
    private static Optional<String> unit(String metric) {
        return DelayUnit.inColumnName(metric.substring(metric.lastIndexOf('_') + 1))
                .or(() -> DelayUnit.inColumnName(metric));
    }

    /** Refuses a scrape, and buckets of Prometheus in another layout than a row for each. */
    static void requireNoBuckets(TextFile file, List<String> head, DelayFileOptions options) {
        String metric = options.metric().filter(name -> !name.equals("all")).orElse("");
        if (is(head)
                && samples(file, options).stream()
                        .anyMatch(sample ->
                                sample.hasBound() && (sample.metric() + "_bucket{" + sample.rest()).contains(metric))) {
            throw new IllegalArgumentException(
                    options.file()
                            + " has a cumulative histogram, since its lines have the label le; add the option 'cumulative', or 'not cumulative' and 'column NAME' to read it as a table");
        } else if (HEADER_OF_BOUNDS.matcher(head.get(0)).find()
                || head.stream()
                        .anyMatch(line -> !line.startsWith("#")
                                && line.contains(metric)
                                && EXPORTED_BOUND.matcher(line).find())) {
            throw new IllegalArgumentException(
                    options.file() + " looks like a cumulative histogram in a layout that cannot be read; write a row"
                            + " for each bucket under the header le,count and add the option 'cumulative', or else add 'not cumulative'");
        }
    }

    private static String chosen(List<String> metrics, DelayFileOptions options) {
        if (metrics.isEmpty()) {
            throw new IllegalArgumentException(options.file()
                    + " has no cumulative histogram, whose lines look like rtt_seconds_bucket{le=\"0.005\"} 70");
        }
        return options.metric()
                .map(name -> name.replaceFirst("_bucket$", ""))
                .or(() -> metrics.size() == 1 ? Optional.of(metrics.get(0)) : Optional.empty())
                .filter(metrics::contains)
                .orElseThrow(() -> new IllegalArgumentException(options.file() + " has cumulative histograms of "
                        + LabelMatcher.list(metrics) + "; choose one with the option 'metric NAME'"));
    }

    private static List<Sample> samples(TextFile file, DelayFileOptions options) {
        List<Sample> samples = new ArrayList<>();
        int skip = options.skip().orElse(0);
        try (BufferedReader reader = new BufferedReader(file.reader())) {
            long line = 0;
            for (String text = reader.readLine(); text != null; text = reader.readLine()) {
                if (++line > skip) {
                    Sample.in(text, line).ifPresent(samples::add);
                }
                if (samples.size() > WeightedDelays.MAX_ROWS) {
                    throw new IllegalArgumentException(
                            file.name() + " has more than " + WeightedDelays.MAX_ROWS + " buckets, which is the limit");
                }
            }
        } catch (IOException e) {
            throw TextFile.unreadable(file.name(), e);
        }
        return samples;
    }

    private static void add(Sample sample, CumulativeHistogram histogram, TextFile file) {
        Matcher parts = LABELS_AND_COUNT.matcher(sample.rest());
        Matcher label = BOUND.matcher(parts.matches() ? parts.group(1) : "");
        if (!label.find()) {
            throw new IllegalArgumentException(
                    file.name() + ":" + sample.line()
                            + ": a cumulative bucket needs the label le and a count, as in rtt_seconds_bucket{le=\"0.005\"} 70");
        }
        String bound = label.group(1);
        histogram.add(label.replaceFirst(""), bound, CellNumberParser.estimate(parts.group(2)), sample.line());
    }
}
