package dev.earshot.specs.heavy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The arguments of {@code .ci/heavy}. */
final class Options {
    final List<String> selectors = new ArrayList<>();
    boolean status;
    boolean again;
    boolean writesTimes;
    int workers = 2;
    int slice = 0;
    int slices = 1;
    Duration limit = Duration.ofHours(1);

    Options(String... arguments) {
        var rest = List.of(arguments).iterator();
        while (rest.hasNext()) {
            String word = rest.next();
            switch (word) {
                case "--status" -> status = true;
                case "--again" -> again = true;
                case "--times" -> writesTimes = true;
                case "--workers" -> workers = positive(word, rest.hasNext() ? rest.next() : "");
                case "--limit" -> limit = Duration.ofMinutes(positive(word, rest.hasNext() ? rest.next() : ""));
                case "--slice" -> slice(rest.hasNext() ? rest.next() : "");
                default -> selectors.add(word);
            }
        }
        if (status && again) {
            throw new IllegalArgumentException("--status runs nothing; leave out --again");
        }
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

    List<HeavyPart> select(List<HeavyPart> all) {
        for (String selector : selectors) {
            if (all.stream().noneMatch(part -> part.matches(selector))) {
                throw new IllegalArgumentException(
                        "'" + selector + "' is no option and names no heavy test; see --help");
            }
        }
        List<HeavyPart> selected = IntStream.range(0, all.size())
                .filter(index -> index % slices == slice)
                .mapToObj(all::get)
                .filter(part -> selectors.isEmpty() || selectors.stream().anyMatch(part::matches))
                .toList();
        if (selected.isEmpty()) {
            throw new IllegalArgumentException("no heavy test is selected; choose another slice");
        }
        return selected;
    }
}
