package io.tallystick.api.format;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.io.IOException;
import java.util.Optional;

/**
 * Maps {@link Optional} components. Jackson's own module for them would be one more dependency for
 * every user of the test kit.
 */
final class OptionalFields {
  private OptionalFields() {}

  static SimpleModule module() {
    return new SimpleModule()
        .addSerializer(new Writer())
        .addDeserializer(Optional.class, new Reader(TypeFactory.unknownType()));
  }

  private static final class Writer extends JsonSerializer<Optional<?>> {
    @Override
    @SuppressWarnings("unchecked")
    public Class<Optional<?>> handledType() {
      return (Class<Optional<?>>) (Class<?>) Optional.class;
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Optional<?> field) {
      return field.isEmpty();
    }

    @Override
    public void serialize(Optional<?> field, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      provider.defaultSerializeValue(field.orElseThrow(), json);
    }
  }

  private static final class Reader extends JsonDeserializer<Optional<?>>
      implements ContextualDeserializer {
    private final JavaType content;

    Reader(JavaType content) {
      this.content = content;
    }

    @Override
    public Reader createContextual(DeserializationContext context, BeanProperty field) {
      return new Reader(field.getType().containedType(0));
    }

    @Override
    public Optional<?> deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      return Optional.ofNullable(context.readValue(json, content));
    }

    /** Also the value of a missing field. */
    @Override
    public Optional<?> getNullValue(DeserializationContext context) {
      return Optional.empty();
    }
  }
}
