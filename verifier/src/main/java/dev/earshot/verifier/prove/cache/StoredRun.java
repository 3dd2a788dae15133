package dev.earshot.verifier.prove.cache;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.itf.MalformedFileException;
import dev.earshot.specs.itf.Recording;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The result of a search for a run that reaches some state.
 *
 * @param itf the run as the text of a trace file; empty if none was found
 */
@NullMarked
public record StoredRun(Optional<String> itf) {
    /**
     * The stored result of the search, or else a new one. A stored run is executed again, and counts only if it passes
     * through the same states.
     *
     * @param instances makes the protocol with the parameters of a run
     */
    public static <P extends RoundProcess<?, ?>> Optional<Trace> of(
            TaskResultCache.Entry<StoredRun> entry,
            Function<Map<String, Integer>, Protocol<P>> instances,
            Supplier<Optional<Trace>> search) {
        Optional<StoredRun> stored = entry.find();
        if (stored.isPresent() && stored.get().itf().isEmpty()) {
            return Optional.empty();
        }
        return stored.flatMap(StoredRun::itf)
                .flatMap(text -> replayed(text, instances))
                .or(() -> {
                    Optional<Trace> found = search.get();
                    if (entry.isStored()) {
                        keep(entry, found, instances);
                    }
                    return found;
                });
    }

    private static <P extends RoundProcess<?, ?>> void keep(
            TaskResultCache.Entry<StoredRun> entry,
            Optional<Trace> found,
            Function<Map<String, Integer>, Protocol<P>> instances) {
        try {
            entry.keep(new StoredRun(found.map(
                    run -> ItfWriter.write(instances.apply(run.schedule().parameters()), run))));
        } catch (IllegalArgumentException | ProtocolException e) {
            // the format has no text for some value, so the run is searched each time
            return;
        }
    }

    /** The run of a trace file; empty unless its execution passes through the states of the file. */
    public static <P extends RoundProcess<?, ?>> Optional<Trace> replayed(
            String text, Function<Map<String, Integer>, Protocol<P>> instances) {
        try {
            ItfFile file = ItfFile.parse("a cached run", text);
            Protocol<P> protocol = instances.apply(file.parameters());
            Recording recorded = file.decode(protocol);
            return Optional.of(Trace.execute(protocol, recorded.schedule(), ""))
                    .filter(run -> recorded.firstDifference(run).isEmpty());
        } catch (MalformedFileException | IllegalArgumentException | ProtocolException e) {
            return Optional.empty();
        }
    }
}
