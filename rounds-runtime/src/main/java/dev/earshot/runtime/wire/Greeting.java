package dev.earshot.runtime.wire;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.identity.ReleaseVersion;
import dev.earshot.specs.api.Internal;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The text with which a member greets a client. Its first line names the process and what it runs. Further
 * lines have the form {@code key=value}; unknown keys are skipped.
 *
 * @hidden
 */
@Internal
@NullMarked
public record Greeting(String text) {
    private static final String OF = " of ";

    /** The greeting of a member of this release. */
    public static Greeting of(int process, Identity identity) {
        return new Greeting("p" + process + OF + identity.text()
                + "\nwire=" + Wire.LATEST
                + "\nrelease=" + ReleaseVersion.OWN
                + "\nidentity=" + Base64.getEncoder().encodeToString(identity.bytes()));
    }

    /** The first line. */
    public String owner() {
        return text.lines().findFirst().orElse("");
    }

    /** The highest version of the wire that the member speaks. */
    public int wire() {
        return entry("wire")
                .filter(it -> it.matches("[0-9]{1,9}"))
                .map(Integer::parseInt)
                .orElse(1);
    }

    /** The member's release of Earshot, if it says so in at most 40 printable characters. */
    public Optional<String> release() {
        return entry("release").filter(it -> it.matches("\\p{Graph}{1,40}"));
    }

    /**
     * What the member runs. Of a member of wire 1 only names and parameters are known.
     *
     * @throws MalformedException if this is not the greeting of a member
     */
    public Identity identity() {
        Optional<String> whole = entry("identity");
        if (whole.isEmpty()) {
            return Identity.ofText(owner().replaceFirst("^p[0-9]+" + OF, ""));
        }
        try {
            return Identity.read(Base64.getDecoder().decode(whole.get()));
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the identity in its greeting is not Base64");
        }
    }

    /**
     * Why a member with this identity cannot work with the one that greets, and what to do; empty if it can.
     *
     * @throws MalformedException if this is not the greeting of a member
     */
    public Optional<String> differenceForMember(Identity own) {
        Identity other = identity();
        return Wire.refusalOf(wire()).or(() -> own.difference(other));
    }

    private Optional<String> entry(String key) {
        return text.lines()
                .skip(1)
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .findFirst();
    }
}
