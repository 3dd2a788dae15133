package dev.earshot.specs;

import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

/**
 * One process of an algorithm in the Heard-Of model.
 *
 * <p>A subclass declares the state of a process as its non-final fields, constants as final fields, and the rounds of
 * one phase as inner classes. Fields hold primitives, boxed numbers, enums, records, strings, {@link Pid},
 * {@link PidSet}, the value type of the algorithm, and options, {@link PidMap}s, collections, arrays and helper objects
 * of these. A final field whose content can change is state too. Engines copy what enters and leaves a process. The
 * phases repeat for ever.
 *
 * <p>Source of the model: B. Charron-Bost, A. Schiper, "The Heard-Of model: computing in distributed systems with
 * benign faults", Distributed Computing 22(1), 2009.
 *
 * @param <I> the input of a process
 * @param <O> its output, produced once
 */
public abstract class RoundProcess<I, O> {
    /**
     * Says which versions of a deployed algorithm may share a group and its journals. A class without it has revision
     * 0; a subclass inherits it unless it has its own. Proofs and simulations ignore it.
     *
     * <p>Two versions of one revision must have the same instructions and constructor arguments; comments, claims
     * and {@link Round#enough} do not count. Two revisions work together only if the
     * later one {@linkplain #compatibleFrom says so}. State, messages, inputs and results must have the same layout in
     * any case.
     */
    @Documented
    @Inherited
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    public @interface Revision {
        /** The default of {@link #compatibleFrom}: no earlier revision is compatible. */
        int NONE = -1;

        /** The number of this revision, from 0. */
        int value();

        /**
         * The earliest revision whose members and journals this one accepts, although their code differs; it
         * accepts all between too. Earshot does not check that such a mixed group is safe.
         */
        int compatibleFrom() default NONE;

        /**
         * Whether members and clients execute a few fixed runs at their start, and compare the outcome. Switch that off
         * for code that has side effects, or that depends on hash order. Instructions are compared in any case.
         */
        boolean compareBehaviour() default true;
    }

    /**
     * Excepts a public constructor or factory method that no proof covers, so that builds neither fail for it nor warn
     * of it. The proof of a class is about the constructor that takes its {@linkplain Parameter parameters}. Another one
     * may make a process that behaves differently, and nothing is claimed of that process.
     *
     * @since 0.7.0
     */
    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.CONSTRUCTOR, ElementType.METHOD})
    public @interface UnprovedConstructor {
        /** Why it needs no proof, or where it has one. */
        String value();
    }

    int n;
    Pid id;
    int round;
    int phase;
    RoundOrder order;
    /** Null unless this is a sequence. */
    SequenceDriver joint;

    Coordinators coordinators;
    Coins coins;
    /** True while {@code update} runs. All other code must not depend on how often it is called. */
    boolean updating;

    /** While {@code init} runs. */
    boolean initialising;

    /** Null unless the process is one of a study's run. A copy that a monitor or a search executes has none. */
    MeasureSink measures;

    /** Called by subclasses. */
    protected RoundProcess() {}

    /** Sets the state from the input, before round 0. */
    protected abstract void init(I input);

    /** The rounds of one phase, in order, the same for every group, process and parameter; called once per process. */
    protected abstract List<Round<?>> rounds();

    /**
     * Rounds that run once, before the phases; none by default. They count in {@link #round}, and {@link #phase} is 0
     * both in them and in the first phase. The rules of {@link #rounds} apply.
     */
    protected List<Round<?>> openingRounds() {
        return List.of();
    }

    /**
     * The result, once there is one. It is read after every update, and by claims at any time, so it must not change
     * state or toss a coin. The first value counts, so an algorithm whose result could change afterwards must not be
     * run: {@link Consensus#irrevocability} claims that it does not. Claims may read it like any field.
     */
    protected abstract Optional<O> output();

    /** The number of processes, {@code n >= 1}. */
    public final int n() {
        return bound().n;
    }

    /** This process. */
    public final Pid id() {
        return bound().id;
    }

    /** The number of the current round, counted from 0 through all phases. */
    public final int round() {
        return bound().round;
    }

    /** The number of the current phase, counted from 0. */
    public final int phase() {
        return bound().phase;
    }

    /**
     * The coordinator with this number, the same at every process. A run takes the processes in turn; a proof holds for
     * any choice.
     */
    public final Pid rotating(int number) {
        return bound().coordinators.of(number);
    }

    /** The place of this process in the ring p0, p1, …, from 0 to n - 1. */
    public final int position() {
        return id().index();
    }

    /**
     * The process at this position modulo n. A proof knows which process this is, whereas it treats {@link #rotating}
     * as arbitrary.
     */
    public final Pid inTurn(int number) {
        return Pid.of(Math.floorMod(number, n()));
    }

    /** The neighbour before this process in the ring; that of p0 is the last process. */
    public final Pid left() {
        return inTurn(position() - 1);
    }

    /** The neighbour after this process in the ring; that of the last process is p0. */
    public final Pid right() {
        return inTurn(position() + 1);
    }

    /** A coin toss: free in a proof, seeded in a run. Only to be called in {@code init} and {@code update}. */
    protected final boolean coin() {
        if (bound().initialising) {
            return coins.toss(id, Coins.INIT);
        }
        if (!updating) {
            throw new ProtocolException(
                    getClass().getName() + ": coin() outside init() and update(), before or in round " + (round + 1)
                            + "; toss it in update() and keep the outcome in a field");
        }
        return coins.toss(id, round);
    }

    /**
     * Adds a number to a measure of a study, which reports the mean of its numbers. Call this in {@code init} or
     * {@code update}, with a constant name and a lambda that only reads:
     * {@code recordValue("heard", () -> in.size())}.
     *
     * <p>Only a study evaluates the lambda. Proofs and the identity of a deployed algorithm leave the call out.
     *
     * @since 0.10.0
     */
    public final void recordValue(String name, DoubleSupplier value) {
        if (measures != null) {
            record(name, () -> measures.recordValue(name, value.getAsDouble()));
        }
    }

    /**
     * Counts an event if the condition holds, as in {@code recordEvent("mistakes", () -> in.size() < n())}. A study
     * reports the events per instance. The rules of {@link #recordValue} apply.
     *
     * @since 0.10.0
     */
    public final void recordEvent(String name, BooleanSupplier happened) {
        if (measures != null) {
            record(name, () -> measures.recordEvent(name, happened.getAsBoolean()));
        }
    }

    private void record(String name, Runnable recording) {
        boolean wasUpdating = updating;
        boolean wasInitialising = initialising;
        if (!wasUpdating && !wasInitialising) {
            measures.refuse(name, "is recorded by code that may run any number of times; record it in init or update");
            return;
        }
        // so the lambda cannot toss a coin
        updating = false;
        initialising = false;
        try {
            recording.run();
        } catch (RuntimeException | AssertionError e) {
            measures.refuse(
                    name,
                    "has no value in round " + (round + 1) + " of " + id + ", since its lambda threw "
                            + e.getClass().getSimpleName() + ": " + ProtocolException.message(e));
        } finally {
            updating = wasUpdating;
            initialising = wasInitialising;
        }
    }

    private RoundProcess<I, O> bound() {
        if (id == null) {
            throw new ProtocolException(getClass().getName()
                    + ": n(), id(), round(), phase(), rotating() and coin() are known from init() on, not in a"
                    + " constructor, a field initialiser or rounds(); move the code into init(), send() or update()");
        }
        return this;
    }
}
