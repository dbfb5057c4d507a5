/** Compares the account of a run without an action with that of the original. */
import { greatest, sum } from 'd3-array';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatNumber } from '../../../text/format.ts';
import type { Account } from '../account.ts';
import type { Stretch } from '../clients/experience.ts';
import { formatSpan } from '../words/duration.ts';

interface Finding {
  readonly id: string;
  /** Follows “Without it,”. */
  readonly clause: string;
  /** Names the two figures. */
  readonly measure: string;
  readonly without: string;
  readonly withIt: string;
}

/** Any change reshuffles some delays and retries, so smaller ratios are noise. */
const MIN_TOTAL_RATIO = 1.2;
const MIN_WAIT_RATIO = 1.3;

const ratioOf = (a: number, b: number): number => Math.max(a, b) / Math.min(a, b);
const lengthUs = ({ fromUs, toUs }: Stretch): Micros => toUs - fromUs;
const since = (stretches: readonly Stretch[], us: Micros) =>
  stretches.filter(({ toUs }) => toUs > us);

/** Sums up the outages that the action can have affected. */
function outagesOf(stretches: readonly Stretch[], sinceUs: Micros) {
  const all = stretches.filter(({ kind }) => kind === 'stopped');
  const later = since(all, sinceUs);
  const totalUs = sum(later, lengthUs);
  const last = later.at(-1);
  const hasEnded = !last?.isOpen && !last?.isAbandoned;
  const text =
    later.length === 0 ? 'none' : `${formatSpan(totalUs)}${last?.isOpen ? ' so far' : ''}`;
  return { count: later.length, totalUs, hasEnded, text, hasEarlier: later.length < all.length };
}

type Outages = ReturnType<typeof outagesOf>;

function outageChange(now: Outages, before: Outages): readonly [id: string, verb: string] | null {
  const again = now.hasEarlier ? ' again' : '';
  if (now.count === 0) return before.count === 0 ? null : ['no-outage', `do not stop${again}`];
  if (before.count === 0) return ['new-outage', `stop${again}`];
  if (!now.hasEnded && before.hasEnded) return ['stay-stopped', 'have not resumed'];
  if (now.hasEnded && !before.hasEnded) return ['resume', 'have resumed'];
  if (ratioOf(now.totalUs, before.totalUs) < MIN_TOTAL_RATIO) return null;
  return now.totalUs < before.totalUs
    ? ['shorter', 'stop for less time']
    : ['longer', 'stop for longer'];
}

const outageFigures = (now: Outages, before: Outages) => ({
  measure: `${now.hasEarlier ? 'Later outage' : 'Outage'}${Math.max(now.count, before.count) > 1 ? 's in total' : ''}`,
  without: now.text,
  withIt: before.text,
});

const waitFigures = (now: Stretch, before: Stretch) => ({
  measure: `Median commit wait from ${formatSpan(Math.max(now.fromUs, before.fromUs))}`,
  without: formatSpan(now.medianWaitUs ?? 0),
  withIt: formatSpan(before.medianWaitUs ?? 0),
});

const countFigures = (measure: string, now: number, before: number) => ({
  measure,
  without: formatNumber(now),
  withIt: formatNumber(before),
});

/** Pairs the stretches that have enough writes to judge, and cover mostly the same time. */
function comparableWaits(account: Account, original: Account, sinceUs: Micros) {
  const judged = ({ writes }: Account) =>
    since(writes, sinceUs).filter(
      ({ kind, medianWaitUs }) => medianWaitUs !== null && (kind === 'normal' || kind === 'slower'),
    );
  const others = judged(original);
  return judged(account).flatMap((now) =>
    others.flatMap((before) => {
      const sharedUs = Math.min(now.toUs, before.toUs) - Math.max(now.fromUs, before.fromUs);
      if (2 * sharedUs <= Math.min(lengthUs(now), lengthUs(before))) return [];
      const [nowUs, beforeUs] = [now.medianWaitUs ?? 0, before.medianWaitUs ?? 0];
      return { now, before, sharedUs, isFaster: nowUs < beforeUs, ratio: ratioOf(nowUs, beforeUs) };
    }),
  );
}

type Comparison = (account: Account, original: Account, sinceUs: Micros) => Finding | null;

const compareOutages =
  (lane: 'writes' | 'reads'): Comparison =>
  (account, original, sinceUs) => {
    const [now, before] = [outagesOf(account[lane], sinceUs), outagesOf(original[lane], sinceUs)];
    const change = outageChange(now, before);
    // Reads can fail on one replica, and go on at another.
    const isPartial =
      lane === 'reads' &&
      since(account.reads, sinceUs).some(({ kind, count }) => kind === 'stopped' && count > 0);
    return (
      change && {
        id: `${lane}-${change[0]}`,
        clause: `${isPartial ? 'some ' : ''}${lane} ${change[1]}`,
        ...outageFigures(now, before),
      }
    );
  };

const compareWaits: Comparison = (account, original, sinceUs) => {
  const changed = comparableWaits(account, original, sinceUs).filter(
    ({ now, before, isFaster, ratio }) =>
      (isFaster ? before : now).kind === 'slower' && ratio >= MIN_WAIT_RATIO,
  );
  const pair = greatest(changed, ({ ratio }) => ratio);
  if (!pair) return null;
  const id = pair.isFaster ? 'faster' : 'slower';
  return { id, clause: `commits are ${id}`, ...waitFigures(pair.now, pair.before) };
};

const compareLosses: Comparison = ({ outcomes: now }, { outcomes: before }) => {
  if (now.lost > 0 === before.lost > 0) return null;
  const figures = countFigures('Commits lost', now.lost, before.lost);
  if (now.lost > 0) return { id: 'loss', clause: 'committed data is lost', ...figures };
  return {
    id: 'no-loss',
    clause: `no commit is ${now.keepsCommits ? '' : 'known to be '}lost`,
    ...figures,
  };
};

/** A run without writes has no outage, which must not read as good news. */
const compareLoad: Comparison = (account, original, sinceUs) => {
  const isIdle = ({ writes }: Account) =>
    since(writes, sinceUs).every(({ kind }) => kind === 'none');
  if (!isIdle(account) || isIdle(original)) return null;
  return {
    id: 'no-writes',
    clause: 'no further write is sent',
    ...commitFigures(account, original),
  };
};

const commitFigures = (account: Account, original: Account) =>
  countFigures('Commits', account.outcomes.committed, original.outcomes.committed);

const compareEvents =
  (kind: 'failover' | 'repair', measure: string): Comparison =>
  (account, original) => {
    const countOf = ({ entries }: Account) =>
      sum(entries, ({ key, repeats = 1 }) => (key.startsWith(kind) ? repeats : 0));
    const [now, before] = [countOf(account), countOf(original)];
    if (now === before) return null;
    const fewer = now === 0 ? `there is no ${kind}` : `there are fewer ${kind}s`;
    const more = before === 0 && now === 1 ? `there is a ${kind}` : `there are more ${kind}s`;
    return { id: kind, clause: now < before ? fewer : more, ...countFigures(measure, now, before) };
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
    ...commitFigures(account, original),
  };
};

const COMPARISONS: readonly Comparison[] = [
  compareLosses,
  compareOutages('writes'),
  compareOutages('reads'),
  compareEvents('failover', 'Failovers'),
  compareWaits,
  compareEvents('repair', 'Repairs'),
];

/** Returns what differs after `sinceUs`, the most serious first. */
export function findDifferences(...runs: Parameters<Comparison>): readonly Finding[] {
  const idle = compareLoad(...runs);
  const found = idle ? [idle] : COMPARISONS.flatMap((compare) => compare(...runs) ?? []);
  return found.length > 0 ? found : [compareCommits(...runs) ?? []].flat();
}

/** Describes two runs without a difference, and says so if they have too few writes to show one. */
export function describeSameness(account: Account, original: Account, sinceUs: Micros): Finding {
  const [now, before] = [outagesOf(account.writes, sinceUs), outagesOf(original.writes, sinceUs)];
  if (now.count > 0)
    return {
      id: 'same-outage',
      clause: 'writes stop for about as long',
      ...outageFigures(now, before),
    };
  const pair = greatest(comparableWaits(account, original, sinceUs), ({ sharedUs }) => sharedUs);
  return pair
    ? { id: 'same', clause: 'writes go on much the same', ...waitFigures(pair.now, pair.before) }
    : {
        id: 'few',
        clause: 'no change shows in so few writes',
        ...commitFigures(account, original),
      };
}
