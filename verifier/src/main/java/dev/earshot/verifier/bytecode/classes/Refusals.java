package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.verifier.logic.transition.CodePlace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects refusals, once per location and message, even if several calls reach them. */
public final class Refusals {
    private record Key(CodePlace where, String message) {}

    private final SourceLines sources;
    private final Map<Key, Refusal> all = new LinkedHashMap<>();

    /** The sites of the refusals that lie inside libraries. */
    private final Map<Key, Site> inLibraries = new HashMap<>();

    private final Predicate<Class<?>> isOfLibrary;

    public Refusals(SourceLines sources) {
        this.sources = sources;
        this.isOfLibrary = type -> false;
    }

    /** For the code of a protocol. A class in another jar is of a library, unless the protocol extends it or a class beside it. */
    public Refusals(SourceLines sources, Class<?> protocol) {
        this.sources = sources;
        List<Path> own = ClassFiles.above(protocol).stream()
                .flatMap(type -> ClassOrigin.location(type).stream())
                .toList();
        this.isOfLibrary = type -> !ClassFiles.isOfJdk(type)
                && !ClassFiles.isModel(type)
                && !RoundProcess.class.isAssignableFrom(type.getNestHost())
                && ClassOrigin.location(type)
                        .filter(place -> !own.contains(place) && Files.isRegularFile(place))
                        .isPresent();
    }

    /** Whether the class is of a library, whose source the author does not have at hand. */
    public boolean isOfLibrary(Class<?> type) {
        return isOfLibrary.test(type);
    }

    public void add(Site at, Unreadable problem) {
        Site site = at.visible();
        Key key = new Key(site.place(), problem.getMessage());
        if (all.putIfAbsent(key, refusal(site, problem)) == null
                && isOfLibrary(site.code().owner())) {
            inLibraries.put(key, site);
        }
    }

    private Refusal refusal(Site site, Unreadable problem) {
        Optional<String> line = sources.line(site.code().owner(), site.place());
        int column = line.map(text -> column(text, problem.tokens())).orElse(0);
        return new Refusal(site.place(), problem.getMessage(), site.code().name(), site.callers(), line, column);
    }

    /** What the author is told. All refusals inside a library become one, at the line that calls the library. */
    public List<Refusal> reported() {
        List<Refusal> reported = new ArrayList<>();
        Set<CodePlace> calls = new HashSet<>();
        all.forEach((key, refusal) -> {
            Site entry = inLibraries.get(key);
            if (entry == null) {
                reported.add(refusal);
                return;
            }
            while (entry.caller() != null
                    && isOfLibrary(entry.caller().visible().code().owner())) {
                entry = entry.caller().visible();
            }
            if (entry.caller() != null && calls.add(entry.caller().visible().place())) {
                String type = entry.code().owner().getNestHost().getSimpleName();
                reported.add(refusal(
                        entry.caller().visible(),
                        new Unreadable(
                                "the library class " + type
                                        + " cannot be used here; write what you need of it in your own code. The first obstacle is at "
                                        + key.where() + ": " + key.message(),
                                entry.code().method().name,
                                type)));
            }
        });
        // a method that only the JDK calls back has no known caller
        return reported.isEmpty() ? all().stream().limit(1).toList() : reported;
    }

    public void add(Site at, String message, String... tokens) {
        add(at, new Unreadable(message, tokens));
    }

    /** A refusal of something that is not at a line of code. */
    public void add(CodePlace where, String message, String subject) {
        all.putIfAbsent(new Key(where, message), new Refusal(where, message, subject, List.of(), Optional.empty(), 0));
    }

    private static int column(String line, List<String> tokens) {
        for (String token : tokens) {
            boolean word = Character.isJavaIdentifierPart(token.charAt(0));
            String bounded = word ? "\\b" + Pattern.quote(token) + "\\b" : Pattern.quote(token);
            Matcher matcher = Pattern.compile(bounded).matcher(line);
            if (matcher.find()) {
                return matcher.start();
            }
        }
        return line.length() - line.stripLeading().length();
    }

    /** The number collected so far, for {@link #forget}. */
    public int mark() {
        return all.size();
    }

    /** Forgets what was added since the mark; returns whether there was anything. */
    public boolean forget(int mark) {
        List<Key> keys = new ArrayList<>(all.keySet());
        keys.subList(mark, keys.size()).forEach(all::remove);
        return mark < keys.size();
    }

    public List<Refusal> all() {
        return List.copyOf(all.values());
    }
}
