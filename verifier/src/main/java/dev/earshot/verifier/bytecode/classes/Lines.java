package dev.earshot.verifier.bytecode.classes;

import java.util.LinkedHashMap;
import java.util.Map;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LineNumberNode;

/** The lines of the instructions of a method. */
public final class Lines {
    private final ClassFiles.Code code;
    private final AbstractInsnNode[] instructions;
    private final int[] lines;

    public Lines(ClassFiles.Code code) {
        this.code = code;
        this.instructions = code.method().instructions.toArray();
        this.lines = new int[instructions.length];
        int line = 0;
        for (int i = 0; i < lines.length; i++) {
            if (instructions[i] instanceof LineNumberNode node) {
                line = node.line;
            }
            lines[i] = line;
        }
    }

    /** Each instruction with its site, in order. Labels are among them. */
    public static Map<AbstractInsnNode, Site> sites(ClassFiles.Code code, Site caller) {
        Lines lines = new Lines(code);
        Map<AbstractInsnNode, Site> sites = new LinkedHashMap<>();
        code.method().instructions.forEach(each -> sites.put(each, lines.site(sites.size(), caller)));
        return sites;
    }

    /** The site of the instruction, when called from the given site. */
    public Site site(int instruction, Site caller) {
        int at = instruction;
        while (at + 1 < lines.length && instructions[at].getOpcode() < 0) {
            at++;
        }
        return new Site(caller, code, at < lines.length ? lines[at] : 0);
    }
}
