package io.tallystick.program.projection;

import com.esotericsoftware.kryo.util.MapReferenceResolver;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Selects the objects that Kryo writes once and then refers to: those that are no records, since
 * they may change, and the records that a state shares to save memory. By default Kryo would track
 * every string and collection too, at a cost in memory for each.
 */
final class SharedObjects extends MapReferenceResolver {
  private final Set<Class<?>> types;
  private final Map<Object, Integer> recordIds = new HashMap<>();
  private final Map<Object, Integer> objectIds = new IdentityHashMap<>();

  SharedObjects(Shape shape, Set<Class<?>> sharedRecords) {
    types = new HashSet<>(sharedRecords);
    shape.classes().stream().filter(type -> !type.isRecord() && !type.isEnum()).forEach(types::add);
  }

  @Override
  @SuppressWarnings("rawtypes")
  public boolean useReferences(Class type) {
    return types.contains(type);
  }

  @Override
  public int getWrittenId(Object object) {
    return idsOf(object).getOrDefault(object, -1);
  }

  @Override
  public int addWrittenObject(Object object) {
    int id = recordIds.size() + objectIds.size();
    idsOf(object).put(object, id);
    return id;
  }

  private Map<Object, Integer> idsOf(Object object) {
    return object instanceof Record ? recordIds : objectIds;
  }
}
