package dev.earshot.specs.lockstep;

import com.fasterxml.jackson.core.util.InternCache;

/** Has no static field of its own, and uses one of a library. */
final class SharingByLibrary {
    int common() {
        return InternCache.instance.size();
    }
}
