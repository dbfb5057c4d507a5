/**
 * Shows why Aurora commits faster than mirrored MySQL (SIGMOD'17 §3.1 and §3.2). The same
 * update runs on both systems, first normally and then with one slow disk.
 *
 * `race.ts` simulates both commits ahead of playback and returns their timings as a `CommitRace`.
 * This file defines the run and the captions.
 */

import {
  createRaceRenderer,
  formatRaceTime,
} from '../../../graphics/scene/compare/race-renderer.ts';
import { PUBLISHED_IO_RESULTS } from '../../../scenario/comparison/compare.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { rendererFor } from '../diagram-renderer.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../question.ts';
import { sixCopiesRun } from '../six-copies-run.ts';
import { updateRowAction } from '../write-acts.ts';
import { prediction } from './prediction.ts';
import type { CommitRace } from './race.ts';
import { currentCommitRace, latestSqlIntervention, previewRace } from './race.ts';

const RATE_US = 2_000;
/**
 * The playback rate for the race with a slow disk. It is higher because MySQL's commit takes much
 * longer then.
 */
const SLOW_RATE_US = 8_000;
/** The storage node to slow down. Both systems have it: it is the first disk in the second AZ. */
const SLOW_NODE_ID = 'B1';

/** Opens a cluster with a read-only background workload, so the only writes are the user's. */
const opening = (): QuestionOpening => ({
  run: sixCopiesRun(
    { maxGroups: 1, workload: { perSecond: 1_000, readPermille: 1_000, skewPermille: 0 } },
    97,
  ),
  at: { timeUs: 5_000, n: 0 },
  rateUs: RATE_US,
});

/** Returns an action that updates a row on both systems, and plays until Aurora has committed. */
function raceWriteAction(
  { run }: QuestionMoment,
  label: string,
  ...setup: readonly Act[]
): QuestionAction {
  const { acts, until } = updateRowAction('W', run);
  return { label, acts: [...setup, ...acts], until };
}

const PUBLISHED_SPEEDUP = Math.round(
  PUBLISHED_IO_RESULTS.aurora.transactions / PUBLISHED_IO_RESULTS.mysql.transactions,
);

function resultCaption(
  { aurora, mysql }: CommitRace,
  moment: QuestionMoment,
  isSlow: boolean,
): QuestionCaption {
  if (isSlow) {
    const [auroraTime, mysqlTime] = [
      formatRaceTime(aurora.waitedUs),
      formatRaceTime(mysql.waitedUs),
    ];
    return {
      id: 'mysql.slow-result',
      step: 'One slow disk',
      headline: `With one slow disk, Aurora takes ${auroraTime} and MySQL ${mysqlTime}.`,
      detail:
        'Aurora waits only for the four fastest acks. MySQL waits for every disk in its chain.',
      claim: { hasSlowNode: true, showsText: [auroraTime, mysqlTime] },
      isAnswered: true,
    };
  }
  return {
    id: 'mysql.result',
    step: 'Healthy disks',
    headline: `One parallel round trip instead of ${mysql.hops} sequential hops.`,
    detail:
      'MySQL writes its redo log through a chain of mirrors, then does the same with its binlog, a second log for replication.',
    claim: { commits: { min: 1 }, showsHops: mysql.hops },
    more: [
      'The hops and the times come from this simulation. The chain follows Figure 2 of the SIGMOD 2017 paper.',
      `In a 30-minute write benchmark with no injected fault, AWS measured ${PUBLISHED_SPEEDUP} times as many transactions on Aurora (SIGMOD 2017, Table 1).`,
    ],
    action: raceWriteAction(moment, 'Slow down one disk', {
      op: 'slow',
      target: SLOW_NODE_ID,
      on: true,
    }),
  };
}

/** True if the other nodes' acks were too few for Aurora's write quorum. */
const hasWaitedFor = ({ aurora }: CommitRace, id: string, { group }: QuestionMoment): boolean =>
  aurora.steps.filter(({ name }) => name && name !== id).length < minQuorumSize(group.write);

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { run, view } = moment;
  const started = currentCommitRace(moment);
  if (!started) {
    if (latestSqlIntervention(moment)) return null;
    return {
      id: 'mysql.intro',
      step: 'Healthy disks',
      headline: 'Two databases commit the same update.',
      detail:
        'Aurora keeps six copies. Mirrored MySQL keeps four, on a primary and a standby. Which commits first?',
      claim: { copies: 6, commits: 0 },
      action: raceWriteAction(moment, 'Update a row'),
    };
  }
  const { race } = started;
  const elapsedUs = view.timeUs - started.startUs;
  const priorActs = run.interventions.slice(0, run.interventions.indexOf(started.write));
  const isSlow = priorActs.some(({ act }) => act.op === 'slow' && act.on);
  const step = isSlow ? 'One slow disk' : 'Healthy disks';
  const playTo = (waitedUs: Micros): QuestionAction => ({
    label: 'Next step',
    until: {
      matches: ({ timeUs }) => timeUs >= started.startUs + waitedUs,
      timeoutUs: waitedUs + millis(100),
      rateUs: isSlow ? SLOW_RATE_US : RATE_US,
    },
  });
  if (elapsedUs < race.aurora.waitedUs) {
    return {
      id: 'mysql.writing',
      step,
      headline: 'Both are writing the update.',
      detail: 'Neither commits until the write is durable.',
      claim: { isClientWaiting: true },
      action: playTo(race.aurora.waitedUs),
    };
  }
  if (elapsedUs < race.mysql.waitedUs) {
    const isSpared = isSlow && !hasWaitedFor(race, SLOW_NODE_ID, moment);
    return {
      id: 'mysql.aurora-first',
      step,
      headline: `Aurora has committed${isSpared ? ' despite the slow disk' : ''}. MySQL is still waiting.`,
      detail: isSpared
        ? 'Aurora can reach its write quorum without that disk. MySQL’s chain passes through every disk, including the slow one.'
        : 'Neither commits until the write is durable, and each of MySQL’s hops starts only when the previous one ends.',
      claim: { commits: { min: 1 }, ...(isSpared && { hasSlowNode: true }) },
      action: playTo(race.mysql.waitedUs),
    };
  }
  return resultCaption(race, moment, isSlow);
}

const describeRace = (race: CommitRace | undefined): string =>
  race
    ? `The same write on one timeline. Aurora makes six parallel round trips and gets its fourth ack after ${formatRaceTime(race.aurora.waitedUs)}. MySQL makes ${race.mysql.hops} sequential hops, which take ${formatRaceTime(race.mysql.waitedUs)}.`
    : 'One timeline for both. Aurora writes to six storage nodes in parallel. Mirrored MySQL writes to one disk after another.';

export const question: Question = {
  steps: ['Predict', 'Healthy disks', 'One slow disk'],
  prediction,
  opening,
  caption,
  createRenderer: (measure) =>
    rendererFor(createRaceRenderer(measure), (moment) => {
      const { race, startUs = null } = currentCommitRace(moment) ?? {};
      return { race: race ?? previewRace(), startUs, description: describeRace(race) };
    }),
};
