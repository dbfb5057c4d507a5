/** Compares the account of a run without an action with that of the original. */

import { greatest, sum } from 'd3-array';
import { deepEqual } from '../../../base/json-values.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatCount, formatNumber, spellCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import { lengthOf } from '../../events/period.ts';
import type { Account } from '../account.ts';
import type { Stretch } from '../clients/experience.ts';
import { describeLost } from '../words/losses.ts';
import { canCompareReads, compareBlockers, compareQuorums, describeAbility } from './abilities.ts';
import { compareAnswers } from './answers.ts';
import { compareDetours } from './detours.ts';
import type { Comparison, Finding } from './finding.ts';
import { compareRoutes } from './read-routes.ts';

/** Any change reshuffles some delays and retries, so smaller ratios are noise. */
const MIN_TOTAL_RATIO = 1.2;
const MIN_WAIT_RATIO = 1.3;

/** MySQL's account has no more than this. */
type Lanes = Pick<Account, 'writes' | 'reads'>;
type LaneComparison = (now: Lanes, before: Lanes, sinceUs: Micros) => Finding | null;

const ratioOf = (a: number, b: number): number => Math.max(a, b) / Math.min(a, b);
const since = (stretches: readonly Stretch[], us: Micros) =>
  stretches.filter(({ toUs }) => toUs > us);

/** Sums up the outages that the action can have affected. */
function outagesOf(stretches: readonly Stretch[], sinceUs: Micros) {
  const all = stretches.filter(({ kind }) => kind === 'stopped');
  const later = since(all, sinceUs);
  const totalUs = sum(later, lengthOf);
  const last = later.at(-1);
  const hasEnded = !last?.isOpen && !last?.isAbandoned;
  const qualified = later.filter((each) => each.caveat);
  const caveat = greatest(qualified, lengthOf)?.caveat;
  const text = `${formatSpan(totalUs)}${later.length > 1 ? ' in all' : ''}`;
  return {
    count: later.length,
    totalUs,
    hasEnded,
    isOpen: last?.isOpen,
    text,
    caveat: caveat ? `, ${caveat}` : '',
    hasEarlier: later.length < all.length,
  };
}

type Outages = ReturnType<typeof outagesOf>;

function outageChange(now: Outages, before: Outages): readonly [id: string, verb: string] | null {
  const again = now.hasEarlier ? ' again' : '';
  if (now.count === 0) return before.count === 0 ? null : ['no-outage', `do not stop${again}`];
  if (before.count === 0) return ['new-outage', `stop${again}`];
  if (!now.hasEnded && before.hasEnded) return ['stay-stopped', 'have not resumed'];
  if (now.hasEnded && !before.hasEnded) return ['resume', 'have resumed'];
  if (ratioOf(now.totalUs, before.totalUs) >= MIN_TOTAL_RATIO) return lengthChange(now, before);
  // A long failover would hide a short outage in the total.
  if (now.count === before.count) return null;
  const often = now.count < before.count ? 'less' : 'more';
  return ['count', `stop ${often} often`];
}

function lengthChange(now: Outages, before: Outages): readonly [id: string, verb: string] {
  // Two outages that both still last differ only in their start.
  if ([now, before].every(({ isOpen, count }) => isOpen && count === 1))
    return now.totalUs < before.totalUs
      ? ['later', 'still stop, but later']
      : ['sooner', 'stop sooner'];
  return now.totalUs < before.totalUs
    ? ['shorter', 'stop for less time']
    : ['longer', 'stop for longer'];
}

function outageFigures(lane: string, now: Outages, before: Outages): string {
  const past = `${before.isOpen ? 'were still stopped after' : 'stopped for'} ${before.text}${before.caveat}`;
  if (now.count === 0) return `with it, ${lane} ${past}`;
  const present = `${lane} ${now.isOpen ? 'have been stopped' : 'stop'} for ${now.text}`;
  if (before.count === 0) return `${present}${now.caveat}. With it, they did not stop`;
  return now.isOpen === before.isOpen && now.caveat === before.caveat
    ? `${present} ${versus(isSameLength(now, before), before.text)}${now.caveat}`
    : `${present}${now.caveat}. With it, they ${past}`;
}

const versus = (isSame: boolean, before: string): string =>
  isSame ? 'either way' : `instead of ${before}`;

/** Two figures are the same if they round to the same number. */
const isSameLength = (now: Outages, before: Outages): boolean =>
  formatSpan(now.totalUs) === formatSpan(before.totalUs);

const waitOf = ({ medianWaitUs }: Stretch): string => formatSpan(medianWaitUs ?? 0);

const waitFigures = (now: Stretch, before: Stretch): string =>
  `the median commit takes ${waitOf(now)} ${versus(waitOf(now) === waitOf(before), waitOf(before))}`;

const commitFigures = (now: number, before: number): string =>
  `the run has ${formatCount(now, 'commit')} ${versus(now === before, formatNumber(before))}`;

const isIdle = ({ writes }: Lanes, sinceUs: Micros): boolean =>
  since(writes, sinceUs).every(({ kind }) => kind === 'none');

/** Pairs the stretches that have enough writes to judge, and cover mostly the same time. */
function comparableWaits(account: Lanes, original: Lanes, sinceUs: Micros) {
  const judged = ({ writes }: Lanes) =>
    since(writes, sinceUs).filter(
      ({ kind, medianWaitUs }) => medianWaitUs !== null && (kind === 'normal' || kind === 'slower'),
    );
  const others = judged(original);
  return judged(account).flatMap((now) =>
    others.flatMap((before) => {
      const sharedUs = Math.min(now.toUs, before.toUs) - Math.max(now.fromUs, before.fromUs);
      if (2 * sharedUs <= Math.min(lengthOf(now), lengthOf(before))) return [];
      const [nowUs, beforeUs] = [now.medianWaitUs ?? 0, before.medianWaitUs ?? 0];
      return { now, before, sharedUs, isFaster: nowUs < beforeUs, ratio: ratioOf(nowUs, beforeUs) };
    }),
  );
}

const compareOutages =
  (lane: 'writes' | 'reads'): LaneComparison =>
  (account, original, sinceUs) => {
    const [now, before] = [outagesOf(account[lane], sinceUs), outagesOf(original[lane], sinceUs)];
    const change = outageChange(now, before);
    // Reads can fail on one replica, and go on at another.
    const isPartial =
      lane === 'reads' &&
      since(account.reads, sinceUs).some(
        ({ kind, count, caveat }) => kind === 'stopped' && (count > 0 || caveat),
      );
    if (!change) return null;
    const evidence = outageFigures(lane, now, before);
    // A run without writes has no outage, which must not read as good news.
    if (lane === 'writes' && isIdle(account, sinceUs))
      return { id: 'no-writes', clause: 'no write is held up, but none commits', evidence };
    return {
      id: `${lane}-${change[0]}`,
      clause: `${isPartial ? 'some ' : ''}${lane} ${change[1]}`,
      evidence,
    };
  };

const compareWrites = compareOutages('writes');

/** Adds nothing where an outage that still lasts has already shown what the clusters can do. */
const compareNewWrites: Comparison = (account, original, sinceUs) => {
  const stopped = [account, original].filter(({ writes }) => writes.at(-1)?.kind === 'stopped');
  const isShown =
    stopped.length === 2 || (stopped.length === 1 && compareWrites(account, original, sinceUs));
  return isShown ? null : compareBlockers(account, original, sinceUs);
};

const compareReads: Comparison = (...runs) =>
  compareDetours(...runs) ?? (canCompareReads(...runs) ? compareOutages('reads')(...runs) : null);

const compareWaits: LaneComparison = (account, original, sinceUs) => {
  const changed = comparableWaits(account, original, sinceUs).filter(
    ({ now, before, isFaster, ratio }) =>
      (isFaster ? before : now).kind === 'slower' && ratio >= MIN_WAIT_RATIO,
  );
  const pair = greatest(changed, ({ ratio }) => ratio);
  if (!pair) return null;
  const id = pair.isFaster ? 'faster' : 'slower';
  const evidence = waitFigures(pair.now, pair.before);
  return { id, clause: `commits are ${id}`, evidence, aside: evidence };
};

const compareLosses: Comparison = ({ outcomes: now }, { outcomes: before }) => {
  if (now.lost === before.lost && now.keepsCommits === before.keepsCommits) return null;
  const survival = before.keepsCommits
    ? 'no commit was lost'
    : 'too few copies survived for recovery';
  const evidence = `with it, ${before.lost > 0 ? describeLost(before.lost) : survival}`;
  if (now.lost > 0)
    return {
      id: 'loss',
      clause: `${spellCount(now.lost, 'commit is', 'commits are')} lost`,
      evidence,
    };
  if (before.lost > 0) {
    const clause = now.keepsCommits
      ? 'no commit is lost'
      : 'commits survive, but recovery is impossible';
    return { id: 'no-loss', clause, evidence };
  }
  return now.keepsCommits
    ? { id: 'recoverable', clause: 'the volume can be recovered', evidence }
    : { id: 'unrecoverable', clause: 'the volume cannot be recovered', evidence };
};

const compareEvents =
  (kind: 'failover' | 'repair'): Comparison =>
  (account, original) => {
    const countOf = ({ entries }: Account) =>
      sum(entries, ({ key, repeats = 1 }) => (key.startsWith(kind) ? repeats : 0));
    const [now, before] = [countOf(account), countOf(original)];
    if (now === before) return null;
    const fewer = now === 0 ? `there is no ${kind}` : `there are fewer ${kind}s`;
    const more = before === 0 && now === 1 ? `there is a ${kind}` : `there are more ${kind}s`;
    return {
      id: kind,
      clause: now < before ? fewer : more,
      evidence: `with it, the run had ${spellCount(before, kind)}`,
    };
  };

const compareCommits: Comparison = (account, original) => {
  const [now, before] = [account.outcomes, original.outcomes];
  const gained = now.committed - before.committed;
  // Writes that are still on their way may yet make up the difference.
  const isPending = Math.abs(gained) <= (gained > 0 ? before : now).waiting;
  const isRequest = account.entries.some(
    ({ action }) =>
      action?.status === 'chosen' &&
      action.interventions.some(({ act }) => ['sql', 'write', 'workload'].includes(act.op)),
  );
  if (isPending || (!isRequest && ratioOf(now.committed, before.committed) < MIN_TOTAL_RATIO))
    return null;
  const id = gained > 0 ? 'more' : 'fewer';
  return {
    id: `${id}-commits`,
    clause: `${id} writes commit`,
    evidence: commitFigures(now.committed, before.committed),
  };
};

const COMPARISONS: readonly Comparison[] = [
  compareLosses,
  compareWrites,
  compareNewWrites,
  compareQuorums,
  compareAnswers,
  compareReads,
  compareEvents('failover'),
  compareWaits,
  compareRoutes,
  compareEvents('repair'),
];

/** Returns what differs after `sinceUs`, the most serious first. */
export function findDifferences(...runs: Parameters<Comparison>): readonly Finding[] {
  const found = COMPARISONS.flatMap((compare) => compare(...runs) ?? []);
  return found.length > 0 ? found : [compareCommits(...runs) ?? []].flat();
}

/** Returns null if the runs have too few writes to show a difference. */
function describeSameWrites(
  account: Lanes,
  original: Lanes,
  sinceUs: Micros,
  hasSameOutcomes: boolean,
): Finding | null {
  const [now, before] = [outagesOf(account.writes, sinceUs), outagesOf(original.writes, sinceUs)];
  const nothing = (isSame: boolean): string => (isSame && hasSameOutcomes ? 'nothing' : 'little');
  if (now.count > 0)
    return {
      id: 'same-outage',
      clause: `${nothing(isSameLength(now, before))} ${now.isOpen ? 'has changed so far' : 'changes for writes'}`,
      evidence: outageFigures('writes', now, before),
    };
  const pair = greatest(comparableWaits(account, original, sinceUs), ({ sharedUs }) => sharedUs);
  if (!pair) return null;
  return {
    id: 'same',
    clause: `${nothing(waitOf(pair.now) === waitOf(pair.before))} changes for writes`,
    evidence: waitFigures(pair.now, pair.before),
  };
}

const describeFewWrites = (account: Lanes, original: Lanes, sinceUs: Micros) =>
  isIdle(account, sinceUs) && isIdle(original, sinceUs)
    ? { id: 'same-so-far', evidence: 'no write has committed since, with it or without it' }
    : { id: 'few', evidence: 'there have been too few writes since to compare their latency' };

/** Describes two runs without a difference, and says so if they have too few writes to show one. */
export const describeSameness = (account: Account, original: Account, sinceUs: Micros): Finding =>
  describeSameWrites(account, original, sinceUs, deepEqual(account.outcomes, original.outcomes)) ??
  describeAbility(account, original, describeFewWrites(account, original, sinceUs));

/** Compares two runs of which only the writes are known. */
export function compareWritesAlone(
  now: Pick<Account, 'writes'>,
  before: Pick<Account, 'writes'>,
  sinceUs: Micros,
): Finding {
  const runs = [{ ...now, reads: [] }, { ...before, reads: [] }, sinceUs] as const;
  const hasSameCount =
    sum(now.writes, ({ count }) => count) === sum(before.writes, ({ count }) => count);
  return (
    compareWrites(...runs) ??
    compareWaits(...runs) ??
    describeSameWrites(...runs, hasSameCount) ?? {
      ...describeFewWrites(...runs),
      clause: 'no difference shows yet',
    }
  );
}
