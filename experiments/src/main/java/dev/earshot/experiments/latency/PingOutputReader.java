package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.DecimalMark;
import dev.earshot.runtime.notation.QuantityNormaliser;
import dev.earshot.runtime.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The round trips in what ping prints on Linux, macOS and Windows, or fping with -c, -C, -l or -e. */
final class PingOutputReader {
    private static final int MAX_LINE = 400;
    private static final int MAX_HOSTS = 1000;

    /** The minimum, the maximum and the mean. */
    private static final int SUMMARY_TIMES = 3;

    private static final String TIME = "([0-9]+(?:[.,][0-9]+)?)";

    private static final String UNIT = "[nuµμm]?s(?:ecs?)?|min";

    /** The host is the last word before the fields. Before ms, the word for "time" may be of any language. */
    private static final Pattern REPLY = Pattern.compile("(?<!\\S)(?:(\\S+) \\()?([^\\s(]+?)\\)?[ \u00A0]?[:,] "
            + "(?:[^\\s=]+=[0-9]+ ){0,6}(?:(?i:time|rtt|zeit|temps|tiempo)|[^\\s=<]+(?=.[0-9.,]+ ?ms))([=<])"
            + TIME + " ?(" + UNIT + ")\\b");

    /** In every language and code page, the time is the last field of a reply, or the last before its TTL. */
    private static final Pattern LAST_FIELD =
            Pattern.compile("([=<])\\h?" + TIME + "\\.?\\h?([^\\s0-9=<.,;]{1,12}+)[.,]?(?=$| +(?i:ttl) ?=| \\()");

    private static final Pattern ADDRESS = Pattern.compile(
            "(?:[0-9]{1,3}\\.){3}[0-9]{1,3}|(?<![\\w:])(?=[0-9a-f:]*::|(?:\\w+:){7})[0-9a-f:]+[0-9a-f](?:%\\w+)?");
    private static final Pattern OF_PACKET = Pattern.compile("(?i)(ttl|hlim|seq) ?= ?[0-9]|::|(:[0-9a-f]+){7}");

    /** A reply, whose time has this unit and may be only an upper bound. */
    private record Reply(String name, String address, boolean below, String time, String unit) {
        static Optional<Reply> in(String line) {
            Matcher reply = REPLY.matcher(line);
            Matcher address = ADDRESS.matcher(line);
            if (reply.find()) {
                // some languages put words between the address and the colon
                String host =
                        ADDRESS.matcher(reply.group(2)).matches() || !address.find() ? reply.group(2) : address.group();
                return Optional.of(new Reply(
                        Objects.requireNonNullElse(reply.group(1), reply.group(2)),
                        host,
                        reply.group(3).equals("<"),
                        reply.group(4),
                        reply.group(5)));
            }
            Matcher field = LAST_FIELD.matcher(line);
            if (!OF_PACKET.matcher(line).find() || !address.find() || !field.find()) {
                return Optional.empty();
            }
            // Windows cuts ms to m, and a unit in a foreign code page is illegible
            String unit = DelayUnit.translated(field.group(3));
            return QuantityNormaliser.unit(unit.equals("m") ? "ms" : unit)
                    .or(() -> Optional.of("ms").filter(any -> !unit.matches("[A-Za-z%)]+")))
                    .map(symbol -> new Reply(
                            address.group(), address.group(), field.group(1).equals("<"), field.group(2), symbol));
        }
    }

    private static final Pattern PROBE = Pattern.compile(
            "(?:\\[[^\\]]*\\] )?(\\S+)(?: \\(\\S+\\))? +: \\[[0-9]+\\], (?:[0-9]+ bytes, " + TIME + " ms|timed out).*");
    private static final Pattern ALIVE = Pattern.compile("(\\S+)(?: \\(\\S+\\))?(?: is alive)? \\(" + TIME + " ms\\)");
    private static final Pattern SERIES = Pattern.compile("(\\S+)(?: \\(\\S+\\))? +: ([-0-9][-0-9. ]*)");
    private static final Pattern BESIDE_SERIES = Pattern.compile(
            "ICMP .*|.* : duplicate for .*|[0-9.]+ (targets|alive|unreachable|unknown addresses|timeouts .*|(other )?ICMP .*|(ms|sec) \\(.*)");
    private static final Pattern PERCENTILE = Pattern.compile("([pP][5-9][0-9][0-9.]*|[0-9.]+%) .*");
    private static final Pattern ANY_TIME = Pattern.compile(
            "\\p{L}(?<!timeout|interval)[=<] ?[0-9][0-9.,]* ?(?:" + UNIT + ")\\b|[=<].*[=<].* TTL=[0-9]");
    private static final Pattern OF_PROBE = Pattern.compile("(?i)(seq|request|time|rtt)[=<]");
    private static final Pattern TOTALS =
            Pattern.compile("(?<![0-9.])([0-9]{1,9}) [^0-9,=]+, [^0-9,=]*([0-9]{1,9}) [^=]*%");
    private static final Pattern WINDOWS_TOTALS = Pattern.compile(
            "(?:= ?[0-9]+[^0-9A-Za-z=][^0-9=]+){2}= ?([0-9]{1,9}),?(?: ?\\(|$)|= ([0-9]{1,9}) \\([0-9]+ ?%");
    private static final Pattern UNANSWERED = Pattern.compile("(?i)request time(d )?out|unreachable");
    private static final Pattern ONLY_TOTALS =
            Pattern.compile("xmt/rcv/%loss|packets transmitted|^(PING|Pinging) .*bytes");

    private final DelayFileOptions options;
    private final DelayConverter scale;
    private final DelaySamples samples;
    private final Optional<PingClock> clock;
    private final Set<String> hosts = new LinkedHashSet<>();
    private final Set<String> chosen = new LinkedHashSet<>();
    private final Set<String> probed = new HashSet<>();
    private final SequenceGaps sequence = new SequenceGaps();
    private boolean hasTimestamps;
    private long line;
    private long lost;
    private long unanswered;
    private long belowResolution;
    private long duplicates;

    /** The lines that were not understood, apart from a heading. */
    private long unread;

    /** Those of them that stand before a further reply or have the fields of one, and so are no closing statistics. */
    private long leftOut;

    private long firstUnread;

    private PingOutputReader(TextFile file, DelayFileOptions options) {
        this.options = options;
        this.scale =
                new DelayConverter(options, CellNumberParser.of(DecimalMark.POINT), Optional.empty(), "round trip");
        this.samples = new DelaySamples(file.name(), file.lines());
        this.clock = options.isTimed() ? Optional.of(new PingClock(options)) : Optional.empty();
    }

    /** Whether a file with these first lines is such output. */
    static boolean is(List<String> head) {
        List<String> lines = head.stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.contains("fping "))
                .toList();
        boolean table = !lines.isEmpty() && lines.get(lines.size() - 1).matches("[-+0-9.,;\\s]+");
        return !table
                && !lines.isEmpty()
                && (lines.stream()
                                .allMatch(line -> (SERIES.matcher(line).matches()
                                                && !PERCENTILE.matcher(line).matches())
                                        || BESIDE_SERIES.matcher(line).matches())
                        || lines.stream()
                                .filter(line -> line.length() <= MAX_LINE)
                                .anyMatch(line -> Reply.in(line).isPresent()
                                        || PROBE.matcher(line).matches()
                                        || (line.contains(" is alive")
                                                && ALIVE.matcher(line).matches())
                                        || ONLY_TOTALS.matcher(line).find()));
    }

    static DelayFile.Reading read(TextFile file, DelayFileOptions options) {
        if (options.column().isPresent()
                || options.weights().isPresent()
                || options.metric().isPresent()) {
            throw new IllegalArgumentException(
                    file.name() + " is the output of ping or fping, which has no columns; the option 'host' chooses");
        } else if (options.unit().filter(DelayUnit::isScaled).isPresent()
                && options.direction().isEmpty()) {
            throw new IllegalArgumentException(file.name() + " has round trips, which are halved anyway; leave "
                    + options.unit().orElseThrow() + " out, or add the option 'one way' or 'round trip'");
        }
        PingOutputReader output = new PingOutputReader(file, options);
        try (BufferedReader lines = new BufferedReader(file.reader())) {
            int skip = options.skip().orElse(0);
            for (String text = lines.readLine(); text != null; text = lines.readLine()) {
                if (++output.line > skip) {
                    output.add(text.strip());
                }
            }
        } catch (IOException e) {
            throw TextFile.unreadable(file.name(), e);
        }
        return output.reading();
    }

    private void add(String text) {
        if (text.contains("(DUP!)") || text.contains(" : duplicate for ")) {
            duplicates++;
            return;
        } else if (text.isEmpty() || text.startsWith("#") || addSeries(text)) {
            return;
        } else if (text.length() > MAX_LINE) {
            throw new IllegalArgumentException(options.file() + ":" + line + " is not a line of ping or fping");
        }
        if (!addProbe(PROBE.matcher(text)) && !addProbe(ALIVE.matcher(text)) && !addReply(text)) {
            countLosses(text);
        } else {
            leftOut = unread;
        }
    }

    private boolean addSeries(String text) {
        Matcher series = SERIES.matcher(text);
        if (!series.matches()) {
            return false;
        }
        // without -q, fping -C prints each time twice
        if (!probed.contains(series.group(1)) && isChosen(series.group(1), series.group(1))) {
            Stream.of(series.group(2).split(" +")).forEach(millis -> addTime(millis, ""));
        }
        return true;
    }

    private boolean addProbe(Matcher probe) {
        if (!probe.matches()) {
            return false;
        }
        if (isChosen(probe.group(1), probe.group(1))) {
            if (probed.size() < MAX_HOSTS) {
                probed.add(probe.group(1));
            }
            addTime(probe.group(2) == null ? "-" : probe.group(2), probe.group());
        }
        return true;
    }

    private boolean addReply(String text) {
        Optional<Reply> found = Reply.in(text);
        found.filter(reply -> isChosen(reply.name, reply.address)).ifPresent(reply -> {
            belowResolution += reply.below ? 1 : 0;
            String time = reply.below
                    ? Double.toString(CellNumberParser.estimate(reply.time) / 2)
                    : reply.time.replace(',', '.');
            addDelay(time + reply.unit, text);
        });
        return found.isPresent();
    }

    private void countLosses(String text) {
        Matcher totals = TOTALS.matcher(text);
        Matcher windows = WINDOWS_TOTALS.matcher(text);
        if (totals.find()) {
            lost += Math.max(0, Long.parseLong(totals.group(1)) - Long.parseLong(totals.group(2)));
        } else if (!OF_PACKET.matcher(text).find() && windows.find()) {
            lost += Long.parseLong(Objects.requireNonNullElse(windows.group(1), windows.group(2)));
        } else if (UNANSWERED.matcher(text).find() && !text.matches("[0-9]+ unreachable")) {
            unanswered++;
            clock.ifPresent(PingClock::skip);
        } else if (ANY_TIME.matcher(text).results().count() % SUMMARY_TIMES != 0) {
            throw new IllegalArgumentException(options.file() + ":" + line + " has a time, but not as ping prints it;"
                    + " remove the line, or put the times in a table");
        } else if (!hosts.isEmpty() || OF_PROBE.matcher(text).find()) {
            clock.ifPresent(PingClock::skip);
            firstUnread = unread++ == 0 ? line : firstUnread;
            leftOut = OF_PROBE.matcher(text).find() ? unread : leftOut;
        }
    }

    private void addTime(String millis, String text) {
        if (millis.equals("-")) {
            lost++;
            clock.ifPresent(PingClock::skip);
        } else {
            addDelay(millis.replace(',', '.') + "ms", text);
        }
    }

    private void addDelay(String delay, String text) {
        long nanos = scale.nanos(delay, options.file(), line);
        // a reply in no time is no doubt, since ping reports its losses otherwise
        if (nanos == 0 && options.zerosAreLost()) {
            addTime("-", text);
            return;
        }
        samples.add(nanos);
        PingClock.sequenceNumber(text).ifPresent(sequence::addWrapping);
        hasTimestamps |= PingClock.hasTimestamp(text);
        clock.ifPresent(it -> it.add(text, nanos, line));
    }

    private boolean isChosen(String name, String address) {
        boolean wanted = options.host()
                .map(host -> host.replaceFirst("^\\[(.*)\\]$", "$1"))
                .map(host -> host.equals("all") || host.equalsIgnoreCase(name) || host.equalsIgnoreCase(address))
                .orElse(true);
        if (hosts.size() < MAX_HOSTS) {
            hosts.add(address);
        }
        if (wanted && chosen.size() < MAX_HOSTS) {
            chosen.add(address);
        }
        return wanted;
    }

    private DelayFile.Reading reading() {
        String all = LabelMatcher.list(List.copyOf(hosts));
        if (options.host().isEmpty() && hosts.size() > 1) {
            throw new IllegalArgumentException(options.file() + " has replies from " + all
                    + "; add the option 'host NAME' to choose one, or 'host all'");
        } else if (chosen.isEmpty() && !hosts.isEmpty()) {
            throw new IllegalArgumentException(
                    options.file() + " has no reply from " + options.host().orElseThrow() + "; its hosts are " + all);
        } else if (clock.isPresent() && chosen.size() > 1) {
            throw new IllegalArgumentException(options.file() + " has replies from " + all
                    + ", but a clock replays one host; choose it with the option 'host NAME'");
        } else if (samples.count() == 0) {
            throw new IllegalArgumentException(
                    options.file()
                            + " is the output of ping or fping, but has no time of a reply; run ping without -q, or fping with -C");
        }
        // the totals of ping do not say whose they are
        long reported = hosts.size() > chosen.size() && probed.isEmpty() ? 0 : Math.max(lost, unanswered);
        long missing = Math.max(reported, chosen.size() == 1 ? sequence.missing() : 0);
        options.noteLost((double) missing, samples.count());
        String summary = LabelMatcher.count(samples.count(), "ping") + " of " + LabelMatcher.list(List.copyOf(chosen))
                + ", "
                + scale.summary()
                + (belowResolution == 0 ? "" : "; " + belowResolution + " with only an upper bound taken as half of it")
                + (missing == 0 ? "" : "; " + missing + " lost and left out")
                + (duplicates == 0 ? "" : "; " + LabelMatcher.count(duplicates, "duplicate") + " left out")
                + (leftOut == 0
                        ? ""
                        : "; " + LabelMatcher.count(leftOut, "other line") + " left out, from line " + firstUnread
                                + " on");
        options.requireClock(Optional.of("1").filter(any -> hasTimestamps));
        return clock.map(it -> it.reading(summary)).orElseGet(() -> options.reading(samples.links(), summary));
    }
}
