package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Global;
import dev.earshot.specs.IntTerm;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.Term;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.validation.Validator;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Parts of mailboxes, and sets of processes made of messages. */
class PartsTest {
    private static final long SEED = 9;
    private static final int CASES = 300;
    private static final Protocol<Parts> PARTS = Protocol.of(Parts::new);

    record Point(int x, int y) {}

    static final class Parts extends RoundProcess<Integer, Integer> {
        int x;
        int y;
        int top;
        boolean b;
        boolean truth;
        boolean second;
        Pid friend;
        PidSet set;
        PidSet made;

        @Override
        protected void init(Integer input) {
            x = input;
            friend = id();
            set = PidSet.of(friend);
            made = PidSet.all(n());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Ask(), new Choose(), new Loops(), new Gossip());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Ask extends Round<Point> {
            @Override
            public void send(Outbox<Point> out) {
                out.broadcast(new Point(x, y));
            }

            @Override
            public void update(Mailbox<Point> in) {
                Mailbox<Point> high = in.where(m -> m.y() > 1);
                Mailbox<Point> some = b ? high : high.where(m -> in.exists(o -> o.x() < m.x()));
                set = some.senders();
                truth = some.isMajority()
                        || some.has(friend) && some.from(friend).x() > 1;
                second = in.exists(m -> in.where(o -> o.x() > m.x()).size() > 1);
                b = in.where(m -> m.x() != y).isComplete();
                x = some.countOf(new Point(x, y));
            }
        }

        final class Choose extends Round<Point> {
            @Override
            public void send(Outbox<Point> out) {
                out.broadcast(new Point(x, y));
            }

            @Override
            public void update(Mailbox<Point> in) {
                Mailbox<Point> low = in.where(m -> m.y() < 2);
                if (!low.isEmpty()) {
                    x = in.min(Point::x);
                    y = low.min(Point::x);
                    b = low.any().x() > 0;
                }
                if (!in.isEmpty()) {
                    top = in.maxBy(m -> m.x() > 1 ? 1 : 0, Point::y).y();
                }
            }
        }

        final class Loops extends Round<Point> {
            @Override
            public void send(Outbox<Point> out) {
                out.broadcast(new Point(x, y));
            }

            @Override
            public void update(Mailbox<Point> in) {
                int many = 0;
                for (Point m : in.where(m -> m.x() > y)) {
                    if (m.y() > 0) {
                        many++;
                    }
                }
                x = many;
            }
        }

        final class Gossip extends Round<PidSet> {
            @Override
            public void send(Outbox<PidSet> out) {
                out.broadcast(set);
            }

            @Override
            public void update(Mailbox<PidSet> in) {
                set = in.union(m -> m.without(friend));
                if (in.has(friend)) {
                    made = in.intersection(m -> m.or(made));
                }
            }
        }

        static final class Claims implements Specification<Parts> {
            @Override
            public void specify(Spec<Parts> spec) {
                spec.property("one number", g -> g.distinct(p -> p.x) == 1);
                spec.property("few numbers", g -> g.distinct(p -> p.b ? null : p.x) <= 2);
                spec.property("many friends", g -> 3 < g.distinct(p -> Optional.of(p.friend)));
                spec.property("points", g -> g.distinct(p -> new Point(p.x, 1)) != g.round());
                spec.property("x", g -> g.forAll(p -> g.distinct(q -> q.y) > p.x || p.x > 2));
                spec.property("sets", g -> 2 * g.distinct(p -> p.set) > g.n());
            }
        }
    }

    private static void validate() {
        Validator.validate(PARTS, Reader.create().read(PARTS).read().orElseThrow(), SEED, CASES);
    }

    @Tag("medium")
    @Test
    void what_is_read_of_parts_is_what_the_code_does() {
        assertThat(Reader.create().read(PARTS).refusals()).isEmpty();

        validate();
    }

    private record Misread(Class<?> owner, String method, List<Class<?>> parameters, UnaryOperator<Meaning> wrong) {
        Misread(String method, List<Class<?>> parameters, UnaryOperator<Meaning> wrong) {
            this(Mailbox.class, method, parameters, wrong);
        }

        @Override
        public String toString() {
            return method;
        }

        Method of() {
            try {
                return owner.getMethod(method, parameters.toArray(Class<?>[]::new));
            } catch (NoSuchMethodException e) {
                throw new AssertionError(e);
            }
        }
    }

    private static Meaning other(String name, Class<?>... parameters) {
        return ReaderMutants.meanings().get(new Misread(name, List.of(parameters), real -> real).of());
    }

    /** The same call of the whole mailbox. */
    private static Call ofAll(Call call) {
        List<Val> arguments = new ArrayList<>(call.arguments());
        arguments.set(0, Val.Mailbox.RECEIVED);
        return new Call(
                call.machine(), call.name(), call.descriptor(), arguments, call.heap(), call.path(), call.site());
    }

    private static Stream<Misread> misread() {
        return Stream.of(
                new Misread("where", List.of(Condition.class), real -> call -> call.argument(0)),
                new Misread("where", List.of(Condition.class), real -> call -> real.of(ofAll(call))),
                new Misread("senders", List.of(), real -> call -> real.of(ofAll(call))),
                new Misread("union", List.of(Term.class), real -> other("intersection", Term.class)),
                new Misread("intersection", List.of(Term.class), real -> other("union", Term.class)),
                new Misread("maxBy", List.of(IntTerm.class, Term.class), real -> other("maxBy", IntTerm.class)),
                new Misread(Global.class, "distinct", List.of(Term.class), real -> call -> {
                    Val.Distinct right = (Val.Distinct) real.of(call);
                    return new Val.Distinct(right.count(), right.atMost().subList(1, 4), right.hasLemmas());
                }),
                new Misread(Global.class, "distinct", List.of(Term.class), real -> call -> {
                    Val.Distinct right = (Val.Distinct) real.of(call);
                    return new Val.Distinct(Terms.n(), right.atMost(), right.hasLemmas());
                }));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("misread")
    void a_wrong_meaning_is_found_by_the_validation(Misread it) {
        assertThatThrownBy(() -> ReaderMutants.with(it.of(), it.wrong(), () -> {
                    validate();
                    return null;
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("differs from what the code does");
    }
}
