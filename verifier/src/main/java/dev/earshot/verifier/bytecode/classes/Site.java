package dev.earshot.verifier.bytecode.classes;

import dev.earshot.verifier.logic.transition.CodePlace;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;

/** A line of code that is being read, and the calls that led there. */
public record Site(Site caller, ClassFiles.Code code, int line) {
    public CodePlace place() {
        return code.at(line);
    }

    public List<CodePlace> callerPlaces() {
        return writtenCallers().map(Site::place).toList();
    }

    List<String> callers() {
        return writtenCallers()
                .map(site -> site.code.name() + " (" + site.place() + ")")
                .toList();
    }

    private Stream<Site> writtenCallers() {
        return Stream.iterate(caller, Objects::nonNull, Site::caller).filter(Site::isWritten);
    }

    /** Whether this is in a method that the compiler made to pass a call on. */
    private boolean isBridge() {
        return (code.method().access & Opcodes.ACC_BRIDGE) != 0
                || (code.method().access & Opcodes.ACC_SYNTHETIC) != 0
                        && code.method().name.startsWith("access$");
    }

    /**
     * Whether the author wrote the method: not if the compiler made it, or if the author inherits it from this project.
     */
    private boolean isWritten() {
        return !isBridge() && !ClassFiles.isInherited(code.owner()) && !ClassFiles.isModel(code.owner());
    }

    /** This, or the nearest caller that its author wrote. */
    public Site visible() {
        return isWritten() || caller == null ? this : caller.visible();
    }

    /**
     * The method that the author inherits and calls, as in {@code ", in decision()"}; nothing if this is the author's.
     */
    public String inherited() {
        String inherited = "";
        for (Site site = this; site.caller != null && !site.isWritten(); site = site.caller) {
            inherited = site.isBridge() ? inherited : ", in " + site.code.method().name + "()";
        }
        return inherited;
    }

    /** Whether the method is being read at this site or one of its callers. */
    public boolean isIn(ClassFiles.Code method) {
        return code.method() == method.method() || caller != null && caller.isIn(method);
    }

    public int depth() {
        return caller == null ? 1 : 1 + caller.depth();
    }
}
