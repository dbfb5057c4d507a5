import { describe, expect, it, vi } from 'vitest';
import type { Key, Row, TxnId, Value } from '../../database/ids.ts';
import { applyDelta } from '../../database/pages/delta.ts';
import { emptyPage, type Page } from '../../database/pages/page.ts';
import { millis } from '../../engine/time.ts';
import type { AuroraEvent } from '../aurora-event.ts';
import { backedUpLsn, latestRestorePoint } from '../backup/object-store.ts';
import { getRestoredPage, type RestoredVolume } from '../backup/restored-volume.ts';
import type { QueryReply, ReadPageResponse } from '../messages/messages.ts';
import { getObjectStore } from '../view/view-actors.ts';
import { objectStoreView } from '../view/view-backup.ts';
import type { LogRecord } from '../volume/record.ts';
import { parseSegmentId } from '../volume/topology.ts';
import { selectOrders, update } from './faults.testkit.ts';
import {
  actAt,
  idleConfig,
  rawLogConfig,
  sqlAct,
  TestCluster,
  testConfig,
} from './test-cluster.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

/**
 * Records every redo record, page response and query reply in order, and computes the expected
 * pages and rows from the redo records.
 */
class Ledger {
  readonly issued: LogRecord[] = [];
  readonly pageResponses: ReadPageResponse[] = [];
  readonly replies: QueryReply[] = [];
  readonly cluster: TestCluster;

  constructor(cluster: TestCluster) {
    this.cluster = cluster.watch((event) => this.#see(event));
  }

  #see({ notes, sent }: AuroraEvent): void {
    for (const note of notes) if (note.type === 'mtr-closed') this.issued.push(...note.records);
    for (const { type, message } of sent) {
      if (type === 'PAGE') this.pageResponses.push(message);
      if (type === 'REPLY') this.replies.push(message);
    }
  }

  /** Reconstructs page `no` as of LSN `upTo` from the recorded redo alone. */
  pageAt(no: number, upTo: number): Page {
    let page = this.cluster.kernel.network.cluster.pages.get(no) ?? emptyPage(no);
    for (const { page: target, lsn, delta } of this.issued)
      if (target === no && lsn <= upTo) page = applyDelta(page, no, lsn, delta);
    return page;
  }

  /**
   * Returns the rows of `orders` as written by the transactions that committed at or below LSN
   * `upTo`.
   */
  rowsAt(upTo: number): readonly (readonly Value[])[] {
    const rows = new Map<Key, readonly Value[]>();
    for (const row of this.cluster.config.volume.databases[0]?.tables[0]?.rows ?? [])
      rows.set(row[0]!, row);
    for (const { txn, kind } of this.issued.filter(({ lsn }) => lsn <= upTo))
      if (kind === 'commit') for (const row of this.#written(txn)) apply(rows, row);
    return [...rows].toSorted(([a], [b]) => Number(a) - Number(b)).map(([, values]) => values);
  }

  /** Returns the row versions that a transaction wrote, in order. */
  #written(txn: TxnId): readonly Row[] {
    return this.issued.flatMap((record) =>
      record.txn === txn && record.delta.kind === 'put-row' ? [record.delta.row] : [],
    );
  }
}

function apply(rows: Map<Key, readonly Value[]>, { key, values, deleted }: Row): void {
  if (deleted) rows.delete(key);
  else rows.set(key, values);
}

const restoredVolumeOf = (cluster: TestCluster): RestoredVolume =>
  cluster.kernel.actor('restored')?.context as RestoredVolume;

describe('a point-in-time restore', () => {
  const small = { segmentBytes: 1_000_000, backupEveryUs: 50_000 };
  const restored = (toMs: number, atMs: number) => {
    const cluster = new TestCluster(testConfig({ ...small, workload: { perSecond: 500 } }), [
      actAt(atMs, { op: 'restore-volume', toUs: millis(toMs) }),
      actAt(atMs + 20, sqlAct(101, [selectOrders(0, 99_999)], 'restored')),
    ]);
    const ledger = new Ledger(cluster);
    cluster.runTo(atMs + 60);
    expect(cluster.stateOf('restored')).toBe('ready');
    return { trial: cluster, book: ledger, volume: restoredVolumeOf(cluster) };
  };

  it.each([
    [300, 900],
    [700, 800],
    [5, 400],
  ])('to %d ms restores every page as of a single VDL at or before that time', (toMs, atMs) => {
    const { trial: cluster, book: ledger, volume } = restored(toMs, atMs);
    const { vdl, atUs } = volume.mark!;
    expect(atUs).toBeLessThanOrEqual(millis(toMs));
    expect(cluster.notesOf('vdl').find(({ to }) => to === vdl)?.atUs ?? 0).toBe(atUs);
    for (let no = 0; no < 64; no++)
      expect(getRestoredPage(volume, no)).toEqual(ledger.pageAt(no, vdl));
  });

  it('returns rows committed by the restore point and hides transactions that were still open', () => {
    const { book: ledger, volume } = restored(600, 900);
    const reply = ledger.replies.find(({ session }) => session === 101);
    expect(reply?.result).toMatchObject({ kind: 'rows', rows: ledger.rowsAt(volume.mark!.vdl) });
  });

  it('is within milliseconds of the requested time, or reports that it used the latest restorable time', () => {
    const early = restored(500, 1_000);
    expect(millis(500) - early.volume.mark!.atUs).toBeLessThan(30_000);
    expect(early.trial.notesOf('restore-begun')[0]?.isLatest).toBe(false);
    const late = restored(999_999, 1_000);
    expect(late.trial.notesOf('restore-begun')[0]?.isLatest).toBe(true);
    expect(late.volume.mark!.atUs).toBeGreaterThan(millis(800));
  });

  it('includes the last commit once the volume has been idle for a while', () => {
    const cluster = new TestCluster(idleConfig(small), [
      actAt(10, { op: 'write', count: 3 }),
      actAt(600, { op: 'restore-volume', toUs: millis(600) }),
    ]).runTo(700);
    expect(cluster.writer.volume.vdl).toBeGreaterThan(1_000);
    expect(restoredVolumeOf(cluster).mark?.vdl).toBe(cluster.writer.volume.vdl);
    expect(objectStoreView(cluster.kernel, cluster.writer.volume.vdl)?.behind).toBe(0);
  });

  it('takes as long as copying a 10 GB segment', () => {
    const cluster = new TestCluster(idleConfig(), [
      actAt(10, { op: 'write', count: 1 }),
      actAt(3_000, { op: 'restore-volume', toUs: millis(3_000) }),
    ]);
    cluster.runTo(10_900);
    expect(cluster.stateOf('restored')).toBe('assembling');
    cluster.runTo(11_100);
    expect(cluster.stateOf('restored')).toBe('ready');
  });

  it('creates a read-only volume', () => {
    const cluster = new TestCluster(idleConfig(small), [
      actAt(10, { op: 'restore-volume', toUs: 0 }),
      actAt(30, sqlAct(102, [update(1_000, 'anvil')], 'restored')),
    ]);
    const ledger = new Ledger(cluster);
    cluster.runTo(50);
    expect(ledger.replies).toMatchObject([{ session: 102, result: null, commit: null }]);
    expect(ledger.replies[0]?.problem).toContain('restored volume is read-only');
    expect(getRestoredPage(restoredVolumeOf(cluster), 4)).toEqual(ledger.pageAt(4, 9_999));
  });

  it('rejects queries before it starts and while it is in progress', () => {
    const cluster = new TestCluster(idleConfig({ ...small, segmentBytes: 100_000_000 }), [
      actAt(10, sqlAct(101, [selectOrders(1_000)], 'restored')),
      actAt(20, { op: 'restore-volume', toUs: 0 }),
      actAt(40, sqlAct(101, [selectOrders(1_000)], 'restored')),
    ]);
    const ledger = new Ledger(cluster);
    cluster.runTo(50);
    expect(ledger.replies.map(({ problem }) => problem)).toEqual([
      'Cannot connect: no volume has been restored yet.',
      'The volume is still being restored. Try again later.',
    ]);
  });
});

describe('the object store', () => {
  it('keeps the recent log, and spaces snapshots further apart as they age', () => {
    const cluster = new TestCluster(rawLogConfig({ workload: { perSecond: 200 } })).runTo(60_000);
    const { context: store } = getObjectStore(cluster.kernel);
    expect(store.records).toBeLessThan(512 + 256 + 300);
    const times = store.olderSnapshots.map(({ mark }) => mark.atUs);
    expect(times[0]).toBe(0);
    expect(times.length).toBeLessThan(25);
    for (const [i, atUs] of times.slice(1, -1).entries()) {
      const age = store.snapshot.mark.atUs - atUs;
      expect(atUs - times[i]!).toBeGreaterThan(Math.min(1e6, age / 5));
      expect(atUs - times[i]!).toBeLessThan(6e6 + age);
    }
    const { vdl } = latestRestorePoint(store);
    expect(cluster.writer.volume.vdl - vdl).toBeLessThan(400);
  });

  it('restores every page correctly from an older snapshot', () => {
    const cluster = new TestCluster(
      testConfig({ segmentBytes: 1_000_000, workload: { perSecond: 600 } }),
      [actAt(6_000, { op: 'restore-volume', toUs: millis(4_000) })],
    );
    const ledger = new Ledger(cluster);
    cluster.runTo(6_050);
    const volume = restoredVolumeOf(cluster);
    const { vdl, atUs } = volume.mark!;
    expect(atUs).toBeGreaterThan(0);
    expect(atUs).toBeLessThanOrEqual(millis(4_000));
    expect(getObjectStore(cluster.kernel).context.snapshot.mark.atUs).toBeGreaterThan(
      millis(4_000),
    );
    for (let no = 0; no < 64; no++)
      expect(getRestoredPage(volume, no)).toEqual(ledger.pageAt(no, vdl));
  });

  it('blocks garbage collection, but not commits, while it is unreachable', () => {
    const hosts = ['A', 'B', 'C'].flatMap((zone) => [1, 2].map((n) => `${zone}${n}`));
    const partition = (on: boolean) => ({ op: 'partition', from: hosts, to: ['S3'], on }) as const;
    const cluster = new TestCluster(
      rawLogConfig({ hostsPerZone: 2, backupEveryUs: 100_000, workload: { perSecond: 200 } }),
      [actAt(5, partition(true)), actAt(6_000, partition(false))],
    );
    cluster.runTo(5_900);
    const { floor, log, pgmrpl } = cluster.segment('0/a');
    expect(floor).toBe(1_000);
    expect(log.length).toBeGreaterThan(900);
    expect(pgmrpl).toBeGreaterThan(1_900);
    expect(cluster.writer.counters.commits).toBeGreaterThan(900);
    cluster.runTo(9_000);
    expect(cluster.segment('0/a').floor).toBeGreaterThan(2_000);
  });

  it('has every record that a segment garbage-collects', () => {
    const cluster = new TestCluster(
      testConfig({ backupEveryUs: 100_000, workload: { perSecond: 800 } }),
    );
    let checkedCount = 0;
    cluster.watch(({ notes }) => {
      for (const note of notes) {
        if (note.type !== 'collected') continue;
        const { group } = parseSegmentId(note.segment);
        expect(backedUpLsn(getObjectStore(cluster.kernel).context, group)).toBeGreaterThanOrEqual(
          note.floor,
        );
        checkedCount++;
      }
    });
    cluster.runTo(4_000);
    expect(checkedCount).toBeGreaterThan(20);
  });
});

describe('a corrupted page', () => {
  it('is detected on read, never returned, and repaired from a peer', () => {
    const page = 24;
    const cluster = new TestCluster(
      idleConfig({ groups: 4, cachePages: 16, builtPages: 1, replicas: 0, scrubEveryUs: 0 }),
      [
        ...['a', 'b', 'c', 'd', 'e'].map((slot) =>
          actAt(10, { op: 'corrupt', target: `1/${slot}`, page } as const),
        ),
        actAt(20, sqlAct(101, [selectOrders(0, 9_999)])),
      ],
    );
    const ledger = new Ledger(cluster);
    cluster.runTo(2_000);
    expect(cluster.notesOf('block-damaged')).toHaveLength(5);
    expect(cluster.notesOf('block-bad').length).toBeGreaterThan(0);
    expect(cluster.notesOf('page-refused').some(({ reason }) => reason === 'corrupt')).toBe(true);
    for (const { page: image } of ledger.pageResponses)
      expect(image).toEqual(ledger.pageAt(image.no, image.lsn));
    expect(ledger.replies[0]?.result).toMatchObject({ rows: ledger.rowsAt(9_999) });
    const repaired = cluster.notesOf('block-repaired');
    expect(repaired.length).toBe(cluster.notesOf('block-bad').length);
    for (const { segment, lsn } of repaired) {
      const { versions, originals } = cluster.segment(segment).pages[page - 16]!;
      const index = versions.findIndex((version) => version.lsn === lsn);
      expect(versions[index]).toEqual(ledger.pageAt(page, lsn));
      expect(originals[index]).toBe(versions[index]);
    }
  });

  it('is found by scrubbing even if it is never read', () => {
    const cluster = new TestCluster(idleConfig({ replicas: 0, scrubEveryUs: 500_000 }), [
      actAt(10, { op: 'corrupt', target: '2/d', page: 35 }),
    ]).runTo(2_000);
    expect(cluster.notesOf('block-bad')).toMatchObject([
      { segment: '2/d', page: 35, found: 'scrub' },
    ]);
    expect(cluster.notesOf('block-repaired')).toMatchObject([{ segment: '2/d', page: 35 }]);
    expect(cluster.notesOf('scrubbed').at(-1)?.bad).toBe(0);
  });

  it('stays corrupted while all peers are down, and is repaired once they are restored', () => {
    const others = ['A', 'B', 'C'].flatMap((zone) => [1, 2, 3, 4].map((n) => `${zone}${n}`));
    const hosts = others.filter((host) => host !== 'A1');
    const cluster = new TestCluster(idleConfig({ replicas: 0, scrubEveryUs: 100_000 }), [
      ...hosts.map((target) => actAt(5, { op: 'crash', target } as const)),
      actAt(10, { op: 'corrupt', target: '0/a', page: 4 }),
      ...hosts.map((target) => actAt(1_000, { op: 'restore', target } as const)),
    ]).runTo(900);
    expect(cluster.segment('0/a').host).toBe('A1');
    expect(cluster.notesOf('block-bad')).toHaveLength(1);
    expect(cluster.notesOf('block-repaired')).toEqual([]);
    cluster.runTo(1_500);
    expect(cluster.notesOf('block-repaired')).toMatchObject([{ segment: '0/a', page: 4 }]);
  });
});

describe('background work', () => {
  const busy = {
    groups: 1,
    pagesPerGroup: 31,
    hostsPerZone: 2,
    replicas: 0,
    connections: 16,
    backupEveryUs: 50_000,
    workload: { perSecond: 2_500, skewPermille: 500 },
  } as const;

  it('is deferred while the disk is busy, and throttles reads and writes once it is overdue', () => {
    const slow = (ms: number, on: boolean) => actAt(ms, { op: 'slow', target: 'B1', on });
    const cluster = new TestCluster(testConfig(busy), [slow(50, true), slow(1_500, false)]);
    cluster.runTo(1_500);
    expect(cluster.notesOf('background-deferred').some(({ host }) => host === 'B1')).toBe(true);
    const [first] = cluster.notesOf('throttled');
    expect(first).toMatchObject({ host: 'B1', on: true });
    cluster.runTo(3_000);
    const throttled = cluster.notesOf('throttled').filter(({ host }) => host === 'B1');
    expect(throttled.at(-1)?.on).toBe(false);
  });

  it('runs without throttling on nodes that keep up, and counts each step', () => {
    const cluster = new TestCluster(testConfig({ ...busy, scrubEveryUs: 200_000 })).runTo(2_500);
    expect(cluster.notesOf('throttled')).toEqual([]);
    for (const slot of ['a', 'b', 'c', 'd', 'e', 'f'] as const)
      for (const step of [0, 1, 2, 4, 5, 6, 7])
        expect(cluster.segment(`0/${slot}`).stepCounts[step]).toBeGreaterThan(0);
  });

  it('barely affects commit latency when it throttles one node', () => {
    const medianCommitLatency = (cluster: TestCluster): number => {
      const waits = cluster.notesOf('commit-returned').map(({ waitedUs }) => waitedUs);
      return waits.toSorted((a, b) => a - b)[Math.floor(waits.length / 2)] ?? 0;
    };
    const healthy = medianCommitLatency(new TestCluster(testConfig(busy)).runTo(1_500));
    const slow = actAt(100, { op: 'slow', target: 'B1', on: true });
    const throttled = medianCommitLatency(new TestCluster(testConfig(busy), [slow]).runTo(1_500));
    expect(throttled).toBeLessThan(healthy * 1.3);
  });
});
