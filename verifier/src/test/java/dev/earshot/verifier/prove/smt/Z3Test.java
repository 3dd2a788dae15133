package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Z3Exception;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class Z3Test {
    /** One more pigeon than holes, which takes resolution a number of steps exponential in the holes. */
    private static Solver pigeons(Context context, int holes) {
        Solver solver = context.mkSimpleSolver();
        BoolExpr[][] in = new BoolExpr[holes + 1][holes];
        for (int pigeon = 0; pigeon <= holes; pigeon++) {
            for (int hole = 0; hole < holes; hole++) {
                in[pigeon][hole] = context.mkBoolConst(pigeon + " in " + hole);
            }
            Z3.add(solver, context.mkOr(in[pigeon]));
        }
        for (int hole = 0; hole < holes; hole++) {
            for (int one = 0; one <= holes; one++) {
                for (int other = 0; other < one; other++) {
                    Z3.add(solver, context.mkNot(context.mkAnd(in[one][hole], in[other][hole])));
                }
            }
        }
        return solver;
    }

    @Test
    void a_check_that_the_clock_ends_is_not_said_to_have_used_its_budget() {
        Z3 z3 = new Z3(Duration.ofMillis(20), Long.MAX_VALUE);

        Check check = z3.in(context -> z3.check(context, pigeons(context, 20), context.mkParams(), 2_000_000_000));

        assertThat(check)
                .isEqualTo(new Check(
                        Check.Verdict.UNKNOWN,
                        check.effort(),
                        "the solver was stopped by the clock, after 20 ms of computing, before its budget of 2000000000"
                                + " units was used; on a faster machine another run may decide it",
                        Check.Limit.CLOCK));
        assertThat(z3.stoppedByClock()).isEqualTo(1);
    }

    @Test
    void a_check_that_uses_its_budget_is_not_said_to_be_ended_by_the_clock() {
        Z3 z3 = new Z3();

        Check check = z3.in(context -> z3.check(context, pigeons(context, 12), context.mkParams(), 30_000));

        assertThat(check)
                .isEqualTo(new Check(
                        Check.Verdict.UNKNOWN,
                        check.effort(),
                        "the budget of 30000 units is exhausted",
                        Check.Limit.UNITS));
        assertThat(z3.stoppedByClock()).isZero();
    }

    /** Says when it is used and interrupted, and takes its interruption to last until its user has closed it or has to wait. */
    private static final class Observed extends Context {
        private final Thread user = Thread.currentThread();
        private final CountDownLatch used;
        private final AtomicBoolean interrupting = new AtomicBoolean();
        private final AtomicBoolean closed = new AtomicBoolean();
        private volatile boolean closedWhileInterrupted;

        private Observed(CountDownLatch used) {
            this.used = used;
        }

        private boolean useUntilInterrupted() {
            used.countDown();
            while (!interrupting.get()) {
                Thread.onSpinWait();
            }
            return true;
        }

        @Override
        public void interrupt() {
            interrupting.set(true);
            while (!closed.get() && user.getState() != Thread.State.BLOCKED) {
                Thread.onSpinWait();
            }
            closedWhileInterrupted = closed.get();
        }

        @Override
        public void close() {
            closed.set(true);
            super.close();
        }
    }

    @Test
    void a_context_is_not_closed_while_it_is_interrupted() throws Exception {
        Z3 z3 = new Z3();
        CountDownLatch used = new CountDownLatch(1);
        FutureTask<Observed> use = new FutureTask<>(() -> {
            Observed context = new Observed(used);
            z3.in(context, it -> context.useUntilInterrupted());
            return context;
        });
        new Thread(use).start();
        used.await();

        z3.cancel();

        assertThat(use.get().closedWhileInterrupted).isFalse();
        assertThat(use.get().closed).isTrue();
    }

    @Test
    void what_the_solver_throws_is_no_error_once_it_is_cancelled() {
        Z3 solver = new Z3();
        Z3.Use<String> hit = context -> {
            throw new Z3Exception("canceled");
        };
        assertThatThrownBy(() -> solver.unlessCancelled("unknown", hit)).isInstanceOf(Z3Exception.class);

        solver.cancel();

        assertThat(solver.unlessCancelled("unknown", hit)).isEqualTo("unknown");
    }

    @Test
    void cancelling_ignores_the_error_of_another_call_in_the_context() {
        Z3 cancelled = new Z3();
        Context context = cancelled.opened();
        try {
            assertThatThrownBy(() -> context.mkInt("no number")).isInstanceOf(Z3Exception.class);

            cancelled.cancel();

            assertThat(cancelled.isCancelled()).isTrue();
        } finally {
            cancelled.close(context);
        }
    }

    @Test
    void a_context_whose_solver_was_abandoned_is_not_asked_again() {
        Z3 z3 = new Z3();
        try (Context context = z3.opened()) {
            Solver solver = pigeons(context, 2);
            z3.abandon(context);

            assertThat(z3.check(context, solver, context.mkParams(), 30_000))
                    .isEqualTo(new Check(
                            Check.Verdict.UNKNOWN, 0, "the solver is still at work on a check that was abandoned"));
        }
    }
}
