package dev.earshot.cli;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.random.RandomGenerator;

/**
 * One election among four of five Raft servers with equal logs, with terms, requests and timers in place of rounds.
 * Times are in milliseconds. All messages take the same time, so requests arrive in the order in which they were sent.
 */
final class RaftElectionModel {
    private static final int UP = 4;
    private static final int MAJORITY = 3;

    private record Request(double arrival, int term) {}

    private final double least;
    private final double most;
    private final double delay;
    private final RandomGenerator random;
    private final int[] term = new int[UP];
    private final double[] deadline = new double[UP];
    private final Queue<Request> requests = new ArrayDeque<>();

    RaftElectionModel(double least, double most, double delay, RandomGenerator random) {
        this.least = least;
        this.most = most;
        this.delay = delay;
        this.random = random;
        for (int server = 0; server < UP; server++) {
            enter(server, 0, 0);
        }
    }

    /** When the votes of a majority reach a candidate; the limit if that is later. */
    double millis(double limit) {
        for (int next = earliest(); deadline[next] < limit || !requests.isEmpty(); next = earliest()) {
            if (requests.isEmpty() || deadline[next] < requests.peek().arrival()) {
                requests.add(new Request(deadline[next] + delay, term[next] + 1));
                enter(next, term[next] + 1, deadline[next]);
                continue;
            }
            Request request = requests.remove();
            if (request.arrival() + delay >= limit) {
                break;
            }
            if (votesFor(request) >= MAJORITY) {
                return request.arrival() + delay;
            }
        }
        return limit;
    }

    /** A server votes in the step in which it enters a term, so only one of an earlier term has a vote to give. */
    private int votesFor(Request request) {
        int votes = 1;
        for (int server = 0; server < UP; server++) {
            if (term[server] < request.term()) {
                enter(server, request.term(), request.arrival());
                votes++;
            }
        }
        return votes;
    }

    private void enter(int server, int newTerm, double now) {
        term[server] = newTerm;
        deadline[server] = now + least + (most - least) * random.nextDouble();
    }

    private int earliest() {
        int earliest = 0;
        for (int server = 1; server < UP; server++) {
            earliest = deadline[server] < deadline[earliest] ? server : earliest;
        }
        return earliest;
    }
}
