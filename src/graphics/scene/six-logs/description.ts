import type { LogColumn, LogNode, SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import { formatList, plural } from '../../../text/format.ts';
import { CLIENT_LABELS, instanceTitle } from './instances.ts';

export function describeLogNode({ id, status, segment }: LogNode): string {
  const facts = [
    status,
    segment ? `SCL ${segment.scl}` : 'no segment',
    segment?.records.includes('beyond gap') && 'has records beyond a gap',
    segment?.hasReplied && 'replied',
  ];
  return `${id}: ${facts.filter(Boolean).join(', ')}.`;
}

const listColumns = (label: string, columns: readonly LogColumn[]): string =>
  columns.length > 0 ? `${label}: ${formatList(columns.map(({ lsn }) => String(lsn)))}.` : '';

/** Describes the picture for screen readers, with the result of recovery first. */
export function describeSixLogs({
  columns,
  zones,
  vdlBeforeCrash,
  recovery,
  client,
  focus,
}: SixLogs): string {
  const { replies, readQuorum, missingWriteQuorum, vdl } = recovery;
  return [
    'The logs of a protection group’s segments, on one LSN axis.',
    vdlBeforeCrash !== null && `VDL before the crash: ${vdlBeforeCrash}.`,
    vdl !== null && `Recomputed VDL: ${vdl}.`,
    `${replies} ${plural(replies, 'reply', 'replies')}; a read quorum needs ${readQuorum}.`,
    missingWriteQuorum && `Reopening the volume needs ${missingWriteQuorum} running nodes.`,
    listColumns(
      focus === 'commit record' ? 'Last commit record' : 'This write’s records',
      columns.filter(({ isInWrite }) => isInWrite),
    ),
    listColumns(
      'Annulled',
      columns.filter(({ isAnnulled }) => isAnnulled),
    ),
    client && `Client: ${CLIENT_LABELS[client]}.`,
    ...zones.flatMap(({ az, instances, nodes }) => [
      ...instances.map(
        (each) => `${instanceTitle(each)} in AZ ${az}: ${each.status ?? 'running'}.`,
      ),
      ...nodes.map(describeLogNode),
    ]),
  ]
    .filter(Boolean)
    .join(' ');
}
