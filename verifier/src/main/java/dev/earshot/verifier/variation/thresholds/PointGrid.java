package dev.earshot.verifier.variation.thresholds;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The points by which conditions are compared: the smallest groups that the ranges allow, each with about n values of
 * each parameter, from the end of its range that is nearest to 0.
 *
 * <p>A range that lies beyond n needs more, since the conditions must differ on the points. With {@code q >= 30}, every
 * small group satisfies {@code 2 q > n}, and with {@code cap >= 30}, none of the first n values need satisfy {@code cap >=
 * 2 n}. So groups and values then go on as far as a factor of the form reaches.
 *
 * @param points none if the ranges allow only very large groups or values
 * @param largestGroup the greatest n among them
 * @param isSample whether they are a fixed random sample, because the groups are large and have too many points
 */
record PointGrid(List<int[]> points, int largestGroup, boolean isSample) {
    /** The values of one parameter in one group. */
    private record Interval(long from, long to) {
        /** @param weight the largest factor in a condition */
        static Interval of(long least, long most, int n, int weight) {
            long reach = least == Integer.MIN_VALUE || most == Integer.MAX_VALUE ? (long) weight * n : n;
            long from = most < 0 ? Math.max(least, most - reach) : Math.max(least, 0);
            return new Interval(from, Math.min(most, Math.max(from - 1, 0) + reach));
        }

        /** How far it lies from 0. */
        long distance() {
            return Math.max(from, -to);
        }

        boolean isUsable() {
            return from <= to && from <= ConditionForm.LARGEST_FIRST_VALUE && to >= -ConditionForm.LARGEST_FIRST_VALUE;
        }

        int size() {
            return (int) (to - from + 1);
        }
    }

    /** The points of one group, numbered from 0. The first parameter changes fastest. */
    private record Group(int n, List<Interval> values) {
        /** As a real number, since it can be huge. */
        double size() {
            return values.stream().mapToDouble(Interval::size).reduce(1, (one, other) -> one * other);
        }

        int[] randomPoint(Random random) {
            return IntStream.concat(
                            values.stream().mapToInt(it -> (int) it.from() + random.nextInt(it.size())),
                            IntStream.of(n))
                    .toArray();
        }

        int[] point(int number) {
            int[] point = new int[values.size() + 1];
            point[values.size()] = n;
            for (int i = 0, rest = number;
                    i < values.size();
                    rest /= values.get(i++).size()) {
                point[i] = (int) values.get(i).from() + rest % values.get(i).size();
            }
            return point;
        }
    }

    static PointGrid of(ConditionForm form, ParameterRanges ranges) {
        List<Group> groups = groups(form, ranges);
        int largest = groups.stream().mapToInt(Group::n).max().orElse(0);
        List<int[]> points = new ArrayList<>();
        boolean isSample = groups.stream().mapToDouble(Group::size).sum() > form.points();
        if (isSample) {
            Random random = new Random(0);
            for (int i = 0; i < form.points(); i++) {
                points.add(groups.get(i % groups.size()).randomPoint(random));
            }
        } else {
            groups.forEach(group -> IntStream.range(0, (int) group.size()).forEach(i -> points.add(group.point(i))));
        }
        return new PointGrid(points, largest, isSample);
    }

    private static List<Group> groups(ConditionForm form, ParameterRanges ranges) {
        List<Group> groups = new ArrayList<>();
        int last = ConditionForm.LARGEST_FIRST_GROUP;
        for (int n = 1; n <= last; n++) {
            List<Interval> values = new ArrayList<>();
            for (int i = 0; i < form.parameters(); i++) {
                values.add(Interval.of(ranges.least(i, n), ranges.most(i, n), n, form.weight()));
            }
            if (ranges.allowsGroup(n) && values.stream().allMatch(Interval::isUsable)) {
                Group group = new Group(n, values);
                last = groups.isEmpty() ? lastSize(form, group) : last;
                groups.add(group);
            }
        }
        return groups;
    }

    /** The factor of n shows only among several sizes, and only in groups that are large beside the parameters. */
    private static int lastSize(ConditionForm form, Group first) {
        long distance =
                first.values().stream().mapToLong(Interval::distance).max().orElse(0);
        long beyond = distance > first.n() ? Math.min(form.weight() * distance, ConditionForm.LARGEST_FIRST_GROUP) : 0;
        return (int) Math.max(beyond, Math.max(form.largestGroup(), first.n() + form.largestGroup() / 2));
    }

    /** The greatest absolute value of n or a parameter. */
    int largestValue() {
        return points.stream().flatMapToInt(IntStream::of).map(Math::abs).max().orElse(0);
    }
}
