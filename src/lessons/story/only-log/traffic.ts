/** Simulates the reader's UPDATE on both systems, and lists what they send to storage (SIGMOD'17 §3). */

import { createMemo } from '../../../base/memoize.ts';
import type {
  StorageWrite,
  Traffic,
  TrafficData,
} from '../../../graphics/scene/lesson-diagrams/write-traffic.ts';
import { createMysqlTimeline } from '../../../scenario/compare/mirrored.ts';
import { createTimeline } from '../../../scenario/open.ts';
import { recordBytes } from '../../../sim/aurora/volume/record-bytes.ts';
import { PAGE_BYTES, type Page } from '../../../sim/database/pages/page.ts';
import type { SystemTypes } from '../../../sim/engine/model.ts';
import type { SimEvent } from '../../../sim/engine/sim-event.ts';
import type { Timeline } from '../../../sim/engine/timeline.ts';
import { blockBytes, type VolumeBlock } from '../../../sim/mysql/blocks.ts';
import { BASELINE_DEFAULTS } from '../../../sim/mysql/config.ts';
import { blockSentToDisk } from '../../../sim/mysql/disk-traffic.ts';
import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { actAt, createWordRun, ORDER_ID, wordAt } from '../word-run.ts';

/** MySQL writes the changed pages at its first flush after the commit. */
const RUN_US = 2 * BASELINE_DEFAULTS.flushEveryUs;

type Payload = Omit<StorageWrite, 'isAfterCommit'>;

function trafficOf<S extends SystemTypes>(
  timeline: Timeline<S>,
  payloadsIn: (event: SimEvent<S>) => readonly Payload[],
): Traffic {
  const copies = new Map<string, readonly StorageWrite[]>();
  let commitUs = Infinity;
  for (const event of timeline.kernel.runUntil(RUN_US - 1)) {
    const { to, sentUs } = event.envelope;
    if (event.notes.some(({ type }) => type === 'commit-returned')) commitUs = event.timeUs;
    const writes = payloadsIn(event).map((each) => ({
      ...each,
      isAfterCommit: sentUs >= commitUs,
    }));
    if (writes.length > 0) copies.set(to, [...(copies.get(to) ?? []), ...writes]);
  }
  return [...copies.values()];
}

const pageWrite = ({ body }: Page): Payload => ({
  kind: body.kind === 'leaf' ? 'row page' : 'undo page',
  bytes: PAGE_BYTES,
});

function blockWrites(block: VolumeBlock | null): readonly Payload[] {
  if (!block) return [];
  if (block.kind === 'double-write') return block.pages.map(pageWrite);
  return [
    block.kind === 'page' ? pageWrite(block.page) : { kind: 'log', bytes: blockBytes(block) },
  ];
}

export function simulateTraffic(word: string): Omit<TrafficData, 'hidden' | 'focus'> {
  const run = createWordRun({ maxGroups: 1 }, [actAt(1, writeWordAct(ORDER_ID, word, 'W'))]);
  return {
    word,
    pageBytes: PAGE_BYTES,
    mysql: trafficOf(createMysqlTimeline(run), ({ envelope: { message } }) =>
      blockWrites(blockSentToDisk(message)),
    ),
    aurora: trafficOf(createTimeline(run), ({ envelope: { message } }) =>
      message.type === 'WRITE'
        ? message.records.map((record) => ({ kind: 'log', bytes: recordBytes(record) }))
        : [],
    ),
  };
}

const latestTraffic = createMemo<ReturnType<typeof simulateTraffic>>();

export const trafficAt = (moment: QuestionMoment) =>
  latestTraffic([wordAt(moment)], () => simulateTraffic(wordAt(moment)));

export const TRAFFIC_DETAILS = [
  'In the cloud, the network between a database and its storage is the bottleneck (SIGMOD 2017, section 1).',
  'Amazon Elastic Block Store (EBS) only stores the blocks that MySQL sends it. Aurora has its own storage nodes, which keep the data on local SSDs and apply redo (SIGMOD 2017, sections 3.1 and 5).',
  'Both figures come from simulating your UPDATE alone. They count the bytes that cross the network to storage, and not disk writes: Aurora’s storage nodes also write pages later, to their own disks.',
  'MySQL commits after writing its redo log and its binlog. Later, it sends the row’s page and an undo page to all four disks, twice, to guard against a torn page.',
  'This Aurora writes no binlog. That is half of MySQL’s bytes before the commit, but under 1% of its total.',
  'Under load, many changes share one page write, so the ratio is much smaller.',
  'AWS measured 7.7 times fewer I/Os per transaction at the writer (SIGMOD 2017, Table 1). That is a ratio of I/O operations under load, and not of bytes.',
];
