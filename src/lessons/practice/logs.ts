/** What the VDL and recovery problems share: the segments' logs, and their description. */
import { ascending } from 'd3-array';
import type { LogSpan } from '../../analysis/cluster/model.ts';
import {
  type EditedLog,
  type LogAnswers,
  NODES,
  type NodeName,
  type Segment,
} from '../../analysis/edited-log/edited-log.ts';
import { hasLiveRecord } from '../../sim/aurora/view/record-state.ts';
import type { ClusterView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { formatList } from '../../text/format.ts';
import type { LogFigure } from './log-model.ts';
import type { TimedNote } from './recording.ts';

export interface IssuedRecord extends LogRecord {
  readonly issuedUs: Micros;
}

export const recordsOf = (mtrs: readonly TimedNote<'mtr-closed'>[]): readonly IssuedRecord[] =>
  mtrs.flatMap(({ records, timeUs }) => records.map((each) => ({ ...each, issuedUs: timeUs })));

export const hasGap = ({ ahead }: SegmentView): boolean => ahead.length > 0;

export const segmentsOf = ({ groups }: ClusterView): readonly SegmentView[] =>
  groups.flatMap(({ segments }) => segments).toSorted((a, b) => ascending(a.host, b.host));

export const findSegment = (view: ClusterView, { group, node }: Segment): SegmentView | undefined =>
  view.groups[group]?.segments.find(({ host }) => host === node);

/** Returns the segments' logs in the form in which the reader can edit them. */
export const logOf = (view: ClusterView, records: readonly LogRecord[]): EditedLog => ({
  groupNumbers: view.groups.map(({ id }) => id),
  records: records.map(({ lsn, group, cpl }) => ({
    ...{ lsn, group, isEnd: cpl },
    holders: NODES.filter((node) => {
      const segment = findSegment(view, { group, node });
      return segment && hasLiveRecord(segment, lsn);
    }),
  })),
});

export const sclsOf = ({ groups }: ClusterView): LogAnswers['scls'] =>
  groups.map(
    ({ segments }) =>
      Object.fromEntries(segments.map(({ host, scl }) => [host, scl])) as Record<NodeName, Lsn>,
  );

/** While “Show me” plays, a record is not marked missing until it has had this long to arrive. */
const ARRIVAL_US = 3_000;

/** Returns the logs at one moment of a problem's run. */
export const figureAt = (
  view: ClusterView,
  records: readonly IssuedRecord[],
): Pick<LogFigure, 'log' | 'isInTransit'> => ({
  log: logOf(view, records),
  isInTransit: (lsn) =>
    records.some((each) => each.lsn === lsn && view.timeUs < each.issuedUs + ARRIVAL_US),
});

function describeLog(segment: SegmentView, records: readonly LogRecord[]): string {
  const own = records.filter(({ group }) => group === segment.group).map(({ lsn }) => lsn);
  const list = (isStored: boolean): string =>
    formatList(own.filter((lsn) => hasLiveRecord(segment, lsn) === isStored).map(String)) || 'none';
  return `has ${list(true)}. It lacks ${list(false)}.`;
}

/** Lists the logs by Availability Zone or, if there are several protection groups, by group. */
export function describeLogs(
  view: ClusterView,
  records: readonly LogRecord[],
  spans: readonly LogSpan[],
  isSilent: (segment: SegmentView) => boolean = () => false,
): readonly string[] {
  const placeOf = ({ group, az }: SegmentView): string =>
    view.groups.length > 1 ? `Protection group ${group}` : `Availability Zone ${az}`;
  return [
    ...spans.map(
      ({ name, first, last }) => `${name ?? 'A mini-transaction'} spans LSN ${first} to ${last}.`,
    ),
    ...segmentsOf(view)
      .toSorted((a, b) => a.group - b.group)
      .map((segment) => {
        const log = isSilent(segment) ? 'did not reply.' : describeLog(segment, records);
        return `${placeOf(segment)}: ${segment.host} ${log}`;
      }),
  ];
}

export const spanOf = (records: readonly LogRecord[]): LogSpan => ({
  isClosed: true,
  first: Math.min(...records.map(({ lsn }) => lsn)),
  last: Math.max(...records.map(({ lsn }) => lsn)),
});
