package dev.earshot.verifier.bytecode.library;

/**
 * The library methods that code may call, in rows of the form {@code owners: methods: traits}. The first row that
 * matches a call counts.
 */
final class LibraryMethodTable {
    static final String ROWS = """
            RoundProcess: n id round phase rotating position inTurn left right
            RoundProcess Round: new
            RoundProcess: coin: open
            Round: enough
            Outbox: broadcast send sendEach: open
            Mailbox: size isEmpty isMajority isComplete has from senders where count exists forAll any
            Mailbox: maxBy(IntTerm) maxByLong union intersection stream
            Mailbox: countOf min max maxBy smallest smallestMostOften: compares
            Mailbox: commonCoin: open
            Pid: of index
            PidSet: of empty all contains size isEmpty with without and or minus isSubsetOf meets equals stream
            PidSet: ofBits ofWords bits bound: unread
            Pid PidSet: hashCode toString: unread
            PidMap: of get with where values
            Global: n phase round at alive forAll exists none count those existsValue distinct: open
            Global: heard heardOf heardCount safelyHeard safelyHeardCount: open
            Integer Long Short Byte Boolean: valueOf equals compareTo: values
            Integer Long Short Byte: intValue longValue: values
            Short Byte: shortValue: values
            Byte: byteValue: values
            Integer Long: min max sum signum compare: values
            Boolean: booleanValue compare logicalAnd logicalOr logicalXor: values
            Math: abs min max floorDiv floorMod toIntExact floor ceil round: values
            Math: addExact(int,int) subtractExact(int,int) multiplyExact(int,int): values
            Math: incrementExact(int) decrementExact(int) negateExact(int) absExact(int): values
            String: length isEmpty equals compareTo hashCode: values
            OptionalInt OptionalLong: empty of isPresent isEmpty getAsInt getAsLong orElse orElseThrow equals: values
            OptionalInt OptionalLong: orElseGet ifPresent ifPresentOrElse stream
            Integer Long Short Byte: byteValue shortValue parseInt parseLong compare bitCount reverse: values unread
            Integer Long: highestOneBit lowestOneBit numberOfLeadingZeros numberOfTrailingZeros: values unread
            Integer Long: rotateLeft rotateRight toBinaryString toHexString: values unread
            Integer Long Short Byte: compareUnsigned divideUnsigned remainderUnsigned: values unread
            Integer Long Short Byte: toUnsignedInt toUnsignedLong: values unread
            Integer Long Short Byte Boolean Character OptionalInt OptionalLong: hashCode toString: values unread
            Boolean: parseBoolean: values unread
            Character: valueOf charValue equals compareTo compare: values unread
            Math: absExact addExact subtractExact multiplyExact incrementExact decrementExact: values unread
            Math: negateExact multiplyFull multiplyHigh sqrt signum: values unread
            String: valueOf toString charAt indexOf lastIndexOf startsWith endsWith substring concat: values unread
            String: repeat replace trim: values unread
            StringBuilder: new append insert length isEmpty charAt reverse setLength toString substring: values unread
            StringBuilder: append(char[]) append(char[],int,int) insert(int,char[]): unread
            Throwable: new: values unread
            Throwable: new(String,Throwable): unread
            BigInteger: valueOf add subtract multiply negate min max signum
            Enum: ordinal compareTo equals
            Enum: new name valueOf getDeclaringClass: unread
            Enum: toString: unread open
            Class: isInstance cast
            Class: getName getSimpleName: unread
            Class: desiredAssertionStatus: unread varies
            Objects: isNull nonNull requireNonNull requireNonNullElse requireNonNullElseGet
            Objects: equals: compares
            Objects: checkIndex: unread
            Optional: empty of ofNullable isPresent isEmpty get orElse orElseGet orElseThrow map flatMap filter or
            Optional: ifPresent ifPresentOrElse stream
            function: apply applyAsInt applyAsLong test accept get getAsInt getAsLong getAsBoolean
            function: and or negate not andThen compose identity minBy maxBy
            function: applyAsDouble getAsDouble isEqual: unread compares
            Runnable: run
            Comparable: compareTo: compares
            Comparator: compare reversed comparingInt comparingLong thenComparingInt thenComparingLong
            Comparator: naturalOrder reverseOrder comparing thenComparing: compares
            Comparator: nullsFirst nullsLast: unread
            ArrayList LinkedList ArrayDeque: new() new(int)
            ArrayList LinkedList ArrayDeque: new(Collection): order
            HashSet HashMap: new() new(int) new(Collection) new(Map): compares hashes
            LinkedHashSet LinkedHashMap: new() new(int): hashes
            LinkedHashSet LinkedHashMap: new(Collection) new(Map): compares hashes order
            TreeSet TreeMap: new() new(Collection) new(Map) new(SortedSet) new(SortedMap): compares
            EnumMap: new(Class) new(EnumMap)
            EnumSet: of noneOf allOf
            Set Map: of copyOf: compares hashes
            List: of get
            List: copyOf: order
            List: indexOf lastIndexOf: compares
            List: subList: view
            List: set replaceAll sort: changes compares
            List Deque SequencedCollection: getFirst getLast
            List Deque SequencedCollection: addFirst addLast removeFirst removeLast: changes
            Queue Deque: element peek peekFirst peekLast
            Queue Deque: offer offerFirst offerLast poll pollFirst pollLast push pop: changes
            SortedSet NavigableSet: first last floor lower ceiling higher: compares
            SortedSet NavigableSet: pollFirst pollLast: changes
            Collection Map: size isEmpty
            Collection: contains containsAll: compares
            Collection: add remove removeAll retainAll clear: changes compares
            Collection: addAll removeIf: changes compares order
            Collection: stream: order
            Iterable: iterator spliterator forEach: order
            Iterator: hasNext next
            SortedMap NavigableMap: firstKey lastKey firstEntry lastEntry floorKey lowerKey ceilingKey higherKey: compares
            SortedMap NavigableMap: pollFirstEntry pollLastEntry: changes
            Map: entry
            Map: get getOrDefault containsKey containsValue: compares
            Map: keySet values entrySet: view hashes
            Map: forEach: order
            Map: put putIfAbsent remove replace merge compute computeIfAbsent computeIfPresent clear: changes compares
            Map: putAll replaceAll: changes compares order
            Entry: getKey getValue
            Entry: comparingByKey comparingByValue: compares
            Entry: setValue: changes
            Collections: emptyList emptySet emptyMap singleton singletonList singletonMap nCopies
            Collections: unmodifiableList: view
            Collections: unmodifiableSet unmodifiableMap: view hashes
            Collections: frequency disjoint reverseOrder: compares
            Collections: min max: compares order
            Collections: addAll sort reverse swap: changes compares
            Arrays: stream copyOf copyOfRange
            Arrays: asList: view
            Arrays: equals: compares
            Arrays: fill setAll sort: changes compares
            System: arraycopy: changes
            Stream IntStream LongStream: of empty ofNullable concat range rangeClosed boxed filter limit skip
            Stream IntStream LongStream: map mapToObj mapToInt mapToLong flatMap flatMapToInt
            Stream IntStream LongStream: count sum min max reduce anyMatch allMatch noneMatch findFirst
            Stream IntStream LongStream: forEach forEachOrdered toList toArray() collect
            Stream IntStream LongStream: sorted: compares
            Stream IntStream LongStream: distinct: compares hashes
            Stream IntStream LongStream: findAny: varies
            BaseStream: iterator sequential
            StreamSupport: stream: varies open
            Collectors: toList toUnmodifiableList counting summingInt summingLong minBy maxBy
            Collectors: mapping filtering collectingAndThen partitioningBy
            Collectors: groupingBy(Function,Supplier,Collector) toCollection: changes compares hashes
            Collectors: toMap(Function,Function,BinaryOperator,Supplier): changes compares hashes
            Collectors: toSet toUnmodifiableSet toMap groupingBy: compares hashes
            Object Record: new
            Object: equals: compares
            Object: getClass: unread
            """;

    private LibraryMethodTable() {}
}
