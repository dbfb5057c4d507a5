/** Chooses what the picture of an edited log marks, and adds the writer with its count. */
import { least, range } from 'd3-array';
import type {
  ClusterModel,
  InstanceModel,
  LogMarker,
  LogSpan,
  QuorumCount,
} from '../../analysis/cluster/model.ts';
import {
  type EditedLog,
  NODES,
  type NodeName,
  type Point,
  type Segment,
} from '../../analysis/edited-log/edited-log.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import {
  completeNodes,
  fourthRank,
  markerLsn,
  recordAfter,
  WRITE_QUORUM,
} from '../practice/log-facts.ts';
import { type LogFigure, logModel } from '../practice/log-model.ts';
import { answerMarker } from '../practice/vdl-feedback.ts';
import type { LogContent } from './log-content.ts';
import { includesSegment } from './log-state.ts';
import { LESSON_STEPS } from './vdl-lesson.ts';

const READ_QUORUM = 3;

/** The lesson draws the mini-transactions only once it has explained them. */
export const showsEnds = ({ state }: LogContent): boolean =>
  (LESSON_STEPS[state.step - 1]?.point ?? 'VDL') === 'VDL';

function spansOf({ records }: EditedLog): readonly LogSpan[] {
  const spans: LogSpan[] = [];
  for (const { lsn, isEnd } of records) {
    const open = spans.at(-1)?.isClosed === false ? spans.pop() : undefined;
    spans.push({ first: open?.first ?? lsn, last: lsn, isClosed: isEnd });
  }
  return spans;
}

function verdictMarkers(content: LogContent): readonly LogMarker[] {
  const { verdict, recovery } = content;
  if (!verdict || verdict.kind === 'right') return [];
  const otherRule = recovery ? 'safe' : 'copies';
  return [answerMarker(content, verdict.answer, verdict.kind === 'sound' ? otherRule : null)];
}

function markersOf(content: LogContent): readonly LogMarker[] {
  const { log, answers, recovery, shows, verdict } = content;
  if (shows === null || shows === 'SCL' || recovery?.kind === 'undecided') return [];
  const line = (name: string, point: Point, rest: Partial<LogMarker> = {}): LogMarker => ({
    ...{ id: name, lsn: markerLsn(log, point), tone: 'plain', isDashed: true },
    wordings: point === null ? [name] : [`${name} ${point}`, name],
    ...rest,
  });
  const { vcl, vdl } = recovery ?? answers.byScls;
  if (shows === 'VCL') return [line('VCL', vcl)];
  const durable = line(recovery ? 'new VDL' : vcl === vdl ? 'VCL = VDL' : 'VDL', vdl, {
    tone: 'ack',
    isDashed: false,
  });
  const byCopies = answers.byCopies.vcl;
  return [
    durable,
    verdictMarkers(content),
    vcl === vdl ? [] : line('VCL', vcl),
    recovery || verdict || byCopies === vcl ? [] : line('by copies: VCL', byCopies),
  ].flat();
}

function figureOf(content: LogContent): LogFigure {
  const { log, answers, recovery, shows, state } = content;
  const decided = shows && recovery?.kind === 'decided' ? recovery : null;
  // The records that recovery keeps become durable only once a write quorum has replied.
  const { vdl } = decided?.shortGroups.length === 0 ? decided : answers.byScls;
  return {
    log,
    spans: showsEnds(content) ? spansOf(log) : null,
    isSilent: (segment) => includesSegment(state.silent ?? [], segment),
    showsSilentLogs: true,
    isCopied: (segment, lsn) =>
      includesSegment(decided?.copied.filter(({ lsns }) => lsns.includes(lsn)) ?? [], segment) &&
      !log.records.some((each) => each.lsn === lsn && each.holders.includes(segment.node)),
    scls: shows ? answers.scls : null,
    rankOf: (segment) =>
      shows && shows !== 'SCL' && !recovery ? fourthRank(answers, segment) : null,
    markers: markersOf(content),
    durableLsn: shows === 'VDL' ? markerLsn(log, vdl) : null,
    keptLsn: decided && markerLsn(log, decided.vdl),
  };
}

interface Tally {
  readonly group: GroupId;
  readonly counted: readonly NodeName[];
  readonly note: string;
}

/** A new writer counts the replies of the group that has the fewest. */
function countReplies({ groupNumbers }: EditedLog, silent: readonly Segment[]): Tally | undefined {
  const tallies = range(groupNumbers.length).map((group) => ({
    group,
    counted: NODES.filter((node) => !includesSegment(silent, { group, node })),
    note: 'recovering',
  }));
  return least(tallies, ({ counted }) => counted.length);
}

/**
 * A running writer counts the segments that are complete up to the VCL. Among several groups, it counts
 * those of the group that holds the VCL back, because any other count would suggest that all is well.
 */
function countComplete({ log, answers, shows }: LogContent): Tally | undefined {
  const { vcl } = answers.byScls;
  const [last, next] = [log.records.find(({ lsn }) => lsn === vcl), recordAfter(log, vcl)];
  const record = log.groupNumbers.length > 1 ? (next ?? last) : (last ?? next);
  if (!record || shows === null || shows === 'SCL') return undefined;
  return {
    group: record.group,
    counted: completeNodes(answers, record),
    note: `counting up to ${record.lsn}`,
  };
}

function countOf({ log, recovery }: LogContent, { group, counted }: Tally): QuorumCount {
  const needed = recovery ? READ_QUORUM : WRITE_QUORUM;
  const sectors = NODES.map((host, k) => ({
    ...{ host, slot: 'abcdef'.charAt(k), isCounted: counted.includes(host) },
    isDown: recovery !== null && !counted.includes(host),
  }));
  return {
    ...{ unit: recovery ? 'replies' : 'complete', operator: 'and', result: null, reachedUs: null },
    sets: [{ name: '', value: counted.length, needed, isMet: counted.length >= needed, sectors }],
    group: log.groupNumbers.length > 1 ? (log.groupNumbers[group] ?? null) : null,
  };
}

const instance = (id: string, role: InstanceModel['role'], note?: string): InstanceModel => ({
  ...{ id, role, names: [role], isDim: false, action: null, pages: [], stream: null, reads: null },
  ...(role === 'Old writer'
    ? { status: 'down', health: 'down', note: { wordings: ['crashed'], tone: 'fail' } }
    : { status: 'healthy', health: 'up', note: note ? { wordings: [note], tone: 'plain' } : null }),
});

function withWriter(model: ClusterModel, content: LogContent): ClusterModel {
  const { log, state } = content;
  const tally = state.silent ? countReplies(log, state.silent) : countComplete(content);
  const writers = state.silent
    ? [instance('W', 'Old writer'), instance('R1', 'New writer', tally?.note)]
    : [instance('W', 'Writer', tally?.note)];
  return {
    ...model,
    writerId: writers.at(-1)?.id ?? null,
    count: tally ? countOf(content, tally) : null,
    zones: model.zones.map((zone, k) => ({
      ...zone,
      instances: writers.slice(k, k + 1),
      nodes: zone.nodes.map((node) => ({
        ...node,
        wire: node.health === 'up' ? 'idle' : 'broken',
      })),
    })),
  };
}

/** The writer is left out where the logs need its space. */
export function editedLogModel(content: LogContent, hasWriter: boolean): ClusterModel {
  const model = logModel(figureOf(content));
  return hasWriter ? withWriter(model, content) : model;
}
