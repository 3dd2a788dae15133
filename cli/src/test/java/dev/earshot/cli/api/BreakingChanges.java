package dev.earshot.cli.api;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The changes since a release that can stop a program written against it from compiling or linking. */
final class BreakingChanges {
    private final ApiType was;
    private final ApiType is;
    private final Map<String, Declaration> reachable;
    private final List<String> found = new ArrayList<>();

    private BreakingChanges(ApiType was, ApiType is, Map<String, Declaration> reachable) {
        this.was = was;
        this.is = is;
        this.reachable = reachable;
    }

    /** A line for each, which starts with the name of the type. */
    static List<String> of(Collection<ApiType> released, Signatures today) {
        List<String> all = new ArrayList<>();
        for (ApiType was : released) {
            today.find(was.name())
                    .map(is -> new BreakingChanges(was, is, today.reachable(was.name())).all())
                    .orElse(List.of("is removed or hidden"))
                    .forEach(change -> all.add(was.name() + ": " + change));
        }
        return all;
    }

    private List<String> all() {
        type(was.type(), is.type());
        was.parts().forEach(this::part);
        if (was.isExtensible()) {
            additions();
        }
        return found;
    }

    private void type(Declaration old, Declaration now) {
        for (String flag : List.of("interface", "annotation", "enum", "static")) {
            report(old.is(flag) != now.is(flag), (now.is(flag) ? "is " : "is not ") + flag);
        }
        for (String flag : List.of("final", "sealed", "abstract")) {
            boolean matters = flag.equals("abstract")
                    ? was.parts().stream().anyMatch(Declaration::isConstructor)
                    : was.isExtensible();
            report(matters && now.is(flag) && !old.is(flag), "is " + flag);
        }
        report(old.is("public") && !now.is("public"), "is not public");
        changed("its type parameters", old.generic(), now.generic());
        if (!old.detail().isEmpty()) {
            changed("its components", old.detail(), now.detail());
        }
    }

    private void part(Declaration old) {
        String key = old.key();
        Declaration now = reachable.get(key);
        if (now != null && now.is("bridge")) {
            now = narrowed(old).orElse(null);
        }
        if (now == null || now.is("internal") || (old.isVisible() && !now.isVisible())) {
            found.add(key + " is removed or hidden");
            return;
        }
        for (String flag : List.of("public", "varargs", "enum")) {
            report(old.is(flag) && !now.is(flag), key + " is not " + flag);
        }
        report(old.is("static") != now.is("static"), key + (now.is("static") ? " is static" : " is not static"));
        report(
                was.isExtensible() && old.isMethod() && old.is("protected") && now.is("public") && !old.is("final"),
                key + " is public, which its protected overriders are not");
        report(now.is("final") && !old.is("final") && (was.isExtensible() || !old.isMethod()), key + " is final");
        if (now.key().equals(key)) {
            changed("the generic signature of " + key, old.generic(), now.generic());
        }
        if (old.isMethod() || !old.detail().isEmpty()) {
            changed(
                    (old.isMethod() ? "the checked exceptions of " : "the value of ") + key,
                    old.detail(),
                    now.detail());
        }
    }

    /** The method that a bridge leads to, if it only narrows the result and no user can have overridden it. */
    private Optional<Declaration> narrowed(Declaration old) {
        return reachable.values().stream()
                .filter(other -> !was.isExtensible() && other.isMethod() && !other.is("bridge"))
                .filter(other -> parameters(other).equals(parameters(old)))
                .findAny();
    }

    private static String parameters(Declaration method) {
        String name = method.key().substring(0, method.key().indexOf('('));
        String signature = method.generic().isEmpty() ? method.key().substring(name.length()) : method.generic();
        return name + signature.substring(0, signature.indexOf(')'));
    }

    /** What a subtype would have to implement, or must not declare. */
    private void additions() {
        Map<String, Declaration> before = was.parts().stream().collect(Collectors.toMap(Declaration::key, one -> one));
        for (Declaration now : is.parts()) {
            Declaration old = before.get(now.key());
            report(now.is("abstract") && (old == null || !old.is("abstract")), now.key() + " is abstract");
            report(old == null && now.isMethod() && now.is("final"), now.key() + " is new and final");
        }
        report(
                was.type().is("interface") && abstractMethods(was) == 1 && abstractMethods(is) == 0,
                "is not a functional interface");
    }

    private static long abstractMethods(ApiType type) {
        return type.parts().stream().filter(part -> part.is("abstract")).count();
    }

    private void changed(String what, String old, String now) {
        report(!old.equals(now), what + " changed from '" + old + "' to '" + now + "'");
    }

    private void report(boolean isBreak, String change) {
        if (isBreak) {
            found.add(change);
        }
    }
}
