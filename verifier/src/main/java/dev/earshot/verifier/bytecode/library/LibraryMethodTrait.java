package dev.earshot.verifier.bytecode.library;

/** What a {@link LibraryMethodRow} says of its methods. Without a trait, a method runs only the functions that it is given. */
public enum LibraryMethodTrait {
    /** Has no meaning in the logic, so only code that is inspected and not translated may call it. */
    UNREAD,
    /** Only the overloads that take numbers, truth values and strings are meant, and {@code equals}. */
    VALUES,
    /** May call {@code equals}, {@code hashCode} or {@code compareTo} of an argument or an element. */
    COMPARES,
    /** Changes its receiver or an argument. */
    CHANGES,
    /** Gives an object that shows later changes of its receiver or argument. */
    VIEW,
    /** Makes a hash table or a view of one. */
    HASHES,
    /** Depends on the order of the collections that it is given, or else on that of its receiver. */
    ORDER,
    /** May give another result in another run. */
    VARIES,
    /** May run code with any effect. */
    OPEN
}
