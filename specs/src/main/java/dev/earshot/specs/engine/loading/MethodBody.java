package dev.earshot.specs.engine.loading;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** All that a method executes, without offsets, lines and names of variables. An abstract method has no operations. */
public record MethodBody(int access, String name, String descriptor, List<Operation> code, List<Handler> handlers) {
    /**
     * Catches what the operations from {@code start} to before {@code end} throw.
     *
     * @param type {@link Operand#NONE} if it catches everything
     */
    public record Handler(int start, int end, int target, Operand type) {}

    /** Reads the next entry of a table of methods (The Java Virtual Machine Specification, 4.6 and 4.7.3). */
    static MethodBody read(DataInputStream table, ConstantPool pool) throws IOException {
        int access = table.readUnsignedShort();
        String name = pool.text(table.readUnsignedShort());
        String descriptor = pool.text(table.readUnsignedShort());
        byte[] attribute = MethodCode.attribute("Code", table, pool);
        if (attribute == null) {
            return new MethodBody(access, name, descriptor, List.of(), List.of());
        }
        DataInputStream in = ConstantPool.stream(attribute);
        in.skipBytes(4);
        ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        int[] numbers = new int[bytes.limit() + 1];
        List<Operation> code = new ArrayList<>();
        for (int at = 0; at < bytes.limit(); at += MethodCode.length(bytes, at)) {
            numbers[at] = code.size();
            code.add(Operation.at(bytes, at, pool));
        }
        numbers[bytes.limit()] = code.size();
        List<Handler> handlers = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int start = in.readUnsignedShort();
            int end = in.readUnsignedShort();
            int target = in.readUnsignedShort();
            int type = in.readUnsignedShort();
            handlers.add(new Handler(start, end, target, type == 0 ? Operand.NONE : pool.operand(type)));
        }
        return new MethodBody(access, name, descriptor, code, handlers).renumbered(code, numbers);
    }

    /** A copy with only these operations. A jump to one that is left out goes to the next. */
    public MethodBody retaining(IntPredicate isKept) {
        int[] numbers = new int[code.size() + 1];
        for (int i = 0; i < code.size(); i++) {
            numbers[i + 1] = numbers[i] + (isKept.test(i) ? 1 : 0);
        }
        return renumbered(
                IntStream.range(0, code.size())
                        .filter(isKept)
                        .mapToObj(code::get)
                        .toList(),
                numbers);
    }

    /**
     * The method as it is compiled without these statements. A jump to one that a {@code goto} follows then goes
     * straight to the target of that.
     */
    public MethodBody withoutStatements(BitSet operations) {
        List<Operation> jumping = code.stream()
                .map(it -> it.retargeted(target -> beyond(operations, target)))
                .toList();
        return new MethodBody(access, name, descriptor, jumping, handlers).retaining(i -> !operations.get(i));
    }

    private int beyond(BitSet operations, int target) {
        Operation next = code.get(operations.nextClearBit(target));
        return operations.get(target) && next.opcode() == Operation.GOTO
                ? next.targets().get(0)
                : target;
    }

    private MethodBody renumbered(List<Operation> kept, int[] numbers) {
        return new MethodBody(
                access,
                name,
                descriptor,
                kept.stream().map(it -> it.retargeted(old -> numbers[old])).toList(),
                handlers.stream()
                        .map(it -> new Handler(numbers[it.start], numbers[it.end], numbers[it.target], it.type))
                        .filter(it -> it.start < it.end)
                        .toList());
    }

    /** Whether the compiler has made it and numbered its name: the body of a lambda, or an inner class's accessor. */
    public boolean isNumbered() {
        return (access & MethodCode.SYNTHETIC) != 0 && (name.startsWith("lambda$") || name.startsWith("access$"));
    }
}
