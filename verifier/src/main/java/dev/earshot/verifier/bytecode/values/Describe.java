package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.logic.transition.Datum;

/** Words for values, for messages. */
public final class Describe {
    private Describe() {}

    public static String kind(Val value) {
        if (value instanceof Val.Data data) {
            return kind(data.datum());
        }
        if (value instanceof Val.Cases || value instanceof Val.Distinct) {
            return "an int";
        }
        if (value.equals(PrintValues.TEXT)) {
            return "a computed string";
        }
        if (value instanceof Val.Gathered) {
            return "what a loop has gathered so far";
        }
        if (value instanceof Val.Fraction) {
            return "a double";
        }
        if (value instanceof Val.Process) {
            return "a process";
        }
        if (value instanceof Val.Live live && live.object() instanceof Unbuilt part) {
            return "a new " + part.type().getSimpleName();
        }
        if (value instanceof Val.Live live) {
            return live.object() instanceof String
                    ? "a text constant"
                    : "an object of " + live.object().getClass().getName();
        }
        if (value instanceof Val.Sequence) {
            return "a List";
        }
        if (value instanceof Val.Opaque opaque) {
            return article(opaque.type().getSimpleName());
        }
        if (value.isReference()) {
            return value instanceof Val.Cell cell ? article(cell.type().getSimpleName()) : "an object";
        }
        if (value instanceof Val.Lambda) {
            return "a lambda";
        }
        if (value instanceof Val.Mailbox) {
            return "the mailbox";
        }
        if (value == Val.Given.OUTBOX) {
            return "the outbox";
        }
        if (value instanceof Val.Allocated allocated) {
            return "an unfinished " + allocated.type().getSimpleName();
        }
        return value instanceof Val.Order ? "a comparator" : "a value";
    }

    private static String article(String noun) {
        return ("AEIOUaeiou".indexOf(noun.charAt(0)) < 0 ? "a " : "an ") + noun;
    }

    public static String kind(Datum datum) {
        if (datum instanceof Datum.Atom atom) {
            return atom.type() == Comparable.class
                    ? "a value"
                    : article(atom.type().getSimpleName());
        }
        if (datum instanceof Datum.Product product) {
            return article(product.type().getSimpleName());
        }
        if (datum instanceof Datum.Maybe maybe && maybe.optional()) {
            return "an Optional";
        }
        if (datum instanceof Datum.Keyed keyed) {
            return article(keyed.origin().family().getSimpleName());
        }
        if (datum instanceof Datum.Table) {
            return "a PidMap";
        }
        if (datum instanceof Datum.Members) {
            return "a set of processes";
        }
        return datum instanceof Datum.Choice ? "one of several records" : "null";
    }
}
