/** Builds the cluster picture of a problem about logs. It has the storage nodes and nothing else. */
import type {
  ClusterModel,
  LogMarker,
  LogSpan,
  NodeModel,
  RecordMark,
  SegmentLane,
} from '../../analysis/cluster-model/model.ts';
import type { ClusterView, HostView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { hasRecord, type IssuedRecord, segmentsOf } from './logs.ts';

/** The logs of a problem. Everything after `isSilent` belongs to its solution. */
export interface LogFigure {
  readonly records: readonly IssuedRecord[];
  readonly spans: readonly LogSpan[];
  /** True for a segment that did not reply, so that its log is unknown. */
  isSilent?(segment: SegmentView): boolean;
  readonly showsScls: boolean;
  /** Says why a segment's SCL decides the solution. */
  rankOf(segment: SegmentView): readonly [long: string, short: string] | null;
  readonly markers: readonly LogMarker[];
  readonly durableLsn: Lsn | null;
  readonly annulsRest?: boolean;
}

/** While “Show me” plays, a record is not marked missing until it has had this long to arrive. */
const ARRIVAL_US = 3_000;

function markOf(
  view: ClusterView,
  { showsScls, durableLsn, annulsRest }: LogFigure,
  segment: SegmentView,
  { lsn, group, issuedUs }: IssuedRecord,
): RecordMark {
  if (group !== segment.group) return 'none';
  if (!hasRecord(segment, lsn)) return view.timeUs < issuedUs + ARRIVAL_US ? 'none' : 'missing';
  if (annulsRest && durableLsn !== null && lsn > durableLsn) return 'annulled';
  if (showsScls && lsn > segment.scl) return 'beyond gap';
  return durableLsn !== null && lsn <= durableLsn ? 'durable' : 'pending';
}

function laneOf(view: ClusterView, figure: LogFigure, segment: SegmentView): SegmentLane {
  const { records, showsScls, rankOf } = figure;
  const rank = rankOf(segment);
  const scl = `SCL ${segment.scl}`;
  const ranked = rank ? [`${scl}, ${rank[0]}`, `${scl}, ${rank[1]}`, rank[0], rank[1]] : [scl];
  const texts = showsScls ? ranked : [];
  const name = `PG ${segment.group}`;
  const named = [...texts.map((text) => `${name}: ${text}`), rank?.[1] ?? name];
  return {
    note: { wordings: view.groups.length > 1 ? named : texts, tone: rank ? 'ack' : 'plain' },
    marks: records.map((record) => markOf(view, figure, segment, record)),
    scl: showsScls ? segment.scl : null,
  };
}

function nodeOf(view: ClusterView, figure: LogFigure, { id }: HostView): NodeModel {
  const segments = segmentsOf(view).filter(({ host }) => host === id);
  const row = {
    ...({ id, status: 'healthy', health: 'up', note: null, isDim: false, action: null } as const),
    ...{ marks: null, scl: null, wire: null, segments: [], copied: null, rebuild: null },
  };
  if (segments.some((segment) => figure.isSilent?.(segment)))
    return {
      ...row,
      status: 'down',
      health: 'down',
      note: { wordings: ['no reply'], tone: 'fail' },
    };
  const lanes = segments.map((segment) => laneOf(view, figure, segment));
  return lanes.length > 1 ? { ...row, lanes } : { ...row, ...lanes[0] };
}

export const logModel = (view: ClusterView, figure: LogFigure): ClusterModel => ({
  zones: view.zones.map(({ az }) => ({
    ...{ az, failure: null, action: null, instances: [], folded: null },
    nodes: view.hosts.filter((host) => host.az === az).map((host) => nodeOf(view, figure, host)),
  })),
  log: {
    columns: figure.records.map(({ lsn }) => ({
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
  ...{ services: [], flights: [], copies: [], databases: [], disk: 'nothing' },
});
