package dev.earshot.verifier.logic.formula.fingerprint;

import dev.earshot.specs.engine.plumbing.Sha256;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Hashes of terms that are the same in every JVM. Two terms have the same one if and only if they differ at most in the
 * identity and the names of variables, barring SHA-256 collisions.
 *
 * <p>A fingerprint ignores the names of free variables and records only how subterms share them. Variables are numbered
 * by first occurrence, and each subterm's fingerprint is paired with the numbers that its variables have in the whole
 * term. So every term has one fingerprint wherever it occurs, and a shared term is looked at once.
 */
public final class Fingerprint {
    /** What the bytes that follow describe; no two kinds of thing begin alike. */
    private enum Tag {
        LITERAL,
        VAR,
        OPERATOR,
        SHAPE,
        FUNCTION,
        BIND,
        BASIC,
        VALUES,
        ENUMERATION,
        STRUCTURED,
        OPTION,
        OPAQUE,
        SEQUENT
    }

    private final Map<Term, byte[]> known = new HashMap<>();

    /** Remembers the fingerprints of the terms it is asked for, until it is collected; for one thread. */
    public Fingerprint() {}

    /** The fingerprint of what the sequent says: 32 bytes. Its name and the labels do not count, the order does. */
    public byte[] of(Sequent sequent) {
        Digest digest = new Digest(Tag.SEQUENT);
        digest.number(sequent.hypotheses().size());
        sequent.hypotheses().forEach(hypothesis -> digest.bytes(of(hypothesis.formula())));
        return digest.bytes(of(sequent.goal().formula())).made();
    }

    /** The fingerprint of the term: 32 bytes, not to be changed. */
    public byte[] of(Term term) {
        byte[] made = known.get(term);
        if (made == null) {
            made = make(term);
            known.put(term, made);
        }
        return made;
    }

    private byte[] make(Term term) {
        if (term instanceof Literal literal) {
            return new Digest(Tag.LITERAL)
                    .sort(literal.sort())
                    .number(literal.value())
                    .made();
        }
        if (term instanceof Var var) {
            return new Digest(Tag.VAR).sort(var.sort()).made();
        }
        if (term instanceof Apply apply) {
            Digest digest = symbol(apply.symbol());
            Map<Var, Integer> numbers = numbers(new ArrayList<>(apply.free()), 0);
            digest.number(apply.arguments().size());
            apply.arguments().forEach(argument -> part(digest, argument, numbers));
            return digest.made();
        }
        if (term instanceof Bind bind) {
            Digest digest = new Digest(Tag.BIND).text(bind.binder().name());
            digest.number(bind.variables().size());
            bind.variables().forEach(variable -> digest.sort(variable.sort()));
            // bound variables have negative numbers
            Map<Var, Integer> numbers = numbers(new ArrayList<>(bind.free()), 0);
            numbers.putAll(numbers(bind.variables(), -bind.variables().size()));
            return part(digest, bind.body(), numbers).made();
        }
        throw new AssertionError("a term of an unknown kind: " + term.getClass());
    }

    private static Map<Var, Integer> numbers(List<Var> variables, int first) {
        Map<Var, Integer> numbers = new HashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            numbers.put(variables.get(i), first + i);
        }
        return numbers;
    }

    private Digest part(Digest digest, Term part, Map<Var, Integer> numbers) {
        digest.bytes(of(part)).number(part.free().size());
        part.free().forEach(variable -> digest.number(numbers.get(variable)));
        return digest;
    }

    private static Digest symbol(Symbol symbol) {
        if (symbol instanceof Operator operator) {
            return new Digest(Tag.OPERATOR).text(operator.name());
        }
        if (symbol instanceof Shape shape) {
            return new Digest(Tag.SHAPE)
                    .text(shape.kind().name())
                    .sort(shape.sort())
                    .number(shape.index());
        }
        if (symbol instanceof Function function) {
            Digest digest = new Digest(Tag.FUNCTION)
                    .text(function.name())
                    .text(function.role().name())
                    .sort(function.result())
                    .number(function.parameters().size());
            function.parameters().forEach(digest::sort);
            return digest;
        }
        throw new AssertionError("a symbol of an unknown kind: " + symbol.getClass());
    }

    /** Collects what is described: every part has a length that is known or stands before it. */
    private static final class Digest {
        private final MessageDigest digest = Sha256.digest();

        Digest(Tag tag) {
            text(tag.name());
        }

        Digest number(long number) {
            digest.update(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
            return this;
        }

        Digest bytes(byte[] bytes) {
            number(bytes.length);
            digest.update(bytes);
            return this;
        }

        Digest text(String text) {
            return bytes(text.getBytes(StandardCharsets.UTF_16BE));
        }

        Digest sort(Sort sort) {
            if (sort instanceof Sort.Basic basic) {
                return text(Tag.BASIC.name()).text(basic.name());
            }
            if (sort instanceof Sort.Values values) {
                return text(Tag.VALUES.name()).text(values.name());
            }
            if (sort instanceof Sort.Enumeration enumeration) {
                text(Tag.ENUMERATION.name())
                        .text(enumeration.name())
                        .number(enumeration.constants().size());
                enumeration.constants().forEach(this::text);
                return this;
            }
            if (sort instanceof Sort.Structured structured) {
                text(Tag.STRUCTURED.name())
                        .text(structured.name())
                        .number(structured.components().size());
                structured
                        .components()
                        .forEach(component -> text(component.name()).sort(component.sort()));
                return this;
            }
            if (sort instanceof Sort.Option option) {
                return text(Tag.OPTION.name()).sort(option.of());
            }
            if (sort instanceof Sort.Opaque opaque) {
                return text(Tag.OPAQUE.name()).text(opaque.name());
            }
            throw new AssertionError("a sort of an unknown kind: " + sort.getClass());
        }

        byte[] made() {
            return digest.digest();
        }
    }
}
