/** The captions of a race. */

import { PUBLISHED_IO_RESULTS } from '../../../scenario/compare/compare.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { capitalize, spellCount, spellNumber } from '../../../text/format.ts';
import { formatMillis } from '../../../text/time.ts';
import type { CaptionText } from '../../kit/question.ts';
import { isMysqlDisk, type StartedCommitRace } from './race.ts';

const PUBLISHED_SPEEDUP = Math.round(
  PUBLISHED_IO_RESULTS.aurora.transactions / PUBLISHED_IO_RESULTS.mysql.transactions,
);

/** True if Aurora's write quorum needed the ack of a slow node. */
const hasAuroraWaited = ({ race, slowDisks }: StartedCommitRace): boolean =>
  race.aurora.steps.some(({ kind, name }) => kind !== 'late' && slowDisks.includes(name));

export const raceLine = (slowDisks: readonly string[]): ActionLine => ({
  id: 'mysql.racing',
  headline:
    slowDisks.length > 0
      ? `${capitalize(spellCount(slowDisks.length, 'slow disk'))}. Which database must wait?`
      : 'Same write on both. Which commits first?',
  claim: { slowedNodes: slowDisks, canWrite: true },
  subject: { parts: ['figure:trips', 'figure:hops'] },
});

export function healthyRaceText({ race: { mysql } }: StartedCommitRace): CaptionText {
  const { 'redo log': redo, binlog } = mysql.logs;
  return {
    id: 'mysql.result',
    headline: `Aurora’s redo takes one round trip. MySQL’s takes ${spellNumber(redo.hops)} hops.`,
    detail: `${capitalize(spellNumber(binlog.hops))} more are MySQL’s binlog, a replication log that this Aurora does not write.`,
    claim: { commits: { min: 1 }, showsHops: redo.hops + binlog.hops },
    subject: {
      parts: ['figure:trips'],
      label: 'one trip to all nodes at once',
      phrase: 'one round trip',
    },
    more: [
      'The times cover only the commit’s wait for storage, without the client’s trip to the database.',
      'Aurora MySQL can write a binlog too, but this simulation has none.',
      'The hops and the times come from this simulation. The chain follows Figure 2 of the SIGMOD 2017 paper.',
      `In a 30-minute write benchmark with no injected fault, AWS measured ${PUBLISHED_SPEEDUP} times as many transactions on Aurora (SIGMOD 2017, Table 1).`,
    ],
  };
}

export function slowRaceText(started: StartedCommitRace): CaptionText {
  const { race, slowDisks } = started;
  const times = [race.aurora, race.mysql].map(({ waitedUs }) => formatMillis(waitedUs, 1));
  const [auroraWaits, mysqlWaits] = [hasAuroraWaited(started), slowDisks.some(isMysqlDisk)];
  const redoTime = formatMillis(race.mysql.waitedUs - race.mysql.logs.binlog.tookUs, 1);
  const disks = spellCount(slowDisks.length, 'slow disk');
  return {
    id: 'mysql.slow-result',
    headline: `${capitalize(disks)}: Aurora takes ${times[0]}, MySQL ${times[1]}.`,
    detail: [
      auroraWaits
        ? 'Aurora’s four fastest acks now include a slow one.'
        : 'Aurora needs only the four fastest acks.',
      mysqlWaits
        ? `MySQL waits for every disk: ${redoTime} even without its binlog.`
        : 'MySQL’s commit skips zone C.',
    ].join(' '),
    claim: { slowedNodes: slowDisks, showsText: times },
    subject: {
      parts: [mysqlWaits ? 'figure:hops' : 'figure:trips'],
      label: mysqlWaits ? 'MySQL’s chain of disks' : 'Aurora’s four fastest acks',
      phrase: mysqlWaits ? 'MySQL waits' : 'four fastest acks',
    },
    more: ['In this simulation, a slow disk and its network link take ten times as long.'],
  };
}
