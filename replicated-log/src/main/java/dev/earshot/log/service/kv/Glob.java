package dev.earshot.log.service.kv;

/** Redis's patterns: {@code *}, {@code ?}, classes such as {@code [^a-c]}, and a backslash that escapes. */
public final class Glob {
    private static final int MISMATCH = -1;

    private final String pattern;
    private final OperationBudget effort;

    Glob(String pattern, OperationBudget effort) {
        this.pattern = pattern;
        this.effort = effort;
    }

    /** Whether the pattern matches all of a short text. */
    public static boolean matches(String pattern, String text) {
        return new Glob(pattern, new OperationBudget()).matches(text);
    }

    /** False once the effort is exhausted. Only the last star is tried again, so the work is at most quadratic. */
    boolean matches(String text) {
        if (pattern.equals("*") || text.isEmpty()) {
            return pattern.equals("*") || pattern.isEmpty();
        }
        int afterStar = MISMATCH;
        int starEnd = 0;
        for (int p = 0, t = 0; p != MISMATCH && !effort.isExhausted(); ) {
            effort.spend(1);
            if (p < pattern.length() && pattern.charAt(p) == '*') {
                afterStar = ++p;
                starEnd = t;
            } else if (t == text.length() || afterStar == pattern.length()) {
                return p == pattern.length();
            } else {
                p = p == pattern.length() ? MISMATCH : afterElement(p, text.charAt(t++));
                if (p == MISMATCH) {
                    p = afterStar;
                    t = ++starEnd;
                }
            }
        }
        return false;
    }

    private int afterElement(int at, char c) {
        char first = pattern.charAt(at);
        if (first == '[') {
            return afterClass(at + 1, c);
        }
        int literal = first == '\\' && at + 1 < pattern.length() ? at + 1 : at;
        return first == '?' || pattern.charAt(literal) == c ? literal + 1 : MISMATCH;
    }

    /** A class that is not closed ends with the pattern. */
    private int afterClass(int start, char c) {
        boolean negated = pattern.startsWith("^", start);
        boolean found = false;
        int at = negated ? start + 1 : start;
        for (; at < pattern.length() && pattern.charAt(at) != ']'; at++) {
            char from = pattern.charAt(at);
            if (from == '\\' && at + 1 < pattern.length()) {
                found |= pattern.charAt(++at) == c;
            } else if (at + 2 < pattern.length() && pattern.charAt(at + 1) == '-') {
                at += 2;
                found |= Math.min(from, pattern.charAt(at)) <= c && c <= Math.max(from, pattern.charAt(at));
            } else {
                found |= from == c;
            }
        }
        effort.spend(at - start);
        return found == negated ? MISMATCH : Math.min(at + 1, pattern.length());
    }
}
