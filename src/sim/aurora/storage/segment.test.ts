import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { openDatabase } from '../../database/database.ts';
import type { Lsn } from '../../database/ids.ts';
import { emptyPage } from '../../database/pages/page.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import { Vector } from '../../engine/containers/vector.ts';
import type { Delivery, Effect } from '../../engine/effect.ts';
import { createGroupRouting } from '../access/group-routing.ts';
import { testInstanceSettings } from '../integration/test-cluster.testkit.ts';
import type { DiskDoneMessage, GossipFillMessage, WriteAckMessage } from '../messages/messages.ts';
import type { BackgroundStep } from '../messages/messages-maintenance.ts';
import type { NoteOf } from '../notes/notes.ts';
import { ENGINE_VERSION } from '../settings/engine-version.ts';
import { INITIAL_EPOCHS } from '../volume/epochs.ts';
import { initialMembership } from '../volume/membership.ts';
import type { LogRecord } from '../volume/record.ts';
import { SLOTS, type Slot, segmentId } from '../volume/topology.ts';
import { newWriter, newWriterGroup, type Writer } from '../writer/writer.ts';
import { onAck } from '../writer/writer-acks.ts';
import { materializePage } from './rebuild-page.ts';
import { newSegment, type Segment } from './segment.ts';
import { createWriteAck } from './segment-background.ts';
import { onFetchBlockRequest } from './segment-block-repair.ts';
import { coalesceNextPage, collectGarbage } from './segment-collect.ts';
import { onGossipFillPersisted, onGossipRequest } from './segment-gossip.ts';
import { storeRecords } from './segment-store-records.ts';
import { newStoredPage } from './stored-page.ts';

const PAGES = 4;

const membership = (group: number) =>
  initialMembership({ quorumModel: '4/6', mutations: [] }, group);

/** A segment of an empty volume. */
const emptySegment = (group = 0, slot: Slot = 'a'): Segment =>
  newSegment({
    id: segmentId(group, slot),
    host: 'A1',
    membership: membership(group),
    writer: 'W',
    firstPage: group * PAGES,
    pages: Array.from({ length: PAGES }, (_, i) => emptyPage(group * PAGES + i)),
    lsn: 0,
    pageCacheSize: 4,
    mutations: [],
    maintenance: {
      engine: ENGINE_VERSION,
      backupEveryUs: 0,
      scrubEveryUs: 0,
      repairRoundUs: 200_000,
    },
  });

/**
 * Returns a backlinked chain of records with the given LSNs. Each record puts a row on one of the
 * group's pages.
 */
function chainOf(lsns: readonly Lsn[], group = 0, pageOf: (lsn: Lsn) => number = (n) => n % PAGES) {
  const blocks = new Map<number, Lsn>();
  return lsns.map((lsn, i): LogRecord => {
    const page = group * PAGES + pageOf(lsn);
    const row = {
      key: lsn % 7,
      values: [lsn % 7, `v${lsn}`],
      txn: lsn,
      undo: null,
      deleted: false,
    };
    const record: LogRecord = {
      lsn,
      group,
      page,
      kind: 'data',
      txn: lsn,
      delta: { kind: 'put-row', row },
      mtr: lsn,
      cpl: true,
      prevVolumeLsn: lsn - 1,
      prevSegmentLsn: lsns[i - 1] ?? 0,
      prevBlockLsn: blocks.get(page) ?? 0,
      epoch: 1,
    };
    blocks.set(page, lsn);
    return record;
  });
}

const heldLsns = ({ log, aboveGap }: Segment): readonly Lsn[] =>
  [...log, ...aboveGap].map(({ lsn }) => lsn);
const delivery = <M extends { readonly type: string }>(message: M, atUs = 0): Delivery<M> =>
  ({
    type: message.type,
    message,
    from: 'W',
    to: '0/a',
    atUs,
    sentUs: 0,
    random: 0,
  }) as Delivery<M>;

/** Returns the disk event that runs a background step. */
const backgroundTurn = (step: BackgroundStep, atUs = 0): Delivery<DiskDoneMessage> =>
  delivery({ type: 'DISK_DONE', job: { kind: 'background', step }, tookUs: 0 }, atUs);

describe('a segment', () => {
  const records = chainOf([3, 5, 9, 10, 14]);

  it('advances its SCL only to the last record before a gap', () => {
    const [a, b, c, d, e] = records as [LogRecord, LogRecord, LogRecord, LogRecord, LogRecord];
    let segment = storeRecords(emptySegment(), [b]);
    expect([segment.scl, heldLsns(segment)]).toEqual([0, [5]]);
    segment = storeRecords(segment, [d]);
    expect([segment.scl, heldLsns(segment)]).toEqual([0, [5, 10]]);
    segment = storeRecords(segment, [a]);
    expect([segment.scl, heldLsns(segment)]).toEqual([5, [3, 5, 10]]);
    segment = storeRecords(segment, [c, e]);
    expect([segment.scl, heldLsns(segment), segment.aboveGap]).toEqual([14, [3, 5, 9, 10, 14], []]);
  });

  it('reaches the same state however its records are ordered, batched or duplicated', async () => {
    const chain = chainOf(Array.from({ length: 30 }, (_, i) => 3 * i + (i % 2) + 1));
    const one = storeRecords(emptySegment(), chain);
    const batches = fc.array(fc.subarray(chain), { maxLength: 12 });
    const order = fc.array(fc.nat(), { minLength: chain.length, maxLength: chain.length });
    await fc.assert(
      fc.property(batches, order, (extra, keys) => {
        const shuffled = chain.toSorted(
          (a, b) => (keys[a.lsn % 30] ?? 0) - (keys[b.lsn % 30] ?? 0),
        );
        let segment = emptySegment();
        for (const batch of extra) segment = storeRecords(segment, batch);
        for (const record of shuffled) segment = storeRecords(segment, [record]);
        expect({ ...segment, stepCounts: [] }).toEqual({ ...one, stepCounts: [] });
      }),
    );
  });

  it('ignores records that it already has', () => {
    const once = storeRecords(emptySegment(), records);
    const twice = storeRecords(once, records);
    expect(twice.log).toBe(once.log);
    expect({ ...twice, stepCounts: [] }).toEqual({ ...once, stepCounts: [] });
  });

  it('appends held records as soon as base pages from a peer fill the gap', () => {
    const [, , , , e] = records as [LogRecord, LogRecord, LogRecord, LogRecord, LogRecord];
    const peer = {
      ...storeRecords(emptySegment(0, 'b'), records.slice(0, 4)),
      allCompleteTo: 10,
      pgmrpl: 10,
    };
    const [collectedPeer] = collectGarbage(peer, backgroundTurn('collect'));
    expect([collectedPeer.floor, collectedPeer.log.length]).toEqual([10, 0]);
    const fill: GossipFillMessage = {
      type: 'GOSSIP_FILL',
      segment: '0/b',
      scl: 10,
      folded: 10,
      epochs: INITIAL_EPOCHS,
      ranges: [],
      records: [],
      blocks: {
        floor: 10,
        tail: 10,
        pages: collectedPeer.pages.map(({ versions }) => versions[0] ?? emptyPage(0)),
      },
    };
    const done: DiskDoneMessage = { type: 'DISK_DONE', job: { kind: 'fill', fill }, tookUs: 0 };
    const [next] = onGossipFillPersisted(storeRecords(emptySegment(), [e]), delivery(done));
    expect([next.floor, next.scl, next.aboveGap]).toEqual([10, 14, []]);
  });
});

describe('coalescing and garbage collection', () => {
  it('preserve every page at every read point from the floor upward', async () => {
    const lsns = Array.from({ length: 60 }, (_, i) => i + 1);
    const page = fc.array(fc.nat(PAGES - 1), { minLength: 60, maxLength: 60 });
    const step = fc.oneof(
      fc.record({ kind: fc.constant('take' as const), count: fc.integer({ min: 1, max: 9 }) }),
      fc.record({ kind: fc.constant('coalesce' as const), index: fc.nat(PAGES - 1) }),
      fc.record({ kind: fc.constant('collect' as const), behind: fc.nat(12) }),
    );
    await fc.assert(
      fc.property(page, fc.array(step, { maxLength: 30 }), (pages, steps) => {
        const all = chainOf(lsns, 0, (lsn) => pages[lsn - 1] ?? 0);
        const uncollected = (upTo: Lsn): Segment =>
          storeRecords(emptySegment(), all.slice(0, upTo));
        let segment = emptySegment();
        for (const each of steps) {
          segment = after(segment, each, all);
          expect(segment.floor).toBeLessThanOrEqual(segment.scl);
        }
        for (let point = segment.floor; point <= segment.scl; point++)
          for (let i = 0; i < PAGES; i++)
            expect(materializePage(segment, i, point)).toEqual(
              materializePage(uncollected(point), i, point),
            );
        segment.pages.forEach(({ versions, chainLength, headLsn }, i) => {
          const newest = versions[versions.length - 1]?.lsn ?? 0;
          expect(chainLength).toBe(
            all.filter((r) => r.page === i && r.lsn > newest && r.lsn <= segment.scl).length,
          );
          expect(headLsn).toBe(materializePage(segment, i, segment.scl)?.lsn);
        });
      }),
    );
  });

  type Step =
    | { readonly kind: 'take'; readonly count: number }
    | { readonly kind: 'coalesce'; readonly index: number }
    | { readonly kind: 'collect'; readonly behind: number };

  function after(segment: Segment, step: Step, all: readonly LogRecord[]): Segment {
    switch (step.kind) {
      case 'take':
        return storeRecords(segment, all.slice(segment.scl, segment.scl + step.count));
      case 'coalesce':
        return coalesceNextPage(
          { ...segment, coalesceQueue: [step.index] },
          backgroundTurn('coalesce'),
        )[0];
      case 'collect': {
        const target = Math.max(segment.pgmrpl, segment.scl - step.behind);
        const known = { ...segment, pgmrpl: target, allCompleteTo: target };
        return collectGarbage(known, backgroundTurn('collect'))[0];
      }
    }
  }

  it('retain log records for a lagging peer for one minute', () => {
    const segment = {
      ...storeRecords(emptySegment(), chainOf([1, 2, 3, 4])),
      pgmrpl: 4,
      allCompleteTo: 1,
    };
    const [first] = collectGarbage(segment, backgroundTurn('collect', 0));
    const [early] = collectGarbage(first, backgroundTurn('collect', 59_000_000));
    const [late] = collectGarbage(early, backgroundTurn('collect', 60_000_000));
    expect([first.floor, early.floor, late.floor]).toEqual([1, 1, 4]);
    expect(late.log.length).toBe(0);
  });
});

/** Returns a writer that has issued six records in three mini-transactions to groups 1 and 2. */
function goldenWriter(records: readonly LogRecord[]): Writer {
  const layout = { groups: 3, pagesPerGroup: 6, cacheCapacityPages: 16 };
  const writer = newWriter({
    role: 'writer',
    id: 'W',
    lsn: 0,
    settings: testInstanceSettings({ allocationLimit: 20 }),
    groups: Vector.of(
      [0, 1, 2].map((id) =>
        newWriterGroup(createGroupRouting(membership(id), 'W', { hostsPerZone: 2 }), 0),
      ),
    ),
    replicas: [],
    db: openDatabase(layout, { nextTxn: 1, vdl: 0 }),
  });
  const commit = (lsn: Lsn) => ({ lsn, txn: lsn, session: 1, sinceUs: 0, result: null });
  return {
    ...writer,
    prevVolumeLsn: 6,
    nextLsn: 7,
    volume: { ...writer.volume, pending: AppendLog.of(records) },
    commits: AppendLog.of([commit(3), commit(6)]),
  };
}

const committedLsns = (effects: readonly Effect[]): readonly Lsn[] =>
  effects.flatMap((effect) => {
    if (effect.kind !== 'note' || effect.note.type !== 'commit-returned') return [];
    return [(effect.note as NoteOf<'commit-returned'>).lsn];
  });

describe('the golden trace, run through real segments and the writer', () => {
  it('advances the SCLs, PGCLs, VCL and VDL at each step, and acknowledges T1 and T2 when the VDL reaches them', () => {
    const cpl = new Set([2, 3, 6]);
    const groups = { 1: chainOf([1, 3, 5], 1, () => 0), 2: chainOf([2, 4, 6], 2, () => 0) };
    const log = [...groups[1], ...groups[2]]
      .toSorted((a, b) => a.lsn - b.lsn)
      .map((record) => ({ ...record, cpl: cpl.has(record.lsn) }));
    const segments = new Map(
      [1, 2].flatMap((group) =>
        SLOTS.map((slot) => [`${group}${slot}`, emptySegment(group, slot)]),
      ),
    );
    let writer = goldenWriter(log);
    const committed: number[] = [];
    const steps: [1 | 2, Lsn, string, string, string, number, number, number, number, number[]][] =
      [
        [1, 1, 'abcd', '111100', '000000', 1, 0, 1, 0, []],
        [2, 2, 'abc', '111100', '222000', 1, 0, 1, 0, []],
        [1, 3, 'abce', '333100', '222000', 1, 0, 1, 0, []],
        [1, 3, 'd', '333300', '222000', 3, 0, 1, 0, []],
        [2, 2, 'd', '333300', '222200', 3, 2, 3, 3, [3]],
        [2, 4, 'abcdef', '333300', '444400', 3, 4, 4, 3, [3]],
        [2, 6, 'abcf', '333300', '666400', 3, 4, 4, 3, [3]],
        [1, 5, 'abc', '555300', '666400', 3, 4, 4, 3, [3]],
        [2, 2, 'e', '555300', '666440', 3, 4, 4, 3, [3]],
        [2, 6, 'e', '555300', '666460', 3, 6, 4, 3, [3]],
        [1, 5, 'd', '555500', '666460', 5, 6, 6, 6, [3, 6]],
        [1, 1, 'ef', '555531', '666460', 5, 6, 6, 6, [3, 6]],
      ];
    const store = (id: string, record: readonly LogRecord[]): void => {
      const segment = storeRecords(segments.get(id)!, record);
      segments.set(id, segment);
      const [next, effects] = onAck(
        writer,
        delivery<WriteAckMessage>(createWriteAck(segment, record)),
      );
      writer = next;
      committed.push(...committedLsns(effects));
    };
    const scls = (id: number) => SLOTS.map((slot) => segments.get(`${id}${slot}`)!.scl).join('');
    for (const [group, lsn, slots, ...row] of steps) {
      for (const slot of slots)
        store(
          `${group}${slot}`,
          log.filter((each) => each.lsn === lsn),
        );
      const [, one, two] = [...writer.groups].map(({ points }) => points.pgcl);
      const { vcl, vdl } = writer.volume;
      const got = [scls(1), scls(2), one, two, vcl, vdl, committed];
      expect(got, `after ${lsn} at ${slots}`).toEqual(row);
    }
  });
});

describe('a page repaired with an image from above the floor', () => {
  const collected = (segment: Segment, lsn: Lsn) =>
    collectGarbage({ ...segment, pgmrpl: lsn, allCompleteTo: lsn }, backgroundTurn('collect'))[0];
  const intact = collected(storeRecords(emptySegment(), chainOf([1, 2, 5, 6, 9])), 2);
  const image = materializePage(intact, 1, 9) ?? emptyPage(1);
  const repaired = storeRecords(
    { ...intact, pages: intact.pages.with(1, newStoredPage(image)) },
    chainOf([1, 2, 5, 6, 9, 13]).slice(-1),
  );
  const gossipResponse = (segment: Segment) => {
    const request = {
      type: 'GOSSIP',
      segment: '0/b',
      scl: 0,
      epochs: INITIAL_EPOCHS,
      ranges: [],
    } as const;
    return onGossipRequest(segment, delivery(request))[1];
  };

  it('is unavailable at older LSNs, whereas an unused page is empty', () => {
    expect(materializePage(repaired, 1, 6)).toBeNull();
    expect(materializePage(repaired, 3, 6)).toEqual(emptyPage(3));
  });

  it('is not sent to a peer as of the floor', () => {
    const request = { type: 'FETCH_BLOCK', segment: '0/b', page: 1, lsn: 1 } as const;
    expect(onFetchBlockRequest(repaired, delivery(request))[1]).toMatchObject([
      { message: { image: null } },
    ]);
    expect(gossipResponse(repaired)).toMatchObject([{ message: { blocks: null } }]);
  });

  it('keeps its image and does not block garbage collection', () => {
    const next = collected(repaired, 6);
    expect([next.floor, next.pages[1]?.versions]).toEqual([6, [image]]);
  });

  it('is sent to peers again once the floor reaches it', () => {
    const pages = expect.arrayContaining([image]);
    expect(gossipResponse(collected(repaired, 9))).toMatchObject([
      { message: { blocks: { pages } } },
    ]);
  });
});
