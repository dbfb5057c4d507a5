/** Builds the cluster picture of a log that is to be read or edited. It has the storage nodes and nothing else. */
import { range } from 'd3-array';
import type {
  ClusterModel,
  LogMarker,
  LogSpan,
  NodeModel,
  RecordMark,
  SegmentLane,
} from '../../analysis/cluster/model.ts';
import {
  type EditedLog,
  type EditedRecord,
  type LogAnswers,
  NODES,
  type NodeName,
  type Segment,
} from '../../analysis/edited-log/edited-log.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { groupName, reaches } from './log-facts.ts';

/** A log, and as much of its solution as the picture may show. */
export interface LogFigure {
  readonly log: EditedLog;
  readonly spans: readonly LogSpan[] | null;
  /** True for a record that is still in transit, so that no segment is marked as missing it. */
  isInTransit?(lsn: Lsn): boolean;
  /** True for a segment that did not reply to a recovery. */
  isSilent?(segment: Segment): boolean;
  /** True if a silent segment's log is known, and so is drawn. */
  readonly showsSilentLogs?: boolean;
  /** True for a record that recovery sends to a segment that lacks it. */
  isCopied?(segment: Segment, lsn: Lsn): boolean;
  /** Null hides the SCLs. */
  readonly scls: LogAnswers['scls'] | null;
  /** Says why a segment's SCL decides the solution. */
  rankOf(segment: Segment): readonly [long: string, short: string] | null;
  readonly markers: readonly LogMarker[];
  readonly durableLsn: Lsn | null;
  /** Recovery annuls the records above this LSN. */
  readonly keptLsn?: Lsn | null;
}

function markOf(figure: LogFigure, segment: Segment, record: EditedRecord): RecordMark {
  const { scls, durableLsn, keptLsn = null } = figure;
  const { lsn, group, holders } = record;
  if (group !== segment.group) return 'none';
  if (figure.isCopied?.(segment, lsn)) return 'copied';
  if (!holders.includes(segment.node)) return figure.isInTransit?.(lsn) ? 'none' : 'missing';
  if (keptLsn !== null && lsn > keptLsn) return 'annulled';
  if (scls && keptLsn === null && !reaches(scls[group]?.[segment.node], lsn)) return 'beyond gap';
  return reaches(durableLsn, lsn) ? 'durable' : 'pending';
}

function noteOf(figure: LogFigure, segment: Segment): SegmentLane['note'] {
  if (figure.isSilent?.(segment)) return { wordings: ['no reply'], tone: 'fail' };
  const rank = figure.rankOf(segment);
  const lsn = figure.scls?.[segment.group]?.[segment.node] ?? 'none';
  const scl = `SCL ${lsn}`;
  const ranked = rank ? [`${scl}, ${rank[0]}`, `${scl}, ${rank[1]}`, scl, ...rank] : [scl];
  // With several groups, the label also names the point that this SCL decides.
  const named =
    rank && figure.log.groupNumbers.length > 1 ? [`${scl} = PGCL`, `PGCL ${lsn}`] : ranked;
  return { wordings: figure.scls ? named : [], tone: rank ? 'ack' : 'plain' };
}

function laneOf(figure: LogFigure, segment: Segment): SegmentLane {
  const { log, scls } = figure;
  const note = noteOf(figure, segment);
  const name = groupName(log, segment.group);
  const named = [...note.wordings.map((text) => `${name}: ${text}`), name];
  const isDim = figure.isSilent?.(segment) ?? false;
  return {
    note: log.groupNumbers.length > 1 ? { ...note, wordings: named } : note,
    marks: log.records.map((record) => markOf(figure, segment, record)),
    scl: isDim ? null : (scls?.[segment.group]?.[segment.node] ?? null),
    isDim,
  };
}

function nodeOf(figure: LogFigure, node: NodeName): NodeModel {
  const segments = range(figure.log.groupNumbers.length).map((group) => ({ group, node }));
  const isDown = segments.every((segment) => figure.isSilent?.(segment));
  const row = {
    ...({ id: node, status: 'healthy', health: 'up', note: null, isDim: false } as const),
    ...{
      action: null,
      marks: null,
      scl: null,
      wire: null,
      segments: [],
      copied: null,
      rebuild: null,
    },
    ...(isDown && ({ status: 'down', health: 'down' } as const)),
  };
  if (isDown && !figure.showsSilentLogs)
    return { ...row, note: { wordings: ['no reply'], tone: 'fail' } };
  const lanes = segments.map((segment) => laneOf(figure, segment));
  return lanes.length > 1 ? { ...row, lanes } : { ...row, ...lanes[0], isDim: false };
}

export const logModel = (figure: LogFigure): ClusterModel => ({
  zones: ['A', 'B', 'C'].map((az) => ({
    ...{ az, failure: null, action: null, instances: [], folded: null },
    nodes: NODES.filter((node) => node.startsWith(az)).map((node) => nodeOf(figure, node)),
  })),
  log: {
    columns: figure.log.records.map(({ lsn }) => ({
      lsn,
      issuedUs: null,
      isAnnulled: false,
      followsJump: false,
    })),
    ...{ lsnsPerColumn: 1, isWhole: true, hasAxis: true },
    spans: figure.spans,
    markers: figure.markers,
  },
  ...{ writerId: null, pinnedId: null, count: null, client: null, opened: null },
  ...{ services: [], flights: [], copies: [], disk: 'nothing' },
});
