/** Simulates the reader's UPDATE on both systems, and lists what their disks receive (SIGMOD'17 §3). */
import {
  type DiskWrite,
  formatTraffic,
  type Traffic,
  type TrafficData,
  totalBytes,
} from '../../../graphics/scene/lesson-diagrams/write-traffic.ts';
import { createMysqlTimeline } from '../../../scenario/comparison/mirrored.ts';
import { createTimeline } from '../../../scenario/open.ts';
import { recordBytes } from '../../../sim/aurora/volume/record-bytes.ts';
import { PAGE_BYTES, type Page } from '../../../sim/database/pages/page.ts';
import type { SystemTypes } from '../../../sim/engine/model.ts';
import type { SimEvent } from '../../../sim/engine/sim-event.ts';
import type { Timeline } from '../../../sim/engine/timeline.ts';
import { blockBytes, type VolumeBlock } from '../../../sim/mysql/blocks.ts';
import { BASELINE_DEFAULTS } from '../../../sim/mysql/config.ts';
import { writeWordAct } from '../../stepping/word-acts.ts';
import { actAt, createWordRun, isWordRun, ORDER_ID, wordAt } from '../main-path/word-run.ts';
import type { CaptionText, QuestionMoment } from '../question.ts';

/** MySQL writes the changed pages at its first flush after the commit. */
const RUN_US = 2 * BASELINE_DEFAULTS.flushEveryUs;

function trafficOf<S extends SystemTypes>(
  timeline: Timeline<S>,
  writesIn: (event: SimEvent<S>) => readonly DiskWrite[],
): Traffic {
  const disks = new Map<string, readonly DiskWrite[]>();
  for (const event of timeline.kernel.runUntil(RUN_US - 1)) {
    const [{ to }, writes] = [event.envelope, writesIn(event)];
    if (writes.length > 0) disks.set(to, [...(disks.get(to) ?? []), ...writes]);
  }
  return [...disks.values()];
}

const pageWrite = ({ body }: Page): DiskWrite => ({
  kind: body.kind === 'leaf' ? 'row page' : 'undo page',
  bytes: PAGE_BYTES,
});

function blockWrites(block: VolumeBlock): readonly DiskWrite[] {
  if (block.kind === 'double-write') return block.pages.map(pageWrite);
  return [
    block.kind === 'page' ? pageWrite(block.page) : { kind: 'log', bytes: blockBytes(block) },
  ];
}

export function simulateTraffic(word: string): Omit<TrafficData, 'isRevealed'> {
  const run = createWordRun({ maxGroups: 1 }, [actAt(1, writeWordAct(ORDER_ID, word, 'W'))]);
  return {
    word,
    pageBytes: PAGE_BYTES,
    mysql: trafficOf(createMysqlTimeline(run), ({ envelope: { message } }) =>
      message.type === 'WRITE_BLOCK' || message.type === 'MIRROR_BLOCK'
        ? blockWrites(message.block)
        : [],
    ),
    aurora: trafficOf(createTimeline(run), ({ envelope: { message } }) =>
      message.type === 'WRITE'
        ? message.records.map((record) => ({ kind: 'log', bytes: recordBytes(record) }))
        : [],
    ),
  };
}

let latest: ReturnType<typeof simulateTraffic> | undefined;

export function trafficAt(moment: QuestionMoment): TrafficData {
  const word = wordAt(moment);
  if (latest?.word !== word) latest = simulateTraffic(word);
  return { ...latest, isRevealed: moment.writeStep?.request.stages.length === 2 };
}

/** True if the reader has done nothing but send the UPDATE. */
export const isUndisturbed = ({ run }: QuestionMoment): boolean =>
  isWordRun(run) && run.interventions.slice(1).every(({ act }, k) => k === 0 && act.op === 'sql');

/** The comparison is on screen from the prediction until the reader has seen its answer. */
export function showsTraffic(moment: QuestionMoment): boolean {
  const { isPredicting, leadInIndex, write, opened } = moment;
  if (opened || !isUndisturbed(moment)) return false;
  return Boolean(isPredicting) || (leadInIndex === 0 && (write?.stages.length ?? 0) <= 2);
}

export function trafficText(moment: QuestionMoment): CaptionText {
  const { aurora, mysql } = trafficAt(moment);
  const [small, large] = [formatTraffic(aurora), formatTraffic(mysql)];
  return {
    id: 'write.traffic',
    step: 'Send',
    claim: { bytesSent: totalBytes(aurora) / aurora.length, showsText: [small, large] },
    headline: `Aurora sends only redo records: ${small}, not ${large}.`,
    detail:
      'Each describes one change to one page. That makes six copies affordable, in three separate data centers called Availability Zones.',
    more: [
      'In the cloud, the network between a database and its storage is the bottleneck (SIGMOD 2017, section 1).',
      'Both figures come from simulating your UPDATE alone. They count what the disks receive, and the picture draws it to scale.',
      'MySQL commits after writing its redo log and its binlog. Later, it writes each changed page twice, to guard against a torn page.',
      'Under load, many changes share one page write, so the gap is smaller. AWS measured 7.7 times fewer I/Os per transaction at the writer (SIGMOD 2017, Table 1).',
    ],
  };
}
