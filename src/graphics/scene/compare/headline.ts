import type { ComparisonMoment } from '../../../analysis/compare/comparison-moment.ts';

export function comparisonHeadline({
  stopped,
  unevenOutage,
  transaction,
  emptyText,
}: ComparisonMoment): string {
  if (stopped.aurora && stopped.mysql) return 'Writes have stopped on both systems.';
  if (unevenOutage) return unevenOutage;
  if (stopped.mysql) return 'Writes have stopped on MySQL, but continue on Aurora.';
  if (stopped.aurora)
    return stopped.mysql === null
      ? 'Writes have stopped on Aurora. MySQL is still being simulated.'
      : 'Writes have stopped on Aurora, but continue on MySQL.';
  if (!transaction) return emptyText;
  if (!transaction.mysql) return 'Aurora has committed. MySQL is still waiting.';
  const { hops, logs } = transaction.mysql;
  const binlog = logs.binlog.hops;
  return `One round trip versus ${hops - binlog} sequential hops${binlog > 0 ? `, plus ${binlog} for MySQL’s binlog` : ''}.`;
}
