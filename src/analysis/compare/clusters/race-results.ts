/** What has become of the raced write on each side. Aurora's fate comes from the index of writes. */

import type { Micros } from '../../../sim/engine/time.ts';
import type { WriteLifecycle } from '../../requests/write/write-lifecycle.ts';
import { isKept, type WriteFate } from '../../writes/write-fate.ts';
import type { MysqlModel, Side } from './model.ts';
import type { WordRace } from './race.ts';

export interface RaceMoment extends WordRace {
  /** The steps of Aurora's write up to the playhead, which the picture draws. */
  readonly write: WriteLifecycle;
  /** That write's fate at the playhead. */
  readonly fate: WriteFate;
  /** When its client received the final reply. */
  readonly repliedUs: Micros | undefined;
  /** Names the row that was chosen for a word. Null for typed SQL, which names its own. */
  readonly chosenRow: string | null;
}

export interface RaceResult {
  readonly fate: WriteFate;
  /** How long the client waited, if the write has committed and is still there. */
  readonly waitedUs: Micros | undefined;
}

interface Moment {
  readonly nowUs: Micros;
  readonly mysql: MysqlModel;
  /** When MySQL's latest recovery ended, or -1. */
  readonly recoveredUs: Micros;
}

function clientFateOnMysql(
  { mysql: { reply, hops } }: WordRace,
  nowUs: Micros,
): WriteFate['client'] {
  if (!reply || reply.atUs > nowUs) return 'waiting';
  if (reply.isCommitted) return hops.length > 0 ? 'committed' : 'uncommitted';
  return reply.isCutOff ? 'unknown' : 'failed';
}

/** MySQL has no index, so this reads the primary's disk. It uses the same terms as Aurora's fate. */
function fateOnMysql({ nowUs, mysql, recoveredUs }: Moment, race: WordRace): WriteFate {
  const client = clientFateOnMysql(race, nowUs);
  const [first] = race.mysql.hops;
  if (!first || first.fromUs > nowUs) return { client, storage: 'unlogged' };
  if (recoveredUs < first.fromUs) {
    if (client === 'committed') return { client, storage: 'durable' };
    return { client, storage: mysql.isOpen ? 'pending' : 'undecided' };
  }
  // The disk can still have a change that undo is about to revert.
  const { verdict } = race.mysql;
  if (verdict) return { client, storage: verdict === 'kept' ? 'recovered' : 'discarded' };
  const disk = mysql.zones.find(({ az }) => az === mysql.primaryAz)?.disks[0];
  const isOnDisk = (disk?.record ?? disk?.page)?.value === race.word;
  return { client, storage: isOnDisk ? 'recovered' : 'discarded' };
}

export function raceResults(moment: Moment, race: RaceMoment): Record<Side, RaceResult> {
  const resultOf = (fate: WriteFate, repliedUs = race.fromUs): RaceResult => ({
    fate,
    waitedUs: fate.client === 'committed' && isKept(fate) ? repliedUs - race.fromUs : undefined,
  });
  return {
    aurora: resultOf(race.fate, race.repliedUs),
    mysql: resultOf(fateOnMysql(moment, race), race.mysql.reply?.atUs),
  };
}

export const isWaiting = ({ fate }: RaceResult): boolean => fate.client === 'waiting';

/** True if the client has its reply, and the write has not simply committed. */
export const hasGoneWrong = (result: RaceResult): boolean =>
  !isWaiting(result) && result.waitedUs === undefined;
