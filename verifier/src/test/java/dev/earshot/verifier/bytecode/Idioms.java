package dev.earshot.verifier.bytecode;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Says one thing after the other that has a meaning of its own: methods, instructions, and ways to call. */
final class Idioms extends IdiomsAbove {
    int x;
    int y;
    long wide;
    boolean b;
    Integer box;
    Optional<Integer> option;
    Pid friend;
    PidSet set;
    PidSet other;
    Mood mood;
    Shape shape;

    int number;
    boolean truth;
    boolean second;
    boolean third;
    boolean fourth;
    Pid chosen;
    PidSet made;

    enum Mood {
        CALM,
        GLAD,
        SAD
    }

    sealed interface Shape permits Round1, Square, Point {}

    record Round1(int radius) implements Shape {}

    record Square(int side, int angle) implements Shape {}

    record Point(boolean filled) implements Shape {}

    @Override
    protected void init(Integer input) {
        x = input;
        y = -input / 2;
        friend = id();
        set = PidSet.empty();
        other = PidSet.all(n());
        made = PidSet.empty().with(friend);
        chosen = id();
        option = Optional.of(input);
        mood = input > 1 ? Mood.GLAD : Mood.CALM;
        shape = input == 0 ? new Point(true) : new Square(input, 90);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(
                new Count(),
                new Choose(),
                new Members(),
                new Numbers(),
                new Paths(),
                new Gather(),
                new Shapes(),
                new Calls());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Count extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            number = in.size();
            x = in.count(m -> m > 1);
            y = in.countOf(y);
            truth = in.isEmpty();
            second = in.isComplete();
            fourth = in.isMajority();
            third = in.has(friend);
            b = in.exists(m -> m > 1 && in.forAll(o -> o <= m));
            made = in.forAll(m -> m > 1) ? set : other;
        }
    }

    final class Choose extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(friend, x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                number = in.min();
                x = in.max();
                y = in.smallestMostOften();
                box = in.any();
                option = Optional.of(in.maxBy(m -> m));
                shape = new Square(in.max(m -> -m) - in.min(m -> -m), in.smallestMostOften(m -> -m));
            }
            if (in.has(friend) && in.exists(m -> m > 1)) {
                truth = in.from(friend) > 1;
                second = in.any(m -> m > 1) > 2;
            }
        }
    }

    final class Members extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.sendEach(q -> set.contains(q) ? x : y);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            number = set.size();
            truth = set.isEmpty();
            second = set.isSubsetOf(other);
            third = set.meets(other);
            b = set.contains(friend);
            made = set.with(friend);
            set = set.and(other);
            other = set.or(made).minus(other.without(friend));
            chosen = rotating(x);
        }
    }

    final class Numbers extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(Math.max(x, y));
        }

        @Override
        public void update(Mailbox<Integer> in) {
            number = Math.min(x, y);
            truth = option.isPresent();
            second = option.isEmpty();
            third = Integer.compare(number, x) > 0;
            box = option.orElse(box);
            b = Objects.equals(box, option.orElse(null)) && coin();
            option = option.map(v -> Math.abs(Math.max(v, -100))).filter(v -> v > 1);
            if (x > -1000 && x < 1000 && y > -1000 && y < 1000) {
                wide = 3L * x - y + round();
                number = -(x / 3) + y % 4 - 2 * x + n();
            }
            wide = wide > 70_000L ? -1L : wide;
            x = n();
            y = phase();
        }
    }

    /** Jumps of all kinds. */
    final class Paths extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (x >= 2 || y < -3 && b) {
                out.broadcast(x > y ? 7 : 300);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            truth = x == y;
            second = x != 2 && y <= 1;
            third = b ^ truth | second & x > 0;
            if (box == null) {
                number = 5;
            } else if (x <= y) {
                number = 40_000;
            }
            if (friend != chosen && x > 3) {
                friend = chosen;
            }
            if (wide < 5 || wide == y) {
                b = !b;
            }
            switch (mood) {
                case CALM -> y = 1;
                case GLAD -> mood = Mood.SAD;
                default -> y = 3;
            }
            switch (x) {
                case 0, 1 -> x = 4;
                case 50 -> x = 6;
                case -7 -> x = 8;
                default -> {}
            }
        }
    }

    /** Loops over the mailbox. */
    final class Gather extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            int many = 0;
            boolean some = false;
            boolean all = true;
            for (int m : in) {
                if (m > x) {
                    many++;
                }
                some |= m == 2;
                all = all && m >= 0;
            }
            number = many;
            truth = some;
            second = all;
        }
    }

    final class Shapes extends Round<Shape> {
        @Override
        public void send(Outbox<Shape> out) {
            out.broadcast(shape);
        }

        @Override
        public void update(Mailbox<Shape> in) {
            number = in.count(m -> m instanceof Round1 round && round.radius() > x);
            truth = in.exists(m -> m.equals(shape));
            if (in.exists(m -> m instanceof Square square && square.side() != square.angle())) {
                shape = new Round1(in.size());
            } else if (shape instanceof Point point) {
                shape = new Square(x, point.filled() ? 1 : 2);
            }
        }
    }

    private int half(int of) {
        return of / 2;
    }

    private static boolean isBig(long of) {
        return of > 10L;
    }

    private static boolean isBig(int of) {
        return of > 3;
    }

    @Override
    int told(int of) {
        return Math.max(of, 1);
    }

    int above(int of) {
        return super.told(of);
    }

    /** Methods that could be taken for each other. */
    final class Calls extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(half(x));
        }

        @Override
        public void update(Mailbox<Integer> in) {
            number = told(x);
            y = above(x);
            x = asked(x);
            truth = isBig(wide);
            second = isBig(number);
            third = hidden(number);
        }
    }

    private boolean hidden(int of) {
        return of == 0;
    }

    static final class Claims implements Specification<Idioms> {
        @Override
        public void specify(Spec<Idioms> spec) {
            spec.assume("each hears itself", g -> g.forAll(p -> g.heard(p, p)));
            spec.property("all are equal", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)));
            spec.property("one is small", g -> g.exists(p -> p.x < 1));
            spec.property("most are small", g -> 2 * g.count(p -> p.y < 2) > g.n());
            spec.property("none is glad", g -> g.none(p -> p.mood == Mood.GLAD) || g.phase() > 1 || g.round() < 3);
            spec.property("its friend is itself", g -> g.forAll(p -> p.friend == null || g.at(p.friend).x == p.x));
            spec.property("a value is large", g -> g.existsValue(p -> p.x, v -> g.count(p -> p.y == v) > 1));
            spec.property("inputs stay", (start, now) -> now.forAll(p -> start.at(p).x == p.x));
            spec.step(
                    "who hears few keeps",
                    (before, after) ->
                            before.forAll(p -> before.heardCount(p) > 1 || before.alive(p) || after.at(p).x == p.x));
        }
    }
}
