package dev.earshot.verifier.explore.state;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Coordinators;

/** The coordinators of the phases that are looked at, for the processes of one thread. */
public final class Chosen implements Coordinators {

    private final int n;
    private final boolean everyChoice;
    private final Kept kept;
    private int phase = -1;
    private int coordinator;
    private int nextCoordinator;
    private Refinement asked;
    private int questions;

    public Chosen(int n, boolean everyChoice, Kept kept) {
        this.n = n;
        this.everyChoice = everyChoice;
        this.kept = kept;
    }

    /**
     * From now on this process coordinates the phase, and that one the phase after it; -1 where none is known. Of
     * several, these are choices.
     */
    public void set(int phase, int coordinator, int nextCoordinator) {
        this.phase = phase;
        this.coordinator = coordinator;
        this.nextCoordinator = nextCoordinator;
    }

    /**
     * Rethrows a refinement request that the author's code caught.
     *
     * @throws Refinement if there was such code
     */
    public void checkAsked() {
        Refinement need = asked;
        asked = null;
        if (need != null) {
            throw need;
        }
    }

    @Override
    public Pid of(int number) {
        questions++;
        int who = kept.coordinator() ? who(number) : -1;
        if (who < 0) {
            asked = new Refinement.Coordinator(number, phase);
            throw asked;
        }
        return Pid.of(who);
    }

    /** A number that changes whenever code asks for a coordinator. */
    public int questions() {
        return questions;
    }

    /** The index of this coordinator; -1 if it is not kept. */
    private int who(int number) {
        if (!everyChoice) {
            return Math.floorMod(number, n);
        }
        if (kept.several().isPresent()) {
            CoordinatorTable table = kept.several().get();
            int now = table.who(number, phase, coordinator);
            return now >= 0 ? now : table.who(number, phase + 1, nextCoordinator);
        }
        if (kept.hasOneCoordinator()) {
            return number == kept.onlyCoordinator().getAsInt() ? coordinator : -1;
        }
        return number == phase ? coordinator : number == phase + 1L ? nextCoordinator : -1;
    }
}
