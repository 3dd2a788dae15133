package dev.earshot.specs.heavy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The arguments of {@code .ci/heavy}. */
final class Options {
    final List<String> selectors = new ArrayList<>();
    boolean status;
    boolean carryOver;
    boolean saveTimes;
    int workers = 2;
    int slice = 0;
    int slices = 1;
    Duration limit = Duration.ofHours(1);

    /** The time to fill; 0 for no limit. */
    int minutes;

    Optional<String> base = Optional.empty();
    OptionalInt turn = OptionalInt.empty();

    Options(String... arguments) {
        var rest = List.of(arguments).iterator();
        while (rest.hasNext()) {
            String word = rest.next();
            switch (word) {
                case "--status" -> status = true;
                case "--carry-over" -> carryOver = true;
                case "--save-times" -> saveTimes = true;
                case "--workers" -> workers = positive(word, rest.hasNext() ? rest.next() : "");
                case "--limit" -> limit = Duration.ofMinutes(positive(word, rest.hasNext() ? rest.next() : ""));
                case "--slice" -> slice(rest.hasNext() ? rest.next() : "");
                case "--minutes" -> minutes = positive(word, rest.hasNext() ? rest.next() : "");
                case "--base" -> base = Optional.of(base(rest.hasNext() ? rest.next() : ""));
                case "--turn" -> turn = OptionalInt.of(turn(rest.hasNext() ? rest.next() : ""));
                default -> selectors.add(word);
            }
        }
        if (minutes > 0 && slices > 1) {
            throw new IllegalArgumentException("--minutes and --slice both select parts; give one of them");
        }
        if (minutes == 0 && (base.isPresent() || turn.isPresent())) {
            throw new IllegalArgumentException("--base and --turn need --minutes");
        }
    }

    /** The recorded seconds that the workers have together. */
    long budget() {
        return 60L * minutes * workers;
    }

    private static String base(String value) {
        if (value.isEmpty() || value.startsWith("-")) {
            throw new IllegalArgumentException("--base is '" + value + "'; name a commit");
        }
        return value;
    }

    private static int turn(String value) {
        if (!value.matches("\\d{1,9}")) {
            throw new IllegalArgumentException("--turn is '" + value + "'; write a number from 0");
        }
        return Integer.parseInt(value);
    }

    private static int positive(String option, String value) {
        if (!value.matches("[1-9]\\d{0,3}")) {
            throw new IllegalArgumentException(option + " is '" + value + "'; write a number from 1 to 9999");
        }
        return Integer.parseInt(value);
    }

    private void slice(String value) {
        String[] numbers = (value.matches("\\d{1,4}/\\d{1,4}") ? value : "0/0").split("/", -1);
        slice = Integer.parseInt(numbers[0]);
        slices = Integer.parseInt(numbers[1]);
        if (slice >= slices) {
            throw new IllegalArgumentException("--slice is '" + value + "'; write i/k with 0 <= i < k");
        }
    }

    List<HeavyPart> select(List<HeavyPart> all, Slices durations) {
        for (String selector : selectors) {
            if (all.stream().noneMatch(part -> part.matches(selector))) {
                throw new IllegalArgumentException(
                        "'" + selector + "' is no option and names no heavy test; see --help");
            }
        }
        List<HeavyPart> selected = (slices == 1
                        ? all
                        : durations.divide(all, slices).get(slice))
                .stream()
                        .filter(part ->
                                selectors.isEmpty() || selectors.stream().anyMatch(part::matches))
                        .toList();
        if (selected.isEmpty()) {
            throw new IllegalArgumentException("no heavy test is selected; choose another slice");
        }
        return selected;
    }
}
