/**
 * A decoded protobuf field. This decoder follows the wire format specification and shares no code
 * with the encoder under test.
 */

interface ProtobufField {
  readonly fieldNumber: number;
  /** An integer, or the bytes of a string or nested message. */
  readonly value: bigint | Uint8Array;
}

/** Decodes a message's fields in order. Throws if the bytes are not a valid message. */
function decodeProtobufFields(bytes: Uint8Array): readonly ProtobufField[] {
  const fields: ProtobufField[] = [];
  let offset = 0;
  const varint = (): bigint => {
    let value = 0n;
    for (let shift = 0n; ; shift += 7n) {
      const byte = bytes[offset++];
      if (byte === undefined) throw new Error('The message ends within a number.');
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  };
  const readBytes = (length: number): Uint8Array => {
    offset += length;
    if (offset > bytes.length) throw new Error('The message ends within a field.');
    return bytes.subarray(offset - length, offset);
  };
  while (offset < bytes.length) {
    const key = Number(varint());
    const fieldNumber = Math.floor(key / 8);
    if (key % 8 === 0) fields.push({ fieldNumber, value: varint() });
    else if (key % 8 === 2) fields.push({ fieldNumber, value: readBytes(Number(varint())) });
    else if (key % 8 === 1) {
      const eight = readBytes(8);
      const view = new DataView(eight.buffer, eight.byteOffset);
      fields.push({ fieldNumber, value: view.getBigUint64(0, true) });
    } else throw new Error(`Unsupported wire type ${key % 8}.`);
  }
  return fields;
}

/** A decoded protobuf message, with accessors by field number. */
class ProtobufMessage {
  readonly #fields: readonly ProtobufField[];

  constructor(bytes: Uint8Array) {
    this.#fields = decodeProtobufFields(bytes);
  }

  #all(fieldNumber: number): readonly ProtobufField['value'][] {
    return this.#fields
      .filter((field) => field.fieldNumber === fieldNumber)
      .map(({ value }) => value);
  }
  numbers(fieldNumber: number): readonly number[] {
    return this.#all(fieldNumber).map(Number);
  }
  number(fieldNumber: number): number {
    return this.numbers(fieldNumber)[0] ?? 0;
  }
  messages(fieldNumber: number): readonly ProtobufMessage[] {
    return this.#all(fieldNumber).map((value) => new ProtobufMessage(value as Uint8Array));
  }
  text(fieldNumber: number): string {
    const [value] = this.#all(fieldNumber);
    return value === undefined ? '' : new TextDecoder().decode(value as Uint8Array);
  }
}

export interface DecodedTrackEvent {
  readonly atNs: number;
  readonly type: 'begin' | 'end' | 'instant' | 'counter';
  readonly track: number;
  readonly name: string;
  readonly value: number;
  readonly flows: readonly number[];
  readonly terminatingFlows: readonly number[];
}

interface DecodedTrack {
  readonly uuid: number;
  readonly name: string;
  readonly parent: number;
  readonly description: string;
}

export interface DecodedPerfettoTrace {
  readonly tracks: readonly DecodedTrack[];
  readonly events: readonly DecodedTrackEvent[];
}

const EVENT_TYPES: readonly DecodedTrackEvent['type'][] = ['begin', 'end', 'instant', 'counter'];

/**
 * Decodes a Perfetto trace, using the field numbers from Perfetto's trace_packet.proto,
 * track_event.proto and track_descriptor.proto.
 */
export function decodePerfettoTrace(bytes: Uint8Array): DecodedPerfettoTrace {
  const packets = new ProtobufMessage(bytes).messages(1);
  const tracks = packets.flatMap((packet) =>
    packet.messages(60).map((track) => ({
      uuid: track.number(1),
      name: track.text(2),
      parent: track.number(5),
      description: track.text(14),
    })),
  );
  const events = packets.flatMap((packet) =>
    packet.messages(11).map((event) => ({
      atNs: packet.number(8),
      type: EVENT_TYPES[event.number(9) - 1] ?? 'end',
      track: event.number(11),
      name: event.text(23),
      value: event.number(30),
      flows: event.numbers(47),
      terminatingFlows: event.numbers(48),
    })),
  );
  return { tracks, events };
}
