package dev.earshot.runtime.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** A plan that goes on for as long as its run. */
@NullMarked
record RecurringPlan(BiFunction<Integer, RandomGenerator, IncidentSource> sources) implements Plan {
    @Override
    public IncidentSource begin(int n, RandomGenerator random) {
        return sources.apply(n, random);
    }

    @Override
    public List<Incident> draw(int n, long limit, RandomGenerator random) {
        return begin(n, random).until(limit);
    }

    /** The incidents of all these sources, which draw their random numbers in this order. */
    static IncidentSource merged(List<IncidentSource> sources) {
        return time -> {
            List<Incident> all = new ArrayList<>();
            sources.forEach(source -> all.addAll(source.until(time)));
            return Spells.inOrder(all);
        };
    }
}
