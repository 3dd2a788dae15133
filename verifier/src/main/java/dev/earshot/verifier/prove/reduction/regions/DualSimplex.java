package dev.earshot.verifier.prove.reduction.regions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Minimises a cost over variables that are not negative, while constraints are added one by one.
 *
 * <p>Invariant: each row gives a quantity that must not be negative in terms of some others that are 0 at the present
 * point, and raising one of those never lowers the cost. So the point is optimal once no row is negative. The first rows
 * are the variables. Rounding can make an answer wrong, so the caller checks what it makes of it.
 */
final class DualSimplex {
    static final double TOLERANCE = 1e-7;

    private static final int MOST_PIVOTS = 200;

    /** How many variables there are, and the index of a row's constant. */
    private final int width;

    private final double[] cost;
    private final List<double[]> rows = new ArrayList<>();
    private long steps;

    /** @param costs one for each variable, not negative */
    DualSimplex(double[] costs) {
        this.width = costs.length;
        this.cost = Arrays.copyOf(costs, width + 1);
        for (int i = 0; i < width; i++) {
            rows.add(new double[width + 1]);
            rows.get(i)[i] = 1;
        }
    }

    /** Requires that the variables with these factors, plus the constant, are at least 0. */
    void require(double[] factors, double constant) {
        double[] row = new double[width + 1];
        row[width] = constant;
        for (int i = 0; i < width; i++) {
            add(row, factors[i], rows.get(i));
        }
        rows.add(row);
    }

    /** Moves to the cheapest point that meets the requirements, and tells whether it found one. */
    boolean solve() {
        for (int pivots = 0; pivots < MOST_PIVOTS; pivots++) {
            double[] worst = cost;
            for (double[] row : rows) {
                worst = row[width] < Math.min(worst[width], -TOLERANCE) ? row : worst;
            }
            if (worst[width] >= -TOLERANCE) {
                return true;
            }
            int entering = -1;
            for (int j = 0; j < width; j++) {
                if (worst[j] > TOLERANCE && (entering < 0 || cost[j] * worst[entering] < cost[entering] * worst[j])) {
                    entering = j;
                }
            }
            if (entering < 0) {
                return false;
            }
            pivot(worst, entering);
        }
        return false;
    }

    /** The value of a variable at the present point. */
    double value(int variable) {
        return rows.get(variable)[width];
    }

    /** How many rows have been changed so far. */
    long steps() {
        return steps;
    }

    private void pivot(double[] leaving, int entering) {
        double[] change = new double[width + 1];
        add(change, -1 / leaving[entering], leaving);
        change[entering] = 1 / leaving[entering] - 1;
        add(cost, cost[entering], change);
        rows.forEach(row -> add(row, row[entering], change));
    }

    private void add(double[] row, double factor, double[] other) {
        if (factor != 0) {
            steps++;
            for (int j = 0; j <= width; j++) {
                row[j] += factor * other[j];
            }
        }
    }
}
