package dev.earshot.protocols.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All that was seen of one instance from outside. A set of members is the bits of an int. */
final class History {
    /** A message of a round, and the start of its sender that sent it last. */
    record Sent(Object payload, int start) {}

    /** How far the present incarnation of one member has come. */
    static final class Voice {
        /** By round and receiver. */
        final Map<Long, Sent> messages = new HashMap<>();

        /** When it first sent. */
        final long since;

        int round;
        int start;

        Voice(long since) {
            this.since = since;
        }
    }

    final Name name;
    final long since;
    final List<Object> inputs = new ArrayList<>(4);
    /** Null for a member whose present incarnation has not sent in any round. */
    final Voice[] voices;
    /** Null until a member tells it. */
    Object value;

    int teller;
    /** Those whose present incarnation has told the value. */
    int told;
    /** Those that must be silent, since an earlier incarnation may have voted. */
    int barred;
    /** By member: the peers that had told the value when it lost its journal, and have kept theirs. */
    final int[] sources;
    /** Whether a full member has left it after a peer had not joined for long. */
    boolean hasGivenWay;

    History(Name name, int n, long since) {
        this.name = name;
        this.since = since;
        this.voices = new Voice[n];
        this.sources = new int[n];
    }

    boolean hasTold(int member) {
        return (told & (1 << member)) != 0;
    }

    int speakers() {
        int speakers = 0;
        for (int p = 0; p < voices.length; p++) {
            speakers |= voices[p] == null ? 0 : 1 << p;
        }
        return speakers;
    }
}
