import { group, range } from 'd3-array';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { isInRanges } from '../../../sim/aurora/volume/epochs.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import {
  CATALOG_PAGE,
  pageIndexesInBitmap,
  UNDO_PAGES_PER_GROUP,
} from '../../../sim/database/pages/layout.ts';
import { catalogBodyOf, type Page } from '../../../sim/database/pages/page.ts';
import type { InitialVolume } from '../../../sim/database/volume.ts';
import { isPageAllocationDelta, type PageAllocationDelta } from './page-allocation.ts';

/** The table that owns a page. */
export interface TablePageOwner {
  readonly kind: 'table';
  readonly database: string;
  readonly table: string;
}

/**
 * The owner of a page: a table, or one of the engine's own structures (the catalog, a space map or
 * the undo log).
 */
export type PageOwner = TablePageOwner | { readonly kind: 'catalogue' | 'map' | 'undo' };

interface TablePages {
  readonly table: string;
  readonly pages: readonly PageNo[];
}

interface DatabasePages {
  readonly database: string;
  /**
   * The database's position among all databases that own pages, oldest first. It is the same in
   * every group.
   */
  readonly index: number;
  /** The number of pages that the database's tables have in this group. */
  readonly count: number;
  readonly tables: readonly TablePages[];
}

/** The pages of one protection group, grouped by owner. Each page appears in exactly one list. */
export interface GroupPages {
  readonly first: PageNo;
  readonly size: number;
  /** The databases that have pages in this group. */
  readonly databases: readonly DatabasePages[];
  readonly undo: readonly PageNo[];
  readonly catalogue: readonly PageNo[];
  readonly map: readonly PageNo[];
  readonly free: readonly PageNo[];
}

type PageLayout = Pick<ClusterConfig, 'pagesPerGroup'>;

/**
 * Maps each page of a volume to its owner at one point in time. Storage has no notion of databases
 * or tables, so ownership is derived as the database engine would derive it: from the initial
 * catalog and B-trees, plus the redo records that have changed them. A dropped table still owns its
 * pages until they are freed.
 */
export class PageOwnerIndex {
  readonly #owners: ReadonlyMap<PageNo, TablePageOwner>;
  readonly #databaseNames: readonly string[];
  readonly #pagesPerGroup: number;

  /** `events` must be all events so far that satisfy `changesPageOwnership`, in order. */
  constructor(start: InitialVolume, { pagesPerGroup }: PageLayout, events: readonly AuroraEvent[]) {
    this.#owners = replayOwnership(start, events);
    this.#databaseNames = [...new Set([...this.#owners.values()].map(({ database }) => database))];
    this.#pagesPerGroup = pagesPerGroup;
  }

  /** Returns the owner of a page, or null if the page is free. */
  ownerOf(page: PageNo): PageOwner | null {
    // Every group starts with its space map page, followed by its undo pages.
    const offset = page % this.#pagesPerGroup;
    if (offset === 0) return { kind: 'map' };
    if (offset <= UNDO_PAGES_PER_GROUP) return { kind: 'undo' };
    if (page === CATALOG_PAGE) return { kind: 'catalogue' };
    return this.#owners.get(page) ?? null;
  }

  groupPages(id: number): GroupPages {
    const size = this.#pagesPerGroup;
    const first = id * size;
    const pages = range(first, first + size);
    const pagesOfKind = (kind: PageOwner['kind'] | null): readonly PageNo[] =>
      pages.filter((page) => (this.ownerOf(page)?.kind ?? null) === kind);
    return {
      first,
      size,
      databases: this.#databasesOf(pagesOfKind('table')),
      undo: pagesOfKind('undo'),
      catalogue: pagesOfKind('catalogue'),
      map: pagesOfKind('map'),
      free: pagesOfKind(null),
    };
  }

  #databasesOf(pages: readonly PageNo[]): readonly DatabasePages[] {
    const byDatabase = group(pages, (page) => this.#owners.get(page)?.database);
    return this.#databaseNames.flatMap((database, index) => {
      const own = byDatabase.get(database);
      if (!own) return [];
      const byTable = group(own, (page) => this.#owners.get(page)?.table ?? '');
      const tables = Array.from(byTable, ([table, pages]) => ({ table, pages }));
      return { database, index, count: own.length, tables };
    });
  }
}

type OwnerMap = Map<PageNo, TablePageOwner>;

function replayOwnership({ pages }: InitialVolume, events: readonly AuroraEvent[]): OwnerMap {
  const images = new Map(pages.map((page) => [page.no, page]));
  const owners = findPageOwners((no) => images.get(no));
  const notes = events.flatMap((event) => event.notes);
  // Recovery annuls a range of LSNs and resumes above it, so records in that range never took
  // effect.
  const ranges = notes.filter((note) => note.type === 'range-recorded');
  const isAnnulled = ({ lsn }: LogRecord): boolean => isInRanges(ranges, lsn);
  for (const note of notes)
    if (note.type === 'mtr-closed')
      for (const record of note.records)
        if (isPageAllocationDelta(record.delta) && !isAnnulled(record))
          applyAllocation(owners, record.page, record.delta);
  return owners;
}

/** Finds the pages' owners by walking the B-tree of each table in the catalog. */
export function findPageOwners(getPage: (no: PageNo) => Page | undefined): OwnerMap {
  const catalog = getPage(CATALOG_PAGE);
  const owners: OwnerMap = new Map();
  function visit(page: PageNo, owner: TablePageOwner, isLeaf: boolean): void {
    owners.set(page, owner);
    // Most pages are leaves, which need not be read.
    const body = isLeaf ? undefined : getPage(page)?.body;
    if (body?.kind === 'branch')
      for (const child of body.children.toReversed()) visit(child.page, owner, body.level === 1);
  }
  for (const { name: database, tables } of catalog ? catalogBodyOf(catalog).databases : [])
    for (const { name: table, root } of tables)
      visit(root, { kind: 'table', database, table }, false);
  return owners;
}

/**
 * Applies one allocation change to `owners`. A child page inherits its parent's owner, which works
 * because a split links the new page to its parent in the same mini-transaction that fills it.
 */
function applyAllocation(owners: OwnerMap, page: PageNo, delta: PageAllocationDelta): void {
  const inherit = (parent: PageNo, children: readonly { readonly page: PageNo }[]): void => {
    const owner = owners.get(parent);
    if (owner) for (const child of children) owners.set(child.page, owner);
  };
  if (delta.kind === 'free-pages')
    for (const index of pageIndexesInBitmap(delta.freed)) owners.delete(page + index);
  else if (delta.kind === 'add-table') {
    const { database, table } = delta;
    owners.set(table.root, { kind: 'table', database, table: table.name });
  } else if (delta.kind === 'truncate-table') inherit(delta.root, [{ page: delta.to }]);
  else inherit(page, delta.kind === 'add-child' ? [delta.child] : delta.children);
}
