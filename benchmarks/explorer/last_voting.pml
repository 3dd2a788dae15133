/* LastVoting for Spin: two values, all heard-of sets, coordinators and phases. The assertions are agreement, validity and
 * irrevocability. It has the explorer's reductions by hand, except the symmetry of values: process 0 coordinates and the
 * others are sorted, a vote counts only while it can be read, only the decided value is kept, and timestamps are ranks.
 *
 * -DN=5 sets the number of processes. -DWRONG lets the coordinator ignore timestamps, which breaks agreement. */
#define CURRENT 15
#define STAMP(p) (held[p] / 2)
#define VALUE(p) (1 << (held[p] % 2))

byte held[N];               /* twice the rank of the timestamp, plus the value */
byte inputs, vote, decided; /* sets of values, as bits */
bool ready;
hidden byte i, j, count, moved;
hidden int used;

/* Replaces the timestamps below the limit by their ranks, and sorts the processes after the coordinator. */
inline normalise(limit) {
  d_step {
    used = 0;
    for (i : 0 .. N - 1) { used = used | (1 << STAMP(i)) }
    for (i : 0 .. N - 1) {
      count = 0;
      for (j : 1 .. CURRENT) { count = count + (j <= STAMP(i) && ((used >> (j - 1)) & 1)) }
      held[i] = (STAMP(i) < limit -> 2 * count + held[i] % 2 : held[i])
    }
    for (i : 1 .. N - 1) {
      for (j : i + 1 .. N - 1) {
        moved = (held[j] < held[i] -> held[j] : held[i]);
        held[j] = held[i] + held[j] - moved;
        held[i] = moved
      }
    }
    skip
  }
}

active proctype phases() {
  byte p, choices;
  atomic {
    for (p : 0 .. N - 1) {
      if :: held[p] = 0 :: held[p] = 1 fi;
      inputs = inputs | VALUE(p)
    }
    p = 0;
    normalise(CURRENT)
  }
  do
  :: atomic { /* Collect: a value can be picked if a majority is no more recent */
       d_step {
         for (i : 0 .. N - 1) {
           count = 0;
           for (j : 0 .. N - 1) { count = count + (STAMP(j) <= STAMP(i)) }
#ifdef WRONG
           count = N;
#endif
           choices = choices | (2 * count > N -> VALUE(i) : 0)
         }
         skip
       }
       if :: skip :: choices & 1 -> vote = 1 :: choices & 2 -> vote = 2 fi;
       choices = 0
     }
     atomic { /* Propose */
       skip;
       for (p : 0 .. N - 1) { if :: skip :: vote != 0 -> held[p] = 2 * CURRENT + vote / 2 fi }
       p = 0;
       normalise(CURRENT)
     }
     atomic { /* Acknowledge */
       d_step {
         for (i : 0 .. N - 1) { choices = choices + (STAMP(i) == CURRENT) }
         skip
       }
       if :: vote = 0 :: 2 * choices > N -> ready = true fi;
       choices = 0
     }
     atomic { /* Decide, and choose the next coordinator */
       if
       :: skip
       :: ready -> decided = decided | vote; assert(decided != 3 && (decided & inputs) == decided)
       fi;
       select (p : 0 .. N - 1);
       skip;
       d_step { moved = held[0]; held[0] = held[p]; held[p] = moved; p = 0; vote = 0; ready = false }
       normalise(CURRENT + 1)
     }
  od
}
