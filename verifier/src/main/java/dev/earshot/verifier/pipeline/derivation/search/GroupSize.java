package dev.earshot.verifier.pipeline.derivation.search;

import java.util.Map;

/** A number of processes, with values of the parameters that the constraints allow for it. */
record GroupSize(int n, Map<String, Integer> parameters) {}
