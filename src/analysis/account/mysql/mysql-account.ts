/** What the Compare view adds to a run's account: MySQL's writes, and a phrase for each entry. */

import { pairs } from 'd3-array';
import { burstLengthUs, isBurst } from '../../../scenario/compare/burst.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import { endOfInstant, type Micros, millis, type Position } from '../../../sim/engine/time.ts';
import type { Caption } from '../../../text/caption.ts';
import type { Period, TimeRange } from '../../events/period.ts';
import { type Failover, failoversAt, withPhases } from '../../failover/phases.ts';
import type { Account } from '../account.ts';
import type { Stretch, Success } from '../clients/experience.ts';
import { spansOf, stretchesOf } from '../clients/experience-of.ts';
import { RECOVERED_FACTOR } from '../clients/pace.ts';
import { sampleAt, takeUntil } from '../clients/series.ts';
import { MYSQL_NOMINAL_WAIT_US, type MysqlClientRecorder } from './mysql-clients.ts';
import { findCatchUp } from './replica-phrases.ts';
import type { ReplicaHistory } from './replica-recorder.ts';
import {
  describeEntry,
  type Facts,
  type MysqlPhrase,
  REPLACEMENT_LABEL,
  replacementEnding,
  startOf,
  TIMEOUT_LABEL,
} from './write-phrases.ts';

const BURST_TAIL_US = millis(50);
/** The largest burst takes this many times the usual wait, at most. */
const BURST_FACTOR = 4;

/** During ordinary playback, MySQL's simulation can be this far behind Aurora's. */
const USUAL_GAP_US = millis(250);

export interface MysqlAccount {
  readonly untilUs: Micros;
  /** True if MySQL's simulation is far behind Aurora's. An ongoing outage is then longer than shown. */
  readonly isFarBehind: boolean;
  readonly writes: readonly Stretch[];
  readonly failovers: readonly Failover[];
  readonly commits: AppendLog<Success>;
  /** Null until one has been added. */
  readonly replica: ReplicaHistory | null;
  /** When the new replica applied the writes that came during its copy. */
  readonly catchUp: TimeRange | null;
  /** By the key of the entry. An entry that is left out, or still ahead, has none. */
  readonly phrases: ReadonlyMap<string, MysqlPhrase>;
  /** While an action is left out, the account of the run that has it. */
  readonly original?: MysqlAccount | undefined;
  /** What that action changes on each database, once both runs have been simulated. */
  readonly comparison?: Caption | null;
}

export function mysqlAccountOf(
  clients: MysqlClientRecorder,
  aurora: Pick<Account, 'entries' | 'states' | 'failovers' | 'untilUs'>,
  run: Run,
  untilUs: Micros,
): MysqlAccount {
  const [{ series }, { entries, states }] = [clients, aurora];
  const until = endOfInstant(untilUs);
  const shown = entries.filter(
    ({ action, isAhead, at }) =>
      !isAhead && at.timeUs <= untilUs && (!action || action.status === 'applied'),
  );
  const times = shown.flatMap((entry) => (entry.action ? startOf(entry) : []));
  const bursts = burstsOf(run);
  const ends = bursts.flatMap(({ toUs }) => (toUs <= untilUs ? toUs : []));
  const writes = withoutQueueing(writesOf(clients, [...times, ...ends], until), bursts);
  // Aurora's failover ends first, so its time also stands beside an outage that still lasts.
  const failovers = [
    ...pairs(states).flatMap(([a, b]) => (a.writer === b.writer ? [] : b.at)),
    ...series.timeouts.slice(0).filter(({ value }) => value === 'primary'),
  ];
  const failover = writes.find((each) => each.kind === 'stopped' && includesAny(each, failovers));
  const committed = takeUntil(series.committedLsns, until);
  const history = clients.replica.upTo(until, committed);
  const replica = history && { replica: history, committed, untilUs };
  const isFarBehind = aurora.untilUs - untilUs > USUAL_GAP_US;
  const facts = { series, aurora, run, untilUs, isFarBehind, writes, failover, replica };
  const phrases = shown.map((entry, k) => {
    const next = shown.find(({ action }, later) => later > k && action);
    const nextUs = next ? startOf(next) : Infinity;
    const phrase = describeEntry(facts, entry, nextUs);
    return [entry.key, { ...phrase, text: `MySQL: ${phrase.text}.` }] as const;
  });
  return {
    untilUs,
    isFarBehind,
    writes,
    failovers: failoversAt(clients.phases, until),
    commits: takeUntil(series.commits, until),
    replica: history,
    catchUp: replica && findCatchUp(replica),
    phrases: new Map(phrases),
  };
}

const includesAny = ({ fromUs, toUs }: Period, positions: readonly Position[]): boolean =>
  positions.some(({ timeUs }) => fromUs < timeUs && timeUs <= toUs);

/** Each lasts until its last writes have committed, so that their waits do not color the time after it. */
const burstsOf = ({ interventions }: Run): readonly TimeRange[] =>
  interventions.flatMap(({ act, at: { timeUs } }) =>
    isBurst(act) ? { fromUs: timeUs, toUs: timeUs + burstLengthUs(act) + BURST_TAIL_US } : [],
  );

/**
 * A burst's commits wait for the group ahead of theirs and for their rows, and so do the first of those
 * that an outage has held up. That is load, and not a fault.
 */
const withoutQueueing = (
  stretches: readonly Stretch[],
  bursts: readonly TimeRange[],
): readonly Stretch[] =>
  stretches.map((each) => {
    const burst = bursts.find(({ fromUs, toUs }) => fromUs <= each.fromUs && each.fromUs < toUs);
    const maxUs = (burst ? BURST_FACTOR : RECOVERED_FACTOR) * MYSQL_NOMINAL_WAIT_US;
    return (each.medianWaitUs ?? 0) <= maxUs && each.kind === 'slower'
      ? { ...each, kind: 'normal' }
      : each;
  });

function withCaveat(series: Facts['series'], outage: Stretch): Stretch {
  if (outage.isOpen) return outage;
  const hasAwaitedDisk = outage.phases?.some(
    (each) => each.kind === 'disk' && includesAny(each, series.replacements.slice(0)),
  );
  if (hasAwaitedDisk || replacementEnding(series, outage))
    return { ...outage, caveat: REPLACEMENT_LABEL };
  return includesAny(outage, series.timeouts.slice(0))
    ? { ...outage, caveat: TIMEOUT_LABEL }
    : outage;
}

function writesOf(
  { series, writes, phases }: MysqlClientRecorder,
  actionTimes: readonly Micros[],
  until: Position,
): readonly Stretch[] {
  const spans = spansOf(writes.outagesUntil(until), actionTimes);
  const failovers = failoversAt(phases, until);
  return stretchesOf(series.commits, spans, MYSQL_NOMINAL_WAIT_US, until).map((stretch) => {
    const { kind, fromUs, toUs, isOpen } = stretch;
    const blockage = sampleAt(series.blockages, isOpen ? until : { timeUs: toUs, n: 0 });
    if (kind === 'stopped') {
      const blockedUs = blockage?.value ? toUs : (blockage?.timeUs ?? 0);
      return withCaveat(series, withPhases(stretch, failovers, blockedUs));
    }
    return blockage?.value
      ? { ...stretch, blockedFromUs: Math.max(fromUs, blockage.timeUs) }
      : stretch;
  });
}
