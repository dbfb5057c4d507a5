const WIRE_VARINT = 0;
const WIRE_FIXED64 = 1;
const WIRE_LENGTH_DELIMITED = 2;

/**
 * The bytes reserved for a nested message's length, which is known only after the message is
 * written.
 */
const LENGTH_BYTES = 4;

const utf8 = new TextEncoder();

/** A minimal protobuf encoder that supports the field types used in a Perfetto trace. */
export class ProtobufWriter {
  #bytes = new Uint8Array(1_024);
  #length = 0;

  /** Returns a copy of the bytes written so far. */
  get bytes(): Uint8Array<ArrayBuffer> {
    return this.#bytes.slice(0, this.#length);
  }

  /**
   * Writes a non-negative integer as a varint. This also encodes enums and booleans (true is 1).
   */
  uint(field: number, value: number): void {
    this.#varint(field * 8 + WIRE_VARINT);
    this.#varint(value);
  }

  fixed64(field: number, value: number): void {
    this.#varint(field * 8 + WIRE_FIXED64);
    this.#ensureCapacity(8);
    const view = new DataView(this.#bytes.buffer, this.#length);
    view.setUint32(0, value >>> 0, true);
    view.setUint32(4, Math.floor(value / 0x1_0000_0000), true);
    this.#length += 8;
  }

  text(field: number, value: string): void {
    const encoded = utf8.encode(value);
    this.#varint(field * 8 + WIRE_LENGTH_DELIMITED);
    this.#varint(encoded.length);
    this.#ensureCapacity(encoded.length);
    this.#bytes.set(encoded, this.#length);
    this.#length += encoded.length;
  }

  message(field: number, write: () => void): void {
    this.#varint(field * 8 + WIRE_LENGTH_DELIMITED);
    this.#ensureCapacity(LENGTH_BYTES);
    const start = this.#length + LENGTH_BYTES;
    this.#length = start;
    write();
    const size = this.#length - start;
    // Pad the length varint to the reserved size. Protobuf allows this, and it avoids moving the
    // message.
    for (let i = 0; i < LENGTH_BYTES; i++) {
      const continuationBit = i < LENGTH_BYTES - 1 ? 0x80 : 0;
      this.#bytes[start - LENGTH_BYTES + i] = ((size >>> (7 * i)) & 0x7f) | continuationBit;
    }
  }

  #varint(value: number): void {
    this.#ensureCapacity(10);
    let remaining = value;
    for (; remaining > 0x7f; remaining = Math.floor(remaining / 0x80))
      this.#bytes[this.#length++] = (remaining % 0x80) | 0x80;
    this.#bytes[this.#length++] = remaining;
  }

  #ensureCapacity(bytes: number): void {
    if (this.#length + bytes <= this.#bytes.length) return;
    const larger = new Uint8Array(2 * (this.#length + bytes));
    larger.set(this.#bytes);
    this.#bytes = larger;
  }
}
