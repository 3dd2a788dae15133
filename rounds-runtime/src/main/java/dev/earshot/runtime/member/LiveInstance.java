package dev.earshot.runtime.member;

import dev.earshot.runtime.recovery.PacedInstance;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/** An instance that this process takes part in. */
final class LiveInstance<P extends RoundProcess<?, ?>> extends PacedInstance<P> {
    Instance<P> instance;
    /** Whether its result here has been reported. */
    boolean reported;

    /** When its result came, which decides when that is evicted. */
    long resultDate = PastResults.UNDATED;

    /** The processes that have left the instance for good. */
    PidSet gone = PidSet.empty();

    /** When its timer runs out. */
    long deadline;

    int timerRound;

    /** Its key in the heap, at most {@link #deadline}. The place is -1 while it is not in the heap. */
    long queuedFor;

    int place = -1;
    /** Neighbours among those that are done, oldest first. */
    LiveInstance<P> older;

    LiveInstance<P> newer;
    boolean lingers;
    /** The time of its notice to the others; {@link Long#MAX_VALUE} once that is sent. */
    long noticeDue;

    /**
     * Instances by number. The place of an instance is its number modulo the capacity, so rising numbers need no
     * hashing. An instance whose place is taken goes into a hash map.
     */
    static final class Table<P extends RoundProcess<?, ?>> {
        private final Long2ObjectHashMap<LiveInstance<P>> displaced = new Long2ObjectHashMap<>();
        private LiveInstance<P>[] places = array(16);
        private int size;

        @SuppressWarnings("unchecked")
        private static <P extends RoundProcess<?, ?>> LiveInstance<P>[] array(int length) {
            return (LiveInstance<P>[]) new LiveInstance<?>[length];
        }

        private int place(long number) {
            return (int) number & places.length - 1;
        }

        int size() {
            return size;
        }

        /** Returns null if there is none. */
        LiveInstance<P> get(long number) {
            LiveInstance<P> it = places[place(number)];
            return it != null && it.number == number ? it : displaced.get(number);
        }

        /** Its number must not be here. */
        void add(LiveInstance<P> it) {
            if (2 * ++size > places.length) {
                List<LiveInstance<P>> all = all();
                places = array(2 * places.length);
                displaced.clear();
                all.forEach(this::put);
            }
            put(it);
        }

        private void put(LiveInstance<P> it) {
            int place = place(it.number);
            if (places[place] == null) {
                places[place] = it;
            } else {
                displaced.put(it.number, it);
            }
        }

        /** It must be here. */
        void remove(LiveInstance<P> it) {
            size--;
            int place = place(it.number);
            if (places[place] == it) {
                places[place] = null;
            } else {
                displaced.remove(it.number);
            }
        }

        /** Returns a copy, in no particular order. */
        List<LiveInstance<P>> all() {
            List<LiveInstance<P>> all = new ArrayList<>(displaced.values());
            for (LiveInstance<P> it : places) {
                if (it != null) {
                    all.add(it);
                }
            }
            return all;
        }
    }
}
