package dev.earshot.verifier.random.phases;

import java.util.List;

/** More than {@code numerator / denominator * n + offset} processes. */
record Threshold(int numerator, int denominator, int offset) {
    /** In ascending order, from somebody to all. */
    static final List<Threshold> FRACTIONS = List.of(
            of(0, 1),
            of(1, 4),
            of(1, 3),
            of(2, 5),
            of(1, 2),
            of(3, 5),
            of(2, 3),
            of(3, 4),
            of(4, 5),
            of(5, 6),
            new Threshold(1, 1, -1));

    private static Threshold of(int numerator, int denominator) {
        return new Threshold(numerator, denominator, 0);
    }

    Threshold plus(int more) {
        return new Threshold(numerator, denominator, offset + more);
    }

    boolean isPassed(int count, int n) {
        return denominator * count > numerator * n + denominator * offset;
    }

    String source(String count, String n) {
        return "(%d * %s > %d * %s + %d)".formatted(denominator, count, numerator, n, denominator * offset);
    }
}
