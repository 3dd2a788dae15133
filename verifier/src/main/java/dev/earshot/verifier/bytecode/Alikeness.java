package dev.earshot.verifier.bytecode;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.fingerprint.Fingerprint;
import dev.earshot.verifier.logic.transition.Definedness;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/** Whether terms are equal up to renaming of bound variables. It compares their structure, not their printed form. */
final class Alikeness {
    private final Fingerprint fingerprint = new Fingerprint();

    boolean of(Term one, Term other) {
        return one == other
                || List.copyOf(one.free()).equals(List.copyOf(other.free()))
                        && Arrays.equals(fingerprint.of(one), fingerprint.of(other));
    }

    /** Of obligations, in order: alike in their conditions, and the same in all else. */
    boolean of(List<Definedness> some, List<Definedness> others) {
        Iterator<Definedness> other = others.iterator();
        return some.size() == others.size() && some.stream().allMatch(one -> of(one, other.next()));
    }

    private boolean of(Definedness one, Definedness other) {
        return one.with(other.condition()).equals(other) && of(one.condition(), other.condition());
    }
}
