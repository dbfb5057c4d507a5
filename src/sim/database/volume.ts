import { buildVolumePages } from './build-volume.ts';
import type { Lsn, PageNo, Row, TxnId, Value } from './ids.ts';
import DEFAULT_PAGES from './pages/first-pages.json' with { type: 'json' };
import { loadPrebuiltPages, type PrebuiltPages } from './pages/first-pages.ts';
import type { VolumeLayout } from './pages/layout.ts';
import { CATALOG_PAGE, undoPageOf } from './pages/layout.ts';
import type { Page } from './pages/page.ts';
import type { CreateTable } from './statements/definition.ts';
import type { Statement } from './statements/statement.ts';
import type { ComparisonOptions } from './statements/table.ts';

/** A table and its initial rows. List the rows in ascending key order to get well-filled leaves. */
interface TableSpec {
  readonly create: CreateTable;
  readonly rows: readonly (readonly Value[])[];
}

interface DatabaseSpec {
  readonly name: string;
  readonly tables: readonly TableSpec[];
}

/** The databases and tables that a volume contains at the start of a run. */
export interface VolumeSpec {
  readonly databases: readonly DatabaseSpec[];
}

/** A volume's initial contents. Every page has the LSN `nextLsn - 1`, which is the initial VDL. */
export interface InitialVolume {
  /** The pages that have been written, by page number. All other pages are free. */
  readonly pages: readonly Page[];
  readonly nextLsn: Lsn;
  readonly nextTxn: TxnId;
}

export const DEFAULT_LAYOUT: VolumeLayout = { groups: 4, pagesPerGroup: 16 };
const FIRST_LSN: Lsn = 1001;

const ITEM_NAMES = [
  'book',
  'lamp',
  'chair',
  'kettle',
  'scarf',
  'clock',
  'mug',
  'rug',
  'plant',
  'radio',
];

/** The default volume's initial keys: 1000, 1010, and so on up to 2190. */
export const DEFAULT_KEYS = { first: 1000, step: 10, count: 120 } as const;

/** Maps a number to an item name for the `orders` table. */
export const orderItemName = (n: number): string => ITEM_NAMES[n % ITEM_NAMES.length] ?? 'book';

/** Returns the item that the row at `index` of a built-in table starts with. */
export const initialItem = (index: number): string => orderItemName(index * 7);

/** Returns the definition of a table with the columns that the built-in workload uses. */
export const createItemsTable = (database: string, table: string): CreateTable => ({
  kind: 'create-table',
  name: { database, table },
  columns: [
    { name: 'id', type: { kind: 'bigint' }, notNull: true },
    { name: 'item', type: { kind: 'varchar', length: 40 }, notNull: false, default: null },
  ],
  primaryKey: 'id',
  ifMissing: false,
});

/** Returns a database with one table of items, whose IDs are 1000, 1010, and so on. */
export const itemsDatabase = (name: string, table: string, rows: number): DatabaseSpec => ({
  name,
  tables: [
    {
      create: createItemsTable(name, table),
      rows: Array.from({ length: rows }, (_, i) => [
        DEFAULT_KEYS.first + i * DEFAULT_KEYS.step,
        initialItem(i),
      ]),
    },
  ],
});

const prebuiltPagesOf = new WeakMap<VolumeSpec, PrebuiltPages>();

/** Returns a specification that opens from a generated file, if a run has that file's layout. */
export function withPrebuiltPages(file: object, spec: VolumeSpec): VolumeSpec {
  prebuiltPagesOf.set(spec, file as PrebuiltPages);
  return spec;
}

/** Changes one table's initial rows. They must keep their keys, so that prebuilt pages stay valid. */
export function mapRows(
  spec: VolumeSpec,
  database: string,
  table: string,
  change: (row: readonly Value[]) => readonly Value[],
): VolumeSpec {
  const databases = spec.databases.map(({ name, tables }) => ({
    name,
    tables: tables.map((each) =>
      name === database && each.create.name.table === table
        ? { ...each, rows: each.rows.map(change) }
        : each,
    ),
  }));
  const prebuilt = prebuiltPagesOf.get(spec);
  return prebuilt ? withPrebuiltPages(prebuilt, { databases }) : { databases };
}

const layoutKey = ({ groups, pagesPerGroup }: VolumeLayout): string => `${groups} ${pagesPerGroup}`;

/**
 * A `shop` database with one `orders` table of 120 rows. The built-in workload never uses keys
 * below 1000.
 */
export const DEFAULT_VOLUME: VolumeSpec = withPrebuiltPages(DEFAULT_PAGES, {
  databases: [itemsDatabase('shop', 'orders', DEFAULT_KEYS.count)],
});

const ROWS_PER_INSERT = 20;

/**
 * Builds a volume by running its statements through the database engine. The result looks like a
 * backup taken just below `FIRST_LSN`. Throws if a statement fails, so callers must validate the
 * specification first.
 */
export function bootstrapVolume(
  spec: VolumeSpec,
  layout: VolumeLayout = DEFAULT_LAYOUT,
  rules: ComparisonOptions = {},
): InitialVolume {
  const key = `${layoutKey(layout)} ${rules.collatesKeys} ${rules.exact}`;
  const byLayout = volumeCache.get(spec) ?? new Map<string, InitialVolume>();
  const volume =
    byLayout.get(key) ?? loadPrebuiltVolume(spec, layout) ?? buildVolume(spec, layout, rules);
  byLayout.set(key, volume);
  volumeCache.set(spec, byLayout);
  return rules.collated
    ? { ...volume, pages: volume.pages.map((page) => withCollation(page, rules)) }
    : volume;
}

const withCollation = ({ no, lsn, body }: Page, rules: ComparisonOptions): Page => ({
  no,
  lsn,
  body: body.kind === 'catalogue' ? { ...body, ...rules } : body,
});

/**
 * Caches built volumes by specification and layout, because building one takes longer than many
 * runs do.
 */
const volumeCache = new WeakMap<VolumeSpec, Map<string, InitialVolume>>();

/**
 * Loads a volume from prebuilt pages, or returns null if there are none for this
 * specification and layout. Running the volume's statements instead would take longer than
 * everything else the app does before its first frame. Each of those statements still uses up one
 * transaction ID.
 */
function loadPrebuiltVolume(spec: VolumeSpec, layout: VolumeLayout): InitialVolume | null {
  const prebuilt = prebuiltPagesOf.get(spec);
  if (!prebuilt || layoutKey(prebuilt.layout) !== layoutKey(layout)) return null;
  const statements = [...statementsOf(spec)];
  const rows = statements.flatMap((statement, i) =>
    statement.kind === 'insert'
      ? statement.rows.map((values) => initialRow(values as readonly Value[], i + 1))
      : [],
  );
  const pages = loadPrebuiltPages(prebuilt, FIRST_LSN - 1, rows);
  return { pages, nextLsn: FIRST_LSN, nextTxn: statements.length + 1 };
}

const initialRow = (values: readonly Value[], txn: TxnId): Row => ({
  key: values[0] ?? 0,
  values,
  txn,
  undo: null,
  deleted: false,
});

const buildVolume = (
  spec: VolumeSpec,
  layout: VolumeLayout,
  rules: ComparisonOptions,
): InitialVolume => ({
  ...buildVolumePages(statementsOf(spec), layout, FIRST_LSN - 1, rules),
  nextLsn: FIRST_LSN,
});

function* statementsOf({ databases }: VolumeSpec): Generator<Statement> {
  for (const { name, tables } of databases) {
    yield { kind: 'create-database', name, ifMissing: true };
    for (const { create, rows } of tables) {
      const table = { ...create.name, database: name };
      yield { ...create, name: table };
      for (let i = 0; i < rows.length; i += ROWS_PER_INSERT) {
        const batch = rows.slice(i, i + ROWS_PER_INSERT);
        yield { kind: 'insert', table, columns: null, rows: batch, onDuplicate: [] };
      }
    }
  }
}

/**
 * Chooses the pages that start in the buffer cache: the catalog page, active undo pages, B-tree
 * internal pages, and then leaves.
 */
export function selectWarmPages(
  config: VolumeLayout & { readonly cachePages: number },
  pages: readonly Page[],
  pageAtStart: (no: PageNo) => Page,
): readonly Page[] {
  const inner = pages.filter(({ body }) => body.kind === 'branch');
  const leaves = pages.filter(({ body }) => body.kind === 'leaf');
  const fixed = [CATALOG_PAGE];
  for (let group = 0; group < Math.min(config.groups, config.cachePages); group++)
    fixed.push(undoPageOf(config, group, 0));
  return [...fixed.map(pageAtStart), ...inner, ...leaves].slice(0, config.cachePages);
}
