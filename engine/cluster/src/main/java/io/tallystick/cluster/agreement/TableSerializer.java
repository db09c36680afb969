package io.tallystick.cluster.agreement;

import io.tallystick.cluster.agreement.AgreementCommand.Table;
import io.tallystick.cluster.wire.WireSerializer;
import io.tallystick.persistence.kryo.SerializerIdentifiers;

/** Akka's serializer of agreement tables. */
public final class TableSerializer extends WireSerializer<Table> {
  /** Called by Akka. */
  public TableSerializer() {
    super(SerializerIdentifiers.AGREEMENT_TABLE, Table.class, new TableCodec());
  }
}
