/** What the VDL and recovery problems share: the segments' logs, as a figure and as sentences. */
import type { LogBand, LogFigure, LogRow } from '../../graphics/scene/practice/log-figure.ts';
import type { ClusterView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { formatList } from '../../text/format.ts';

export const hasRecord = ({ scl, ahead }: SegmentView, lsn: Lsn): boolean =>
  lsn <= scl || ahead.some(({ first, last }) => lsn >= first && lsn <= last);

export const hasGap = ({ ahead }: SegmentView): boolean => ahead.length > 0;

export const segmentsOf = ({ groups }: ClusterView): readonly SegmentView[] =>
  groups.flatMap(({ segments }) => segments).toSorted((a, b) => (a.host < b.host ? -1 : 1));

/** Arranges the logs by Availability Zone or, if there are several protection groups, by group. */
export function logBands(
  view: ClusterView,
  records: readonly LogRecord[],
  annotate: (segment: SegmentView) => Partial<LogRow>,
): readonly LogBand[] {
  const band = (
    label: string,
    shortLabel: string,
    includes: (segment: SegmentView) => boolean,
  ): LogBand => ({
    label,
    shortLabel,
    rows: segmentsOf(view)
      .filter(includes)
      .map((segment) => ({
        name: segment.host,
        records: records
          .filter(({ group }) => group === segment.group)
          .map(({ lsn }) => ({ lsn, isStored: hasRecord(segment, lsn) })),
        ...annotate(segment),
      })),
  });
  return view.groups.length > 1
    ? view.groups.map(({ id }) =>
        band(`Protection group ${id}`, `Protection group ${id}`, ({ group }) => group === id),
      )
    : view.zones.map(({ az }) =>
        band(`Availability Zone ${az}`, `AZ ${az}`, (segment) => segment.az === az),
      );
}

function describeRow({ name, records }: LogRow): string {
  if (!records) return `${name} did not reply.`;
  const list = (stored: boolean): string =>
    formatList(records.filter(({ isStored }) => isStored === stored).map(({ lsn }) => `${lsn}`));
  return `${name} has ${list(true) || 'none'}. It lacks ${list(false) || 'none'}.`;
}

export const describeLogs = ({ spans, bands }: LogFigure): readonly string[] => [
  ...spans.map(
    ({ name, first, last }) => `${name ?? 'A mini-transaction'} spans LSN ${first} to ${last}.`,
  ),
  ...bands.flatMap(({ label, rows }) => rows.map((row) => `${label}: ${describeRow(row)}`)),
];

export const spanOf = (records: readonly LogRecord[]) => ({
  first: Math.min(...records.map(({ lsn }) => lsn)),
  last: Math.max(...records.map(({ lsn }) => lsn)),
});
