package dev.earshot.protocols.simulation;

/** An instance of a group. */
record Name(int group, long number) implements Comparable<Name> {
    @Override
    public int compareTo(Name other) {
        return number != other.number ? Long.compare(number, other.number) : Integer.compare(group, other.group);
    }

    @Override
    public String toString() {
        return "instance " + number + (group == 0 ? "" : " of group " + group);
    }
}
