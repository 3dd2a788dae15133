package dev.earshot.verifier.random.phases;

import java.util.ArrayList;
import java.util.List;

/** How many processes or messages have each of the votes A, B and C, which are numbered from 0. */
record Tally(int a, int b, int c) {
    static final int VOTES = 3;

    /** All tallies of this size. */
    static List<Tally> ofSize(int size) {
        List<Tally> all = new ArrayList<>();
        for (int a = 0; a <= size; a++) {
            for (int b = 0; a + b <= size; b++) {
                all.add(new Tally(a, b, size - a - b));
            }
        }
        return all;
    }

    static String source(int vote) {
        return "Vote." + "ABC".charAt(vote);
    }

    int of(int vote) {
        return vote == 0 ? a : vote == 1 ? b : c;
    }

    int size() {
        return a + b + c;
    }

    /** How many of these messages must have been altered, if those were sent. */
    int beyond(Tally sent) {
        return Math.max(0, a - sent.a) + Math.max(0, b - sent.b) + Math.max(0, c - sent.c);
    }
}
