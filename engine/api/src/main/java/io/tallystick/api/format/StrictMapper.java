package io.tallystick.api.format;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.util.Optional;

/** Holds {@link Json#mapper}, so that code that only streams does not load jackson-databind. */
final class StrictMapper {
  static final ObjectMapper MAPPER =
      JsonMapper.builder(Json.factory().copy())
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .addModule(OptionalFields.module())
          .withConfigOverride(
              Optional.class,
              type ->
                  type.setIncludeAsProperty(
                      JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, null)))
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .withCoercionConfig(
              LogicalType.Textual,
              text ->
                  text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
          .withCoercionConfigDefaults(all -> all.setAcceptBlankAsEmpty(false))
          // Times in a status are strings of digits.
          .withCoercionConfig(
              long.class,
              digits -> digits.setCoercion(CoercionInputShape.String, CoercionAction.TryConvert))
          .build();

  private StrictMapper() {}
}
