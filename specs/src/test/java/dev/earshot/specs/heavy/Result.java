package dev.earshot.specs.heavy;

/** What became of a part. */
enum Result {
    PASSED,
    FAILED,
    SKIPPED
}
