package dev.earshot.verifier.prove.cache;

import dev.earshot.verifier.bytecode.classes.ReachableCode;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.fingerprint.Fingerprint;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.store.KeptText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes the key of every task: a SHA-256 hash of the structure of its inputs. A record counts with all its components,
 * so one that is added later is not forgotten. Source positions, the names of variables and the labels of formulas do
 * not count. Inputs of any other type than those listed in {@link Text#add} have no key, and are never cached.
 */
@NullMarked
final class CacheKeys {
    private final Fingerprint fingerprint = new Fingerprint();
    private final Predicate<Object> ignored;
    /** A round is among the inputs of most tasks, and shares no variable with the others. */
    private final IdentityHashMap<RoundRelation, Optional<String>> rounds = new IdentityHashMap<>();

    /** @param ignored the inputs that do not count; none, except where a test plants a fault */
    CacheKeys(Predicate<Object> ignored) {
        this.ignored = ignored;
    }

    /** The key as 64 hexadecimal digits; empty if an input cannot be identified. */
    synchronized Optional<String> of(List<?> inputs) {
        try {
            return hash(inputs);
        } catch (StackOverflowError e) {
            // a term of thousands of nested branches
            return Optional.empty();
        }
    }

    private Optional<String> hash(List<?> inputs) {
        Text text = new Text();
        text.add(inputs);
        return text.isComplete ? Optional.of(KeptText.hash(text.words.toString())) : Optional.empty();
    }

    /** The inputs of one task, written so that different inputs give different texts. */
    private final class Text {
        private final StringBuilder words = new StringBuilder();
        /** A fingerprint ignores which variables are free in its term, so they are numbered across all inputs. */
        private final Map<Var, Integer> variables = new HashMap<>();

        private boolean isComplete = true;

        void add(@Nullable Object input) {
            if (input == null || input instanceof CodePlace || ignored.test(input)) {
                words.append('_');
            } else if (input instanceof String text) {
                // UTF-8 has no bytes for half of a surrogate pair
                words.append('"').append(text.length()).append(':');
                for (int i = 0; i < text.length(); i++) {
                    char c = text.charAt(i);
                    if (Character.isSurrogate(c) || c == '\\') {
                        words.append('\\').append((int) c).append(';');
                    } else {
                        words.append(c);
                    }
                }
            } else if (input instanceof Integer || input instanceof Long || input instanceof Boolean) {
                words.append('#').append(input).append(';');
            } else if (input instanceof Term term) {
                words.append('T').append(HexFormat.of().formatHex(fingerprint.of(term)));
                term.free().forEach(free -> add(variables.computeIfAbsent(free, any -> variables.size())));
            } else if (input instanceof Sequent sequent) {
                parts("sequent", List.of(sequent.hypotheses(), sequent.goal()));
            } else if (input instanceof Sequent.Labelled labelled) {
                add(labelled.formula());
            } else if (input instanceof Function it) {
                parts("function", List.of(it.name(), it.parameters(), it.result(), it.role()));
            } else if (input instanceof ReachableCode.Digest code) {
                hashed("code", code.hash());
            } else if (input instanceof List<?> list) {
                // the callers of an operation are positions too
                parts(
                        "list",
                        list.stream()
                                .filter(each -> !(each instanceof CodePlace))
                                .toList());
            } else if (input instanceof Optional<?> optional) {
                parts("optional", optional.stream().toList());
            } else if (input instanceof Set<?> set) {
                unordered(set);
            } else if (input instanceof Map<?, ?> map) {
                unordered(map.entrySet().stream()
                        .filter(entry -> !(entry.getValue() instanceof CodePlace))
                        .map(entry -> List.of(entry.getKey(), entry.getValue()))
                        .toList());
            } else if (input instanceof Enum<?> constant) {
                parts(constant.getDeclaringClass().getName(), List.of(constant.name()));
            } else if (input instanceof Class<?> type) {
                parts("class", List.of(type.getName()));
            } else if (input instanceof RoundRelation round) {
                hashed("round", rounds.computeIfAbsent(round, any -> hash(RecordCodec.components(round))));

            } else if (input instanceof Record record) {
                parts(record.getClass().getName(), RecordCodec.components(record));
            } else {
                isComplete = false;
            }
        }

        private void hashed(String kind, Optional<String> hash) {
            isComplete &= hash.isPresent();
            parts(kind, hash.stream().toList());
        }

        private void parts(String kind, List<?> parts) {
            words.append('(').append(kind).append(' ');
            parts.forEach(this::add);
            words.append(')');
        }

        private void unordered(Collection<?> members) {
            List<String> texts = new ArrayList<>();
            int start = words.length();
            for (Object member : members) {
                add(member);
                texts.add(words.substring(start));
                words.setLength(start);
            }
            texts.sort(null);
            parts("set", texts);
        }
    }
}
