package dev.earshot.experiments.latency;

import dev.earshot.experiments.latency.DelayFileOptions.Direction;
import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.DecimalMark;
import dev.earshot.runtime.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads a histogram in the text format of Prometheus and OpenMetrics: {@code rtt_seconds_bucket{le="0.005"} 70}. */
@NullMarked
final class PrometheusTextReader {
    private static final Pattern COMMENT = Pattern.compile("# (TYPE|HELP) .*");
    private static final Pattern BUCKET = Pattern.compile("([\\w:.]+)_bucket\\s*\\{(.*)");
    private static final Pattern BOUND = Pattern.compile("(?:^|,)\\s*le\\s*=\\s*\"([^\"]{1,80})\"");

    /** A quoted value may hold braces. A timestamp or an exemplar may follow the count. */
    private static final Pattern LABELS_AND_COUNT =
            Pattern.compile("((?:[^\"}]++|\"(?:[^\"\\\\]++|\\\\.)*+\")*+)}\\s*([-+.eE0-9]+)(?:\\s.*)?");

    private record Bucket(String metric, String labels, String bound, double count, long line) {}

    private PrometheusTextReader() {}

    /** Whether a file with these first lines has that format. */
    static boolean is(List<String> head) {
        return head.stream()
                .map(String::strip)
                .anyMatch(line ->
                        COMMENT.matcher(line).matches() || BUCKET.matcher(line).matches());
    }

    static DelayFile.Reading read(TextFile file, DelayFileOptions options) {
        List<Bucket> buckets = buckets(file, options.skip().orElse(0));
        String metric = chosen(buckets.stream().map(Bucket::metric).distinct().toList(), options);
        CumulativeHistogram histogram = new CumulativeHistogram(
                options,
                () -> new DelayConverter(
                        options,
                        CellNumberParser.of(DecimalMark.POINT),
                        unit(metric),
                        LabelMatcher.words(metric),
                        Direction.ONE_WAY));
        List<Bucket> ofMetric = buckets.stream()
                .filter(bucket -> bucket.metric().equals(metric))
                .toList();
        ofMetric.forEach(bucket -> histogram.add(bucket.labels(), bucket.bound(), bucket.count(), bucket.line()));
        DelayFile.Reading reading = histogram.reading();
        if (ofMetric.stream().map(Bucket::bound).noneMatch(CumulativeHistogram::isInfinite)) {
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

    /** Whether the file has a bucket of a metric whose line contains this text. */
    static boolean hasBuckets(TextFile file, int skip, String text) {
        try (BufferedReader reader = new BufferedReader(file.reader())) {
            return reader.lines()
                    .skip(skip)
                    .anyMatch(line ->
                            line.contains(text) && BUCKET.matcher(line.strip()).matches());
        } catch (IOException e) {
            throw TextFile.unreadable(file.name(), e);
        } catch (UncheckedIOException e) {
            throw TextFile.unreadable(file.name(), Objects.requireNonNull(e.getCause()));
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

    private static List<Bucket> buckets(TextFile file, int skip) {
        List<Bucket> buckets = new ArrayList<>();
        try (BufferedReader reader = new BufferedReader(file.reader())) {
            long line = 0;
            for (String text = reader.readLine(); text != null; text = reader.readLine()) {
                Matcher start = BUCKET.matcher(text.strip());
                if (++line > skip && start.matches()) {
                    buckets.add(bucket(start.group(1), start.group(2), file.name(), line));
                }
                if (buckets.size() > WeightedDelays.MAX_ROWS) {
                    throw new IllegalArgumentException(
                            file.name() + " has more than " + WeightedDelays.MAX_ROWS + " buckets, which is the limit");
                }
            }
        } catch (IOException e) {
            throw TextFile.unreadable(file.name(), e);
        }
        return buckets;
    }

    private static Bucket bucket(String metric, String rest, String file, long line) {
        Matcher parts = LABELS_AND_COUNT.matcher(rest);
        Matcher label = BOUND.matcher(parts.matches() ? parts.group(1) : "");
        if (!label.find()) {
            throw new IllegalArgumentException(
                    file + ":" + line
                            + ": a cumulative bucket needs the label le and a count, as in rtt_seconds_bucket{le=\"0.005\"} 70");
        }
        String bound = label.group(1);
        return new Bucket(metric, label.replaceFirst(""), bound, CellNumberParser.estimate(parts.group(2)), line);
    }
}
