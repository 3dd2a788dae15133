package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.bytecode.classes.Refusal;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a refusal advises exists, and can be read. */
class RefusalAdviceTest {
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]|\\\\.)*+)\"");

    /** A call with its arguments, or a name in camel case. */
    private static final Pattern METHOD = Pattern.compile("\\b([a-z]\\w*)\\(([^()]*)\\)|\\b([a-z]+[A-Z]\\w*)");

    private static final List<Method> API = Stream.of(
                    Mailbox.class,
                    Outbox.class,
                    Global.class,
                    Spec.class,
                    Spec.Proof.class,
                    GoodPhases.class,
                    Sequence.class,
                    Protocol.class,
                    Round.class,
                    Pid.class,
                    PidSet.class,
                    PidMap.class,
                    DecidingProcess.class,
                    DecidingProcess.class.getSuperclass(),
                    Object.class,
                    Comparable.class,
                    Comparator.class,
                    Iterator.class,
                    Stream.class,
                    Collection.class,
                    List.class,
                    Map.Entry.class,
                    IntStream.class,
                    Collectors.class,
                    Optional.class,
                    Objects.class,
                    PrintStream.class,
                    Logger.class,
                    LoggerFactory.class)
            .flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .toList();

    /** The methods that the text names and the API lacks, with as many arguments as it gives them. */
    private static List<String> unknown(String text) {
        return METHOD.matcher(text)
                .results()
                .filter(named -> API.stream().noneMatch(method -> fits(method, named)))
                .map(MatchResult::group)
                .toList();
    }

    private static boolean fits(Method method, MatchResult named) {
        if (named.group(3) != null) {
            return method.getName().equals(named.group(3));
        }
        String arguments = named.group(2);
        int count = arguments.isEmpty() ? 0 : arguments.split(",").length;
        return method.getName().equals(named.group(1))
                && (method.isVarArgs() || arguments.equals("…") || method.getParameterCount() == count);
    }

    @Test
    void every_method_that_a_message_of_the_reader_names_exists() throws IOException {
        List<String> sentences = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/earshot/verifier/bytecode"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                LITERAL.matcher(Files.readString(file))
                        .results()
                        .map(literal -> literal.group(1))
                        .filter(text -> text.split(" ").length > 3)
                        // a signature in a table of meanings is no message
                        .filter(text -> !text.matches("\\w+\\([\\w, ]*\\)"))
                        .forEach(sentences::add);
            }
        }

        assertThat(sentences).anyMatch(text -> text.contains("use sendEach(q -> …)"));
        assertThat(sentences.stream().flatMap(text -> unknown(text).stream())).isEmpty();
        assertThat(unknown("use countOf(m, other), maxBy(key) or sumOf")).containsExactly("countOf(m, other)", "sumOf");
    }

    record Vote(int x) implements Comparable<Vote> {
        @Override
        public int compareTo(Vote other) {
            return Integer.compare(x, other.x);
        }
    }

    /** Orders records in each way that the mailbox has. */
    static class Refused extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Votes(), new Numbers());
        }

        void order(Mailbox<Vote> in) {
            x = in.min().x();
            x = in.max().x();
            x = in.smallest(1).x();
            x = in.maxBy(Vote::x, vote -> vote).x();
            x = in.smallestMostOften().x();
        }

        final class Votes extends Round<Vote> {
            @Override
            public void send(Outbox<Vote> out) {
                out.broadcast(new Vote(x));
            }

            @Override
            public void update(Mailbox<Vote> in) {
                order(in);
            }
        }

        final class Numbers extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = in.smallestMostOften();
            }
        }
    }

    static final class Advised extends Refused {
        @Override
        void order(Mailbox<Vote> in) {
            x = in.min(Vote::x);
            x = in.max(Vote::x);
            x = in.smallest(1, Vote::x);
            x = in.maxBy(Vote::x, Vote::x).x();
            x = in.smallestMostOften(Vote::x);
        }
    }

    @Tag("medium")
    @Test
    void who_follows_the_advice_on_ordering_records_is_not_refused() {
        String why = " compares a Vote; only numbers, enums and values have an order here: ";

        assertThat(Reader.create().read(Protocol.of(Refused::new)).refusals())
                .extracting(Refusal::message)
                .containsExactly(
                        "smallest" + why + "give it a function that reads one",
                        "maxBy" + why + "let the second key be one",
                        "smallestMostOften" + why + "give it a function that reads one");
        assertThat(Reader.create().read(Protocol.of(Advised::new)).refusals()).isEmpty();
    }
}
