/** Describes the picture for screen readers. */
import { extent } from 'd3-array';
import type {
  AuroraRecording,
  FailoverModel,
  MysqlRecording,
  ServedPage,
  Side,
} from '../../../analysis/failover/model.ts';
import { formatCount } from '../../../text/format.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { formatOutage } from './chart-frame.ts';
import { PUBLISHED_FAILOVER_SECONDS } from './published.ts';
import {
  auroraText,
  describeServedPage,
  mysqlText,
  resultSoFar,
  type SideText,
} from './side-text.ts';
import { describeSizeRow } from './size-chart.ts';
import { sizeRows } from './size-rows.ts';

function describeInstances(
  side: Side<AuroraRecording> | Side<MysqlRecording>,
  text: SideText,
): string {
  const [{ writer, commits }, result] = [side.state, resultSoFar(side)];
  const { names, notes, cache } = text.target;
  const status = writer.status === 'down' ? 'is down after' : 'has made';
  const facts = [...notes, ...(cache.tone === 'page' ? [cache] : [])].map(
    ({ wordings }) => wordings[0],
  );
  return [
    `${text.title[0][0]} is ${text.verdict.wordings[0]}.`,
    result ? `Its recovery took ${formatOutage(result.openUs - result.restartedUs)}.` : [],
    `Its ${text.writer.names[0]?.toLowerCase()} ${status} ${formatCount(commits, 'commit')}.`,
    `${names[0]}: ${facts.join(', ')}.`,
  ]
    .flat()
    .join(' ');
}

function describeAurora(side: Side<AuroraRecording>, served: ServedPage | null): string {
  const [min = 0, max = 0] = extent(side.state.nodes, ({ pile }) => pile.records);
  const piles = `${min === max ? '' : `${min} to `}${formatCount(max, 'redo record')}`;
  const page = served ? ` ${describeServedPage(served)[0]}.` : '';
  return `${describeInstances(side, auroraText(side, served))} Its storage nodes build pages themselves, and each has ${piles} that no page has yet. They need no replay, because a node applies them when their page is read.${page}`;
}

function describeMysql(side: Side<MysqlRecording>): string {
  const { pile, keepsFilling } = side.state;
  const { logBytes, recordBytes } = side.recording;
  const backlog = `${formatCount(pile.records, 'redo record')} (${formatRedo(pile.records * recordBytes)})`;
  const stall = keepsFilling ? ' The log keeps filling up, so writes wait.' : '';
  return `${describeInstances(side, mysqlText(side))} Its RDS Multi-AZ disks cannot build pages, and its ${formatRedo(logBytes)} log has ${backlog} to replay.${stall}`;
}

export function describeFailover(model: FailoverModel, served: ServedPage | null): string {
  const { aurora, mysql, trials } = model;
  if (!aurora || !mysql) return 'Aurora and MySQL are being simulated.';
  const sides = [describeAurora(aurora, served), describeMysql(mysql)];
  if (!trials) return sides.join(' ');
  const { aurora: under, multiAz } = PUBLISHED_FAILOVER_SECONDS;
  const published = `AWS publishes under ${under.max} s for a failover of Aurora, and ${multiAz.min} to ${multiAz.max} s for RDS Multi-AZ.`;
  return [...sizeRows(model, trials).map(describeSizeRow), published, ...sides].join(' ');
}
