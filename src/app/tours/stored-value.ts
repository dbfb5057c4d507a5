import * as v from 'valibot';
import type { KeyValueStorage } from '../store/storage.ts';

export type Edit<T> = (value: T) => T;

/**
 * A JSON value in local storage that several tabs edit. An edit that the browser refuses to store is
 * kept and applied again to whatever is stored later, so it never overwrites another tab's work.
 */
export class StoredValue<T> {
  readonly #storage: () => KeyValueStorage | null;
  readonly #key: string;
  readonly #schema: v.GenericSchema<string, T>;
  #stored: T;
  #unsavedEdits: Edit<T>[] = [];

  constructor(
    storage: () => KeyValueStorage | null,
    key: string,
    schema: v.GenericSchema<unknown, T>,
    empty: T,
  ) {
    this.#storage = storage;
    this.#key = key;
    this.#schema = v.pipe(v.string(), v.parseJson(), schema);
    this.#stored = empty;
  }

  /** False while the browser refuses to store an edit. */
  get isSaved(): boolean {
    return this.#unsavedEdits.length === 0;
  }

  read(): T {
    this.#withStorage((storage) => this.#load(storage));
    return this.#withUnsavedEdits();
  }

  apply(edit: Edit<T>): void {
    this.#unsavedEdits.push(edit);
    this.#withStorage((storage) => {
      this.#load(storage);
      const value = this.#withUnsavedEdits();
      storage.setItem(this.#key, JSON.stringify(value));
      this.#stored = value;
      this.#unsavedEdits = [];
    });
  }

  #withUnsavedEdits = (): T =>
    this.#unsavedEdits.reduce((value, edit) => edit(value), this.#stored);

  #load(storage: KeyValueStorage): void {
    const parsed = v.safeParse(this.#schema, storage.getItem(this.#key));
    if (parsed.success) this.#stored = parsed.output;
  }

  #withStorage(use: (storage: KeyValueStorage) => void): void {
    try {
      const storage = this.#storage();
      if (storage) use(storage);
    } catch {
      // Storage is blocked or full. The edits stay unsaved, which `isSaved` reports.
    }
  }
}
