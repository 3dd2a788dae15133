package dev.earshot.verifier.bytecode.classes;

import java.util.List;
import java.util.stream.Collectors;

/** The author's code has constructs that cannot be read; the message lists all of them. */
public final class UnreadableProtocolException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnreadableProtocolException(List<Refusal> refusals) {
        super(refusals.stream().map(Refusal::toString).collect(Collectors.joining("\n", "", "")));
    }
}
