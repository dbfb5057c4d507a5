import type { CreateDatabase } from '../../../sim/database/statements/definition.ts';
import { isSameName, type TableName } from '../../../sim/database/statements/table.ts';
import type { ParsedTable } from '../../definition/create-table.ts';
import { quoteName } from '../../definition/token-reader.ts';
import { fitConstraints } from './constraints.ts';
import type { DumpTable } from './dump-table.ts';

interface Entry extends DumpTable {
  /** The table's database and name in the file. `name` differs if two databases share the name. */
  original: TableName;
  /** Foreign keys follow a renamed table. */
  renamedTo?: DumpTable;
}

/** The tables of a file, as its statements create, drop and rename them. */
export class DumpTables {
  readonly warnings = new Set<string>();
  /** The first database that the file selects. All tables are imported into it. */
  firstDatabase: string | null = null;
  #database: string | null = null;
  readonly #droppedDatabases = new Set<string>();
  /** The tables in file order, by their lowercase database and name. */
  readonly #entries = new Map<string, Entry>();
  /** The collations that the file gives its databases, by their lowercase names. */
  readonly #collations = new Map<string, string | undefined>();
  readonly #usedNames = new Set<string>();

  get all(): readonly DumpTable[] {
    return [...this.#entries.values()];
  }

  /** Returns a table with its final constraints. Call it once the whole file has been read. */
  finish(table: DumpTable): DumpTable {
    const { definition } = table;
    const home = [...this.#entries.values()].find((each) => each === table)?.original.database;
    const findTable = ({ database, table: name }: TableName) => {
      const found = this.#entries.get(
        JSON.stringify([
          this.#databaseKey(database ?? home ?? this.firstDatabase),
          name.toLowerCase(),
        ]),
      );
      return found?.definition ? found : (found?.renamedTo ?? found);
    };
    return { ...table, definition: definition && fitConstraints(definition, findTable) };
  }

  createDatabase({ name, collation }: CreateDatabase): void {
    this.#collations.set(name.toLowerCase(), collation);
  }

  use(database: string): void {
    this.firstDatabase ??= database;
    this.#database = database;
  }

  /** Tables that are named before the first USE belong to the database that it selects. */
  #databaseKey(database: string | null): string {
    const name = database ?? this.#database;
    return name === null || isSameName(name, this.firstDatabase ?? '') ? '' : name.toLowerCase();
  }

  #key({ database, table }: TableName): string {
    // A script without USE may still name its database.
    if (database !== null) this.firstDatabase ??= database;
    return JSON.stringify([this.#databaseKey(database), table.toLowerCase()]);
  }

  /** Returns a table. One that the file has not named before is assumed to exist already. */
  get(name: TableName): Entry {
    const key = this.#key(name);
    const existing = this.#entries.get(key);
    if (existing) return existing;
    const original = { database: name.database ?? this.#database, table: name.table };
    const dropsExisting =
      this.#databaseKey(name.database) === '' &&
      this.#droppedDatabases.has(this.firstDatabase?.toLowerCase() ?? '');
    const entry = {
      original,
      name: this.#claimName(original),
      definition: null,
      dropsExisting,
      steps: [],
    };
    this.#entries.set(key, entry);
    return entry;
  }

  #claimName({ database, table }: TableName): string {
    let name = table;
    while (this.#usedNames.has(name.toLowerCase()))
      name = `${database ?? this.firstDatabase}_${name}`;
    if (name !== table)
      this.warnings.add(
        `${database}.${table} is imported as ${name}, because all tables share one database.`,
      );
    this.#usedNames.add(name.toLowerCase());
    return name;
  }

  create(definition: ParsedTable): void {
    const table = this.get(definition.name);
    if (table.definition && definition.ifMissing) return;
    if (table.definition)
      this.warnings.add(
        `${table.name}: several tables have this name, so only the last one was imported.`,
      );
    const collation = this.#collations.get(`${table.original.database}`.toLowerCase());
    const options = { ...(collation && { collation }), ...definition.options };
    Object.assign(table, { definition: { ...definition, options }, steps: [] });
    // Use the spelling of CREATE TABLE rather than that of an earlier DROP TABLE.
    if (isSameName(table.name, definition.name.table)) table.name = definition.name.table;
  }

  drop(name: TableName): void {
    const table = this.get(name);
    // A table of another database must not replace one in the database that is imported into.
    table.dropsExisting ||= table.definition === null && this.#databaseKey(name.database) === '';
    Object.assign(table, { definition: null, steps: [] });
  }

  dropDatabase(database: string): void {
    this.#droppedDatabases.add(database.toLowerCase());
    for (const { original } of this.#entries.values())
      if (isSameName(original.database ?? '', database)) this.drop(original);
  }

  rename(from: TableName, to: TableName): void {
    const table = this.get(from);
    const target = this.get(to);
    if (table.definition === null || target.definition !== null) {
      this.warnings.add(`${table.name}: RENAME was skipped.`);
      return;
    }
    // Each UPDATE and DELETE starts with its table's name, which has to follow the rename.
    const steps = table.steps.map((step) =>
      typeof step === 'string'
        ? step.replace(quoteName(table.name), () => quoteName(target.name))
        : step,
    );
    Object.assign(target, { definition: table.definition, steps });
    Object.assign(table, { definition: null, steps: [], renamedTo: target });
  }
}
