import { withActs } from '../../../scenario/acts/lesson-action.ts';
import { PUBLISHED_IO_RESULTS } from '../../../scenario/comparison/compare.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { type Micros, millis, START_POSITION } from '../../../sim/engine/time.ts';
import type { Moment, Opening, Question, QuestionAction, QuestionCaption } from '../question.ts';
import { writeAt } from '../write-at.ts';
import { mysqlPicture } from './picture.ts';
import { newestWrite, type Race, raceAt, raceOf } from './race.ts';

const RATE_US = 2_000;
/** With a slow disk it takes MySQL so much longer. */
const SLOW_RATE_US = 8_000;
/** One that both systems have: the first disk of the second zone. */
const SLOWED = 'B1';

/** Nobody writes but the reader; others read meanwhile. */
const opening = (): Opening => ({
  run: {
    scenario: {
      ...SIX_COPIES_PRESET,
      config: {
        ...SIX_COPIES_PRESET.config,
        maxGroups: 1,
        workload: {
          ...SIX_COPIES_PRESET.config.workload,
          perSecond: 1_000,
          readPermille: 1_000,
          skewPermille: 0,
        },
      },
    },
    seed: 97,
    interventions: [],
  },
  at: { timeUs: 5_000, n: 0 },
  rateUs: RATE_US,
});

/** Writes a row on both, and waits for the slower one. */
function write(moment: Moment, label: string, rateUs: number, first?: Act): QuestionAction {
  const [act] = writeAt('W', moment.run).acts;
  const [{ timeUs, n } = START_POSITION] = moment.back();
  const at = { timeUs, n };
  const acts = first ? [first, act] : [act];
  const next = withActs(moment.run, at, acts);
  let doneUs: Micros | null = null;
  return {
    label,
    acts,
    until: {
      comes: ({ timeUs: nowUs }) => {
        // The first that is heard of is the act itself.
        doneUs ??= nowUs;
        const race = raceOf(next, { at, act });
        return race !== null && nowUs > doneUs + race.startsUs + race.mysql.waitedUs;
      },
      withinUs: millis(100),
      rateUs,
    },
  };
}

const msText = (us: number): string => (us / 1_000).toFixed(1);
const times = Math.round(
  PUBLISHED_IO_RESULTS.aurora.transactions / PUBLISHED_IO_RESULTS.mysql.transactions,
);

function decided({ aurora, mysql }: Race, moment: Moment, isSlow: boolean): QuestionCaption {
  if (isSlow) {
    return {
      headline: `With one slow disk, Aurora takes ${msText(aurora.waitedUs)} ms and MySQL ${msText(mysql.waitedUs)} ms.`,
      why: `Aurora waits only for the four fastest acks. AWS measured ${times} times as many transactions (SIGMOD 2017, Table 1).`,
      isAnswered: true,
    };
  }
  return {
    headline: `One parallel round trip instead of ${mysql.steps.length} sequential hops.`,
    why: 'MySQL writes its redo log through a chain of mirrors, then its binlog through the same chain.',
    action: write(moment, 'Slow down one disk', SLOW_RATE_US, {
      op: 'slow',
      target: SLOWED,
      on: true,
    }),
    isAnswered: true,
  };
}

function caption(moment: Moment): QuestionCaption | null {
  const { run, view } = moment;
  const begun = raceAt(moment);
  if (!begun) {
    if (newestWrite(moment)) return null;
    return {
      headline: 'Two databases commit the same update.',
      why: 'Aurora keeps six copies. Mirrored MySQL keeps four, on a primary and a standby. Which commits first?',
      action: write(moment, 'Update a row', RATE_US),
    };
  }
  const { race } = begun;
  const sinceUs = view.timeUs - begun.beganUs;
  if (sinceUs < race.aurora.waitedUs) {
    return {
      headline: 'Both are writing the update.',
      why: 'Neither commits until the write is durable.',
    };
  }
  if (sinceUs < race.mysql.waitedUs) {
    return {
      headline: 'Aurora has committed. MySQL is still waiting.',
      why: 'Each hop starts only when the previous one ends.',
    };
  }
  const before = run.interventions.slice(0, run.interventions.indexOf(begun.write));
  const isSlow = before.some(({ act }) => act.op === 'slow' && act.on);
  return decided(race, moment, isSlow);
}

/** Why is Aurora faster than mirrored MySQL? */
export const mysql: Question = { opening, caption, picture: mysqlPicture };
