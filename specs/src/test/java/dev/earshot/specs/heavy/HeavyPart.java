package dev.earshot.specs.heavy;

/** One heavy test method: {@code test} is {@code Class#method}, and {@code id} is JUnit's unique ID. */
record HeavyPart(String module, String test, String id) {
    String name() {
        return module + "/" + test;
    }

    /** As in {@code cli/SweepCommandTest}. */
    String testClass() {
        return module + "/" + test.substring(0, test.indexOf('#'));
    }

    boolean matches(String selector) {
        return selector.equals(module)
                || selector.equals(test)
                || selector.equals(name())
                || test.startsWith(selector + "#");
    }
}
