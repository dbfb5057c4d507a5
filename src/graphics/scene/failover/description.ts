/** Describes the picture for screen readers. */
import { max } from 'd3-array';
import type {
  AuroraRecording,
  FailoverModel,
  MysqlRecording,
  ServedPage,
  Side,
} from '../../../analysis/failover/model.ts';
import { formatCount } from '../../../text/format.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { PUBLISHED_TIMES } from './outage-chart.ts';
import { auroraText, mysqlText, type SideText } from './side-text.ts';

function describeInstances(
  { state }: Side<AuroraRecording> | Side<MysqlRecording>,
  { title, writer, target }: SideText,
): string {
  const status = state.writer.status === 'down' ? 'is down after' : 'has made';
  const facts = [target.figure ?? [], target.notes].flat().map(({ wordings }) => wordings[0]);
  return `${title[0]}’s ${writer.names.at(-1)?.toLowerCase()} ${status} ${formatCount(state.commits, 'commit')}. ${target.names[0]}: ${target.description ?? facts.join(', ')}.`;
}

export function describeFailover(
  { aurora, mysql }: FailoverModel,
  served: ServedPage | null,
): string {
  if (!aurora || !mysql) return 'Aurora and MySQL are being simulated.';
  const { logBytes, recordBytes } = mysql.recording;
  const format = (records = 0) => formatRedo(records * recordBytes);
  return [
    describeInstances(aurora, auroraText(aurora)),
    `Each storage node has up to ${format(max(aurora.state.nodes, ({ pile }) => pile.records))} of redo that no page has yet, and applies it when a page is read.`,
    served ? `${served.node} builds page ${served.page} on request.` : [],
    describeInstances(mysql, mysqlText(mysql)),
    `Its RDS Multi-AZ disks cannot build pages, and its ${formatRedo(logBytes)} log has a backlog of ${format(mysql.state.pile.records)}.`,
    mysql.state.writer.status === 'down' ? PUBLISHED_TIMES[0] : [],
  ]
    .flat()
    .join(' ');
}
