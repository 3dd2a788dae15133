package dev.earshot.verifier.thresholds;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The points by which conditions are compared: the smallest groups that the ranges allow, each with about n values of
 * each parameter, from the end of its range that is nearest to 0.
 *
 * <p>With {@code 1 <= q <= n} and {@code tries >= 30}, a group of four has q from 1 to 4 and tries from 30 to 33.
 *
 * @param points none if the ranges allow only very large groups or values
 * @param largestGroup the greatest n among them
 * @param isSample whether they are a fixed random sample, because the groups are large and have too many points
 */
record PointGrid(List<int[]> points, int largestGroup, boolean isSample) {
    /** The values of one parameter in one group. */
    private record Interval(long from, long to) {
        static Interval of(long least, long most, int n) {
            long from = most < 0 ? Math.max(least, most - n) : Math.max(least, 0);
            return new Interval(from, Math.min(most, Math.max(from - 1, 0) + n));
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
        int size() {
            return values.stream().mapToInt(Interval::size).reduce(1, Math::multiplyExact);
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
        boolean isSample = groups.stream().mapToLong(Group::size).sum() > form.points();
        if (isSample) {
            Random random = new Random(0);
            for (int i = 0; i < form.points(); i++) {
                Group group = groups.get(i % groups.size());
                points.add(group.point(random.nextInt(group.size())));
            }
        } else {
            groups.forEach(group -> IntStream.range(0, group.size()).forEach(i -> points.add(group.point(i))));
        }
        return new PointGrid(points, largest, isSample);
    }

    private static List<Group> groups(ConditionForm form, ParameterRanges ranges) {
        List<Group> groups = new ArrayList<>();
        int last = ConditionForm.LARGEST_FIRST_GROUP;
        for (int n = 1; n <= last; n++) {
            List<Interval> values = new ArrayList<>();
            for (int i = 0; i < form.parameters(); i++) {
                values.add(Interval.of(ranges.least(i, n), ranges.most(i, n), n));
            }
            if (ranges.allowsGroup(n) && values.stream().allMatch(Interval::isUsable)) {
                // the factor of n shows only among several sizes
                last = groups.isEmpty() ? Math.max(form.largestGroup(), n + form.largestGroup() / 2) : last;
                groups.add(new Group(n, values));
            }
        }
        return groups;
    }

    /** The greatest absolute value of n or a parameter. */
    int largestValue() {
        return points.stream().flatMapToInt(IntStream::of).map(Math::abs).max().orElse(0);
    }
}
