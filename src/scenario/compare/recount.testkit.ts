/**
 * Counts write I/Os and transactions from messages alone, to cross-check `compareWithMysql`, which
 * relies on notes.
 */

import type { Micros } from '../../sim/engine/time.ts';
import { VOLUME_IDS } from '../../sim/mysql/topology.ts';
import { formatTraceLine } from '../files/trace.ts';
import { createWorld } from '../open.ts';
import type { Run } from '../run.ts';
import { createMysqlTimeline } from './mirrored.ts';

interface IoCounts {
  readonly ios: number;
  readonly transactions: number;
}

/**
 * A volume counts one I/O per 256 KB (16 pages), rounded up. Only a double-write block can be that
 * large here.
 */
const PAGES_PER_IO = 16;

/**
 * Counts, from trace lines, the batches that arrive at segments and the replies that arrive at
 * clients.
 */
function recountAurora(run: Run, untilUs: Micros): IoCounts {
  const world = createWorld(run);
  const count = { ios: 0, transactions: 0 };
  for (let event = world.step(); event && event.timeUs <= untilUs; event = world.step()) {
    const { type } = JSON.parse(formatTraceLine(event)) as { readonly type: string };
    if (type === 'WRITE') count.ios++;
    if (type === 'REPLY') count.transactions++;
  }
  return count;
}

/**
 * Counts the blocks that arrive at the active instance's volume and the replies that arrive at
 * clients.
 */
function recountMysql(run: Run, untilUs: Micros): IoCounts {
  const { kernel } = createMysqlTimeline(run);
  const count = { ios: 0, transactions: 0 };
  for (let event = kernel.step(); event && event.timeUs <= untilUs; event = kernel.step()) {
    const { message, to } = event.envelope;
    if (message.type === 'REPLY') count.transactions++;
    if (message.type !== 'WRITE_BLOCK' || to !== VOLUME_IDS.A) continue;
    const { block } = message;
    count.ios += block.kind === 'double-write' ? Math.ceil(block.pages.length / PAGES_PER_IO) : 1;
  }
  return count;
}

/**
 * Counts I/Os and transactions on both systems. The run must consist of single-statement write
 * transactions, and be idle by `untilUs`.
 */
export const countIosFromMessages = (run: Run, untilUs: Micros) => ({
  aurora: recountAurora(run, untilUs),
  mysql: recountMysql(run, untilUs),
});
