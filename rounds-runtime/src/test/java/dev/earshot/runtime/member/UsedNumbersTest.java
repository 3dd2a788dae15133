package dev.earshot.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import java.util.BitSet;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class UsedNumbersTest {
    @Test
    void it_is_the_set_of_what_was_added_also_after_it_was_written() {
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            UsedNumbers used = new UsedNumbers();
            BitSet twin = new BitSet();
            for (int step = 0; step < 30; step++) {
                int number = random.nextInt(60);
                if (random.nextInt(40) == 0) {
                    used.addUpTo(number);
                    twin.set(0, number + 1);
                } else if (random.nextInt(8) == 0) {
                    int length = random.nextInt(9);
                    used.add(number, number + length - 1);
                    twin.set(number, number + length);
                } else {
                    used.add(number);
                    twin.set(number);
                }
            }
            ByteWriter out = new ByteWriter();
            used.copy().write(out);
            UsedNumbers read = UsedNumbers.read(new ByteReader(out.take()));

            assertThat(IntStream.range(0, 70).filter(read::contains).toArray())
                    .as("seed %d", seed)
                    .isEqualTo(twin.stream().toArray());
            BitSet ranges = new BitSet();
            read.forEachRange((first, last) -> {
                if (last >= 0) {
                    ranges.set(first.intValue(), last.intValue() + 1);
                }
            });
            assertThat(ranges).as("seed %d", seed).isEqualTo(twin);
        }
    }

    @Test
    void of_too_many_gaps_the_lowest_are_closed() {
        UsedNumbers used = new UsedNumbers();
        LongStream.rangeClosed(1, UsedNumbers.MOST_GAPS + 2).forEach(i -> used.add(2 * i));

        assertThat(LongStream.rangeClosed(1, 8).filter(used::contains)).containsExactly(1L, 2L, 3L, 4L, 6L, 8L);
    }
}
