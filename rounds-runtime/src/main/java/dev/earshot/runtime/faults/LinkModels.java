package dev.earshot.runtime.faults;

import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.model.ModelContext;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The models of one sender's links, each made at its first message. They outlast changes of the network. */
@NullMarked
final class LinkModels<T> {
    private record Key(Object maker, int to) {}

    private final ModelContext site;
    private final Map<Key, T> made = new HashMap<>();

    LinkModels(ModelContext site) {
        this.site = site;
    }

    T of(Function<Context, T> maker, int to, long now) {
        site.at(now);
        return made.computeIfAbsent(new Key(maker, to), key -> maker.apply(site.towards(to)));
    }
}
