/** Reads the log that MySQL must replay before it opens. */
import { LOG_SIZES_MB } from '../../../scenario/compare/burst.ts';
import { redoBytesOf, redoLogCapacityFor } from '../../../sim/mysql/config.ts';
import { buildRecoveryView } from '../../../sim/mysql/recovery-view.ts';
import type { BaselineKernel } from '../../../sim/mysql/view.ts';
import { formatCount } from '../../../text/format.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { mysqlPile } from '../../failover/pile.ts';
import type { MysqlBacklog, MysqlModel } from './model.ts';

/** A burst fills at most about this share of the largest log. */
const MAX_FILL = 0.7;

/** Returns null on an older engine, whose records take no time to replay, and stand for no size. */
export function recordBytesOf({ network }: BaselineKernel): number | null {
  const { config } = network.setup;
  return config.replayRecordUs === null ? null : redoBytesOf(1, config);
}

export function formatLog(
  records: number,
  { recordBytes }: Pick<MysqlModel, 'recordBytes'>,
): string {
  if (records === 0) return 'nothing';
  return recordBytes === null
    ? formatCount(records, 'redo record')
    : `${formatRedo(records * recordBytes)} of log`;
}

export function deriveBacklog(world: BaselineKernel): MysqlBacklog | null {
  const recordBytes = recordBytesOf(world);
  if (recordBytes === null) return null;
  const view = buildRecoveryView(world);
  const pile = mysqlPile(view);
  const size = formatRedo(pile.records * recordBytes);
  const left = view.phase === 'replaying' && view.pile.length > 0 ? ' left' : '';
  return {
    disk: view.disk,
    pile,
    maxRecords:
      MAX_FILL * redoLogCapacityFor(world.network.setup.config, Math.max(...LOG_SIZES_MB)),
    wordings:
      pile.records === 0
        ? [`nothing${left} to replay`, 'no backlog']
        : [`${size} of log${left} to replay`, `${size}${left} to replay`, size],
  };
}
