package io.tallystick.api.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The project's JSON configuration: one factory that limits everything a sender can make long or
 * deep. Rows are streamed; policies, approvals and documents about nodes are mapped to records.
 */
public final class Json {
  /** Maximum nesting depth; the product's own documents have five levels. */
  public static final int NESTING_MAX = 16;

  /** Maximum length of a string, in characters. */
  public static final int STRING_CHARS_MAX = 64 * 1024;

  /** Maximum length of a number, in digits; the largest 128-bit number has 39. */
  public static final int NUMBER_DIGITS_MAX = 64;

  /** Maximum length of a field name, in characters. */
  public static final int NAME_CHARS_MAX = 256;

  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder()
          // Field names come from clients and must not fill the JVM's table of interned strings.
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
          .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(NESTING_MAX)
                  .maxStringLength(STRING_CHARS_MAX)
                  .maxNumberLength(NUMBER_DIGITS_MAX)
                  .maxNameLength(NAME_CHARS_MAX)
                  .build())
          .build();

  private Json() {}

  /** Writes one document. */
  @FunctionalInterface
  public interface Document {
    void writeTo(JsonGenerator json) throws IOException;
  }

  /** Writes a value, or its fields. */
  @FunctionalInterface
  public interface Writer<T> {
    void write(JsonGenerator json, T value) throws IOException;
  }

  /** The factory of streaming readers and writers. */
  public static JsonFactory factory() {
    return FACTORY;
  }

  /**
   * Maps trees, and records with fields in snake_case. It refuses unknown fields, fractions for
   * integers, and coerced strings and booleans. Slow to load, so not for transfers.
   */
  public static ObjectMapper mapper() {
    return StrictMapper.MAPPER;
  }

  public static byte[] bytes(Document document) {
    ByteArrayBuilder bytes = new ByteArrayBuilder(FACTORY._getBufferRecycler());
    try (JsonGenerator json = FACTORY.createGenerator(bytes)) {
      document.writeTo(json);
      json.flush();
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException("writing JSON to memory", e);
    } finally {
      // Closing the generator would not recycle its buffer.
      bytes.release();
    }
  }
}
