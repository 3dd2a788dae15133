package dev.earshot.specs.engine.values;

import java.lang.reflect.Field;
import java.util.List;

/** Finds the source lines for a refused state. That takes a reader of class files, so the verifier provides it as a service. */
public interface FieldLines {
    /** Where a class of processes stores into one of its fields, each as in {@code Paxos.java:12}. */
    List<String> storing(Class<?> process, Field field);
}
