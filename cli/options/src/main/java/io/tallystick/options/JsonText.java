package io.tallystick.options;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.util.Optional;

/**
 * Writes the records that commands print with {@code --json}. A component {@code exitCode} becomes
 * the field {@code exit_code}, and an empty {@link Optional} is left out.
 */
public final class JsonText {
  private static final ObjectMapper MAPPER = builder().build();

  private JsonText() {}

  /** For a mapper with these rules and further ones. */
  public static JsonMapper.Builder builder() {
    return JsonMapper.builder()
        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .addModule(new SimpleModule().addSerializer(new OptionalValue()))
        .withConfigOverride(
            Optional.class,
            type ->
                type.setIncludeAsProperty(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, null)));
  }

  public static String pretty(Object record) {
    try {
      return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(record);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(record.getClass() + " cannot be written as JSON", e);
    }
  }

  /** In one line, for a log. */
  public static String line(Object record) {
    return tree(record).toString();
  }

  /** As the body of a request. */
  public static JsonNode tree(Object record) {
    return MAPPER.valueToTree(record);
  }

  private static final class OptionalValue extends JsonSerializer<Optional<?>> {
    @Override
    @SuppressWarnings("unchecked")
    public Class<Optional<?>> handledType() {
      return (Class<Optional<?>>) (Class<?>) Optional.class;
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Optional<?> value) {
      return value.isEmpty();
    }

    @Override
    public void serialize(Optional<?> value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      provider.defaultSerializeValue(value.orElse(null), out);
    }
  }
}
