import { type EngineVersion, engineHasRule } from '../../sim/aurora/settings/engine-version.ts';
import { OUR_FAILOVER_TIMES, OUR_WAITS } from '../../text/caveat-wordings.ts';
import { PUBLISHED_FAILOVER } from '../../text/failover-time.ts';
import { formatNumber } from '../../text/format.ts';
import { PUBLISHED_IO_RESULTS } from './compare.ts';

/** The main difference between the two systems, which holds at any load and data size. */
export const KEY_DIFFERENCE_TEXT =
  'A commit waits for one parallel round trip on Aurora, but for a chain of sequential hops on mirrored MySQL.';

/** Follows the name of mirrored MySQL, because today's RDS differs. */
export const MYSQL_DESIGN_LABEL = 'as in the 2017 paper';

const EQUAL_WAITS_TEXT = `Noticing and restarting take equally long on both sides: these ${OUR_WAITS}.`;
const UNEQUAL_TIMERS_TEXT = `MySQL has a longer timeout here: both ${OUR_FAILOVER_TIMES}.`;

/** From the RDS User Guide. */
const RDS_FAILOVER = '60–120\u00a0s';
const PUBLISHED_FAILOVERS = `AWS says ${PUBLISHED_FAILOVER.typical} for Aurora, and ${RDS_FAILOVER} for RDS MySQL.`;

/** Accompanies the failover times of runs whose engine predates the equal waits. */
export const UNEQUAL_TIMERS_CAVEAT = `${UNEQUAL_TIMERS_TEXT} ${PUBLISHED_FAILOVERS}`;

export const hasEqualWaits = (engine: EngineVersion): boolean =>
  engineHasRule(engine, 'MySQL waits as long as Aurora');

export const failoverTimesCaveat = (engine: EngineVersion): string =>
  hasEqualWaits(engine) ? `${EQUAL_WAITS_TEXT} ${PUBLISHED_FAILOVERS}` : UNEQUAL_TIMERS_CAVEAT;

const PUBLISHED_LINE = [
  PUBLISHED_FAILOVERS,
  `AWS: Aurora ${PUBLISHED_FAILOVER.typical}, MySQL ${RDS_FAILOVER}.`,
];

/** The same caveats as lines of a picture, each with a shorter wording. */
export const FAILOVER_LINES = {
  equal: [[EQUAL_WAITS_TEXT, `The equal ${OUR_WAITS}.`], PUBLISHED_LINE],
  unequal: [[UNEQUAL_TIMERS_TEXT, `Both ${OUR_FAILOVER_TIMES}.`], PUBLISHED_LINE],
  alone: [PUBLISHED_LINE],
} as const;

/** Accompanies figures that come from an unfair match of a storage node with a disk. */
export const unfairMatchRemark = (reason: string): string =>
  `A storage node’s fault was also applied to MySQL, but ${reason}.`;

const PUBLISHED_SECONDS = 30 * 60;
const SEGMENTS_PER_GROUP = 6;
const transactionsPerSecond = PUBLISHED_IO_RESULTS.aurora.transactions / PUBLISHED_SECONDS;
const batchesPerSecond = Math.round(
  (transactionsPerSecond * PUBLISHED_IO_RESULTS.aurora.iosPerTransaction) / SEGMENTS_PER_GROUP,
);

/**
 * Caveats to show wherever simulated I/Os per transaction appear next to the published figures.
 * `putIn` says what was calibrated, and `left` explains the remaining difference.
 */
export interface IoComparisonCaveats {
  readonly putIn: string;
  readonly left: string;
}

export const ioComparisonCaveats = (engine: EngineVersion): IoComparisonCaveats => ({
  putIn: engineHasRule(engine, 'groups share one batch sender')
    ? `Aurora’s I/Os per commit are calibrated, not predicted: at every load they follow from a limit of ${formatNumber(batchesPerSecond)} batches per second, taken from the paper.`
    : `This run uses engine version ${engine}, which does not limit Aurora’s batch rate and gives MySQL far too large a redo log.`,
  left: `The remaining difference comes from load and size. In the paper, ${formatNumber(transactionsPerSecond)} transactions per second filled Aurora’s batches, and with 100 GB of data MySQL’s commits rarely shared a page write.`,
});

/** Shown with commit counts, which are easily mistaken for benchmark results. */
export const OFFERED_LOAD_CAVEAT =
  'Commit counts are capped by the offered load: they do not measure capacity.';

/**
 * Returns caveats for the comparison figures that are not results of the simulation, because they
 * are inputs of the model or follow directly from its inputs. The keys are the figures' field
 * names.
 */
export const calibrationCaveats = (engine: EngineVersion) => ({
  transactions: `${OFFERED_LOAD_CAVEAT} MySQL’s limit depends on the size chosen for its redo log.`,
  iosPerTransaction: ioComparisonCaveats(engine).putIn,
  commitUs: 'Network and disk delays are calibrated estimates, not measurements on AWS.',
  synchronousHops:
    'Fixed by each design, not measured in this run. MySQL’s include its binlog, if any. The simulated Aurora writes none.',
});
