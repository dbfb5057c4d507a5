import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import {
  CATALOG_PAGE,
  pageIndexesInBitmap,
  UNDO_PAGES_PER_GROUP,
} from '../../../sim/database/pages/layout.ts';
import { catalogBodyOf, type Page } from '../../../sim/database/pages/page.ts';
import type { InitialVolume } from '../../../sim/database/volume.ts';
import { isPlacing, type PlacingDelta } from './placements.ts';

/** A table, by the name of its database and its own. */
export interface TableOwner {
  readonly kind: 'table';
  readonly database: string;
  readonly table: string;
}

/** Whose a page is: a table's, or the engine's own. */
export type Owner = TableOwner | { readonly kind: 'catalogue' | 'map' | 'undo' };

interface TablePages {
  readonly table: string;
  readonly pages: readonly PageNo[];
}

export interface DatabasePages {
  readonly database: string;
  /** Its number among the databases that have pages, the oldest first: the same in every group. */
  readonly number: number;
  /** Of all its tables here. */
  readonly count: number;
  readonly tables: readonly TablePages[];
}

/** The pages of one protection group, by whose they are; each page stands in one list. */
export interface GroupPages {
  readonly first: PageNo;
  readonly size: number;
  /** Only those with pages here. */
  readonly databases: readonly DatabasePages[];
  readonly undo: readonly PageNo[];
  readonly catalogue: readonly PageNo[];
  readonly map: readonly PageNo[];
  readonly free: readonly PageNo[];
}

interface Shape {
  readonly pagesPerGroup: number;
}

/**
 * Whose every page of a volume is at a moment. Storage knows pages and their records and nothing of
 * databases, so this is read as the writer's engine would: from the catalogue and the trees that the volume
 * began with, and from the records that have changed them since. Pages of a dropped table are its own until
 * they are given back.
 */
export class PageOwners {
  readonly #owners: ReadonlyMap<PageNo, TableOwner>;
  readonly #names: readonly string[];
  readonly #pagesPerGroup: number;

  /** `events`: those that `placesPages` picks, from the run's beginning up to the moment, in order. */
  constructor(start: InitialVolume, { pagesPerGroup }: Shape, events: readonly AuroraEvent[]) {
    this.#owners = ownersAfter(start, events);
    this.#names = [...new Set([...this.#owners.values()].map(({ database }) => database))];
    this.#pagesPerGroup = pagesPerGroup;
  }

  /** Null for a page that is free. */
  ownerOf(page: PageNo): Owner | null {
    // Every group begins with the map of its free pages and its undo pages.
    const nth = page % this.#pagesPerGroup;
    if (nth === 0) return { kind: 'map' };
    if (nth <= UNDO_PAGES_PER_GROUP) return { kind: 'undo' };
    if (page === CATALOG_PAGE) return { kind: 'catalogue' };
    return this.#owners.get(page) ?? null;
  }

  group(group: number): GroupPages {
    const size = this.#pagesPerGroup;
    const first = group * size;
    const pages = Array.from({ length: size }, (_, i) => first + i);
    const of = (kind: Owner['kind'] | null): readonly PageNo[] =>
      pages.filter((page) => (this.ownerOf(page)?.kind ?? null) === kind);
    return {
      first,
      size,
      databases: this.#databasesOf(of('table')),
      undo: of('undo'),
      catalogue: of('catalogue'),
      map: of('map'),
      free: of(null),
    };
  }

  #databasesOf(pages: readonly PageNo[]): readonly DatabasePages[] {
    return this.#names.flatMap((database, number) => {
      const databasePages = pages.filter((page) => this.#owners.get(page)?.database === database);
      const names = new Set(databasePages.map((page) => this.#owners.get(page)?.table ?? ''));
      const tables = [...names].map((table) => ({
        table,
        pages: databasePages.filter((page) => this.#owners.get(page)?.table === table),
      }));
      return databasePages.length > 0
        ? [{ database, number, count: databasePages.length, tables }]
        : [];
    });
  }
}

type Owners = Map<PageNo, TableOwner>;

function ownersAfter({ pages }: InitialVolume, events: readonly AuroraEvent[]): Owners {
  const owners = ownersAtStart(pages);
  const notes = events.flatMap((event) => event.notes);
  // Whoever opens a volume goes on above what it cancels: a record in such a range never came to be.
  const ranges = notes.filter((note) => note.type === 'range-recorded');
  const isAnnulled = ({ lsn }: LogRecord): boolean =>
    ranges.some(({ above, upTo }) => lsn > above && lsn <= upTo);
  for (const note of notes)
    if (note.type === 'mtr-closed')
      for (const record of note.records)
        if (isPlacing(record.delta) && !isAnnulled(record))
          place(owners, record.page, record.delta);
  return owners;
}

/** The trees that the catalogue leads to. */
function ownersAtStart(pages: readonly Page[]): Owners {
  const images = new Map(pages.map((page) => [page.no, page]));
  const catalog = images.get(CATALOG_PAGE);
  const owners: Owners = new Map();
  for (const { name: database, tables } of catalog ? catalogBodyOf(catalog).databases : [])
    for (const { name: table, root } of tables) {
      const owner: TableOwner = { kind: 'table', database, table };
      const ahead = [root];
      for (let no = ahead.pop(); no !== undefined; no = ahead.pop()) {
        owners.set(no, owner);
        const body = images.get(no)?.body;
        if (body?.kind === 'branch') ahead.push(...body.children.map(({ page }) => page));
      }
    }
  return owners;
}

/**
 * A split gives the new page to its parent, in the same mini-transaction as it fills it: children belong
 * to whom their parent belongs to.
 */
function place(owners: Owners, page: PageNo, delta: PlacingDelta): void {
  if (delta.kind === 'free-pages') {
    for (const no of pageIndexesInBitmap(delta.freed)) owners.delete(page + no);
    return;
  }
  const owner = newOwner(owners, page, delta);
  if (owner !== undefined) for (const no of assignedPages(delta)) owners.set(no, owner);
}

type GivingDelta = Exclude<PlacingDelta, { readonly kind: 'free-pages' }>;

function newOwner(owners: Owners, page: PageNo, delta: GivingDelta): TableOwner | undefined {
  if (delta.kind === 'add-table')
    return { kind: 'table', database: delta.database, table: delta.table.name };
  return owners.get(delta.kind === 'truncate-table' ? delta.root : page);
}

function assignedPages(delta: GivingDelta): readonly PageNo[] {
  if (delta.kind === 'add-table') return [delta.table.root];
  if (delta.kind === 'truncate-table') return [delta.to];
  return (delta.kind === 'add-child' ? [delta.child] : delta.children).map(({ page }) => page);
}
