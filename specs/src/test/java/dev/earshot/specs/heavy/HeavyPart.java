package dev.earshot.specs.heavy;

/**
 * One heavy test method, or one repetition of it.
 *
 * @param test {@code Class#method}, or {@code Class#method#3} for a repetition
 * @param id JUnit's unique ID
 * @param key the {@linkplain Checkout#key hash} of the inputs, for which a pass holds
 */
record HeavyPart(String test, String id, PartInputs inputs, String key) {
    String module() {
        return inputs.module();
    }

    String name() {
        return module() + "/" + test;
    }

    boolean matches(String selector) {
        return selector.equals(module())
                || (test + "#").startsWith(selector + "#")
                || (name() + "#").startsWith(selector + "#");
    }
}
