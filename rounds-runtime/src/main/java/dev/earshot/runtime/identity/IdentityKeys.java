package dev.earshot.runtime.identity;

import java.util.List;

/** The keys of the entries of an identity. Journals store them, so none changes its spelling or meaning. */
final class IdentityKeys {
    static final String GROUP = "group";
    static final String N = "n";
    static final String GROUPS = "groups";
    static final String ALGORITHM = "algorithm";
    static final String VALUES = "values";
    static final String PARAMETERS = "parameters";
    static final String REVISION = "revision";
    static final String COMPATIBLE_FROM = "compatible-from";
    static final String CLASSES = "classes";
    static final String TEXT = "text";
    static final String STATE = "state";
    static final String MESSAGES = "messages";
    static final String INPUT = "input";
    static final String RESULT = "result";
    /** The hash of the instructions that can run. Another recipe gets another key, and is stored beside this one. */
    static final String INSTRUCTIONS = "instructions-1";
    /** The same with the {@link ObjectMethodCalls} of all compilers in one form; absent if that changes nothing. */
    static final String NORMALISED_INSTRUCTIONS = "instructions-2";
    /** The names of the parts of those instructions, with short hashes, for messages only. */
    static final String METHODS = "methods-1";
    /** The values of all fields of a new process, other than parameters. */
    static final String FIELDS = "fields-1";
    /** The same with the values of all atoms, such as durations; absent if that adds nothing. */
    static final String FIELDS_WITH_ATOMS = "fields-2";
    /** The hashes of the frozen runs. Another recipe gets another key, and is stored beside this one. */
    static final String BEHAVIOUR = "behaviour-1";
    /** The final fields, for a side without {@link #FIELDS}; absent if there are none, or behaviour is not compared. */
    static final String CONSTANTS = "constants";
    /** Why an identity has no such hashes. */
    static final String NO_BEHAVIOUR = "no-behaviour";
    /** The name of a {@linkplain SealedCaseOrder sealed type} with similar cases in the algorithm; absent if it has none. */
    static final String SEALED_IN_ALGORITHM = "sealed-in-algorithm";
    /** The name of a sealed type with similar cases in the value type; absent if it has none. */
    static final String SEALED_IN_VALUES = "sealed-in-values";
    /** The names of the rounds of a phase, for messages only. */
    static final String ROUNDS = "rounds";

    /** Those that every identity has, even one that is only an owner text. */
    static final List<String> REQUIRED =
            List.of(GROUP, N, GROUPS, ALGORITHM, VALUES, PARAMETERS, REVISION, COMPATIBLE_FROM, CLASSES, TEXT);

    private IdentityKeys() {}
}
