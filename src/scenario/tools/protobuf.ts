const VARINT = 0;
const FIXED64 = 1;
const BYTES = 2;

/** Room for the length of a message within another, which is known only after it. */
const LENGTH_BYTES = 4;

const utf8 = new TextEncoder();

/** Writes protocol buffers, as much of them as a trace needs. Fields go by their published numbers. */
export class ProtobufWriter {
  #bytes = new Uint8Array(1_024);
  #length = 0;

  /** What was written. */
  get bytes(): Uint8Array<ArrayBuffer> {
    return this.#bytes.slice(0, this.#length);
  }

  /** A whole number from 0, of any of the integer types; true is 1. */
  uint(field: number, value: number): void {
    this.#varint(field * 8 + VARINT);
    this.#varint(value);
  }

  fixed64(field: number, value: number): void {
    this.#varint(field * 8 + FIXED64);
    this.#ensureCapacity(8);
    const view = new DataView(this.#bytes.buffer, this.#length);
    view.setUint32(0, value >>> 0, true);
    view.setUint32(4, Math.floor(value / 0x1_0000_0000), true);
    this.#length += 8;
  }

  text(field: number, value: string): void {
    const written = utf8.encode(value);
    this.#varint(field * 8 + BYTES);
    this.#varint(written.length);
    this.#ensureCapacity(written.length);
    this.#bytes.set(written, this.#length);
    this.#length += written.length;
  }

  message(field: number, write: () => void): void {
    this.#varint(field * 8 + BYTES);
    this.#ensureCapacity(LENGTH_BYTES);
    const begins = this.#length + LENGTH_BYTES;
    this.#length = begins;
    write();
    const size = this.#length - begins;
    // A varint may be longer than it has to be, so nothing has to move.
    for (let i = 0; i < LENGTH_BYTES; i++) {
      const more = i < LENGTH_BYTES - 1 ? 0x80 : 0;
      this.#bytes[begins - LENGTH_BYTES + i] = ((size >>> (7 * i)) & 0x7f) | more;
    }
  }

  #varint(value: number): void {
    this.#ensureCapacity(10);
    let left = value;
    for (; left > 0x7f; left = Math.floor(left / 0x80))
      this.#bytes[this.#length++] = (left % 0x80) | 0x80;
    this.#bytes[this.#length++] = left;
  }

  #ensureCapacity(bytes: number): void {
    if (this.#length + bytes <= this.#bytes.length) return;
    const larger = new Uint8Array(2 * (this.#length + bytes));
    larger.set(this.#bytes);
    this.#bytes = larger;
  }
}
