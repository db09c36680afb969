package io.tallystick.base;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Reads and writes little-endian numbers in byte arrays, the format of all records, files and
 * messages of this engine. Allocates nothing; each method compiles to a single machine instruction.
 * Positions need no alignment; one outside the array throws {@link IndexOutOfBoundsException}.
 *
 * <p>Never fill a new array of constant length in a loop of constant length over these methods:
 * compiled by C2 of OpenJDK 17.0.15, the loop can leave the array zero. Copy the bytes at once
 * instead. Observed with 16 iterations of {@link #putLong} into a new array of 128 bytes; not with
 * four iterations, with single bytes, if either length is only known at run time, or with {@code
 * -XX:-UseLoopPredicate}.
 */
public final class LittleEndian {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle SHORTS =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);

  private LittleEndian() {}

  /** The u64 (or i64) at {@code at}. */
  public static long getLong(byte[] bytes, int at) {
    return (long) LONGS.get(bytes, at);
  }

  /** Writes a u64 (or i64). */
  public static void putLong(byte[] bytes, int at, long value) {
    LONGS.set(bytes, at, value);
  }

  /** The u32 at {@code at}, as its 32 bits. */
  public static int getInt(byte[] bytes, int at) {
    return (int) INTS.get(bytes, at);
  }

  /** The u32 at {@code at} as a number from 0 to 2^32-1. */
  public static long getUnsignedInt(byte[] bytes, int at) {
    return Integer.toUnsignedLong(getInt(bytes, at));
  }

  /** Writes a u32. */
  public static void putInt(byte[] bytes, int at, int value) {
    INTS.set(bytes, at, value);
  }

  /** The u16 at {@code at}, 0 … 65,535. */
  public static int getShort(byte[] bytes, int at) {
    return Short.toUnsignedInt((short) SHORTS.get(bytes, at));
  }

  /** Writes a u16; the upper half of {@code value} is ignored. */
  public static void putShort(byte[] bytes, int at, int value) {
    SHORTS.set(bytes, at, (short) value);
  }
}
