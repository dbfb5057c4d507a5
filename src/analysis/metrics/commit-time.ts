/** Commit times as the client sees them: from a write's first attempt until its answer. */

import { greatest } from 'd3-array';
import { memoize } from '../../base/memoize.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import type { Account } from '../account/account.ts';
import { type Bucket, oldestStartAt } from '../account/clients/bucket.ts';
import {
  type Commit,
  type WaitEnding,
  type WriteOutcome,
  wholeWaitUs,
} from '../account/clients/experience.ts';
import { medianOf, sampleAt, valueAt } from '../account/clients/series.ts';
import { periodAt } from '../account/machines/machine.ts';
import { stopCauseAt } from '../account/stop-cause.ts';
import type { Period } from '../events/period.ts';
import { type Column, type PixelOf, toColumns } from './columns.ts';
import { outagesOf } from './periods.ts';

const OUTCOMES = ['committed', 'failed', 'unknown', 'answered'] as const;
/** A write that waited far longer than a healthy one. */
export interface HeldWrite extends Period {
  readonly outcome: WaitEnding | 'waiting';
  /** Why writes had stopped, if they had and the account knows. */
  readonly cause: string | undefined;
}

export interface CommitTrack extends Readonly<Record<WriteOutcome, readonly Column[]>> {
  readonly held: readonly HeldWrite[];
}

/** A write that has ended is labeled with what first held it up, and another with what does now. */
function causeDuring(account: Account, { fromUs, toUs, isOpen }: Period): string | undefined {
  const overlapUs = (each: Period) => Math.min(toUs, each.toUs) - Math.max(fromUs, each.fromUs);
  const outages = outagesOf(account).filter((each) => each.cause && overlapUs(each) > 0);
  const outage = greatest(outages, overlapUs);
  return outage && stopCauseAt(outage, isOpen ? toUs : fromUs);
}

/** Returns when the oldest write that waits at a time began, if it is held up or writes have stopped. */
function heldSinceUs(account: Account, us: Micros): Micros | null {
  const { waits, waitingCounts } = account;
  if (!valueAt(waitingCounts, endOfInstant(us))) return null;
  const ended = OUTCOMES.map((outcome) => oldestStartAt(waits[outcome], us));
  const sinceUs = Math.min(waits.oldestUs ?? Infinity, ...ended);
  const isStopped = periodAt(outagesOf(account), us)?.kind === 'stopped';
  return us - sinceUs >= (isStopped ? 0 : waits.limitUs) ? sinceUs : null;
}

export function buildCommitTrack(account: Account, untilUs: Micros, pixelOf: PixelOf): CommitTrack {
  const { waits } = account;
  const [committed = [], failed = [], unknown = [], answered = []] = OUTCOMES.map((outcome) =>
    toColumns(waits[outcome], pixelOf),
  );
  const heldWrite = (outcome: HeldWrite['outcome'], fromUs: Micros, toUs: Micros): HeldWrite => {
    const period = { fromUs, toUs, isOpen: outcome === 'waiting' };
    return { ...period, outcome, cause: causeDuring(account, period) };
  };
  const columns = { committed, failed, unknown, answered };
  const ended = OUTCOMES.flatMap((outcome) =>
    columns[outcome]
      .filter(({ maxUs }) => maxUs >= waits.limitUs)
      .map(({ timeUs, maxUs }) => heldWrite(outcome, timeUs - maxUs, timeUs)),
  );
  const sinceUs = heldSinceUs(account, account.untilUs);
  return {
    committed,
    failed,
    unknown,
    held: sinceUs === null ? ended : [...ended, heldWrite('waiting', sinceUs, untilUs)],
  };
}

export type CommitReading =
  | { readonly kind: 'none' }
  /** No write waits, but none could commit. */
  | { readonly kind: 'stopped'; readonly cause: string | undefined }
  | {
      readonly kind: 'waiting';
      readonly count: number;
      readonly waitUs: Micros;
      readonly cause: string | undefined;
    }
  | { readonly kind: 'committed'; readonly waitUs: Micros; readonly commit: Commit }
  | { readonly kind: 'failed' | 'unknown'; readonly waitUs: Micros };

export const readingOf = (commit: Commit): CommitReading => ({
  kind: 'committed',
  waitUs: wholeWaitUs(commit),
  commit,
});

const lastEnded = (buckets: readonly Bucket[], us: Micros) =>
  buckets.findLast(({ last }) => last.timeUs <= us)?.last;

/** Returns the writes that are held up at a time, or else the latest write that has ended. */
export function readCommitTime(account: Account, us: Micros): CommitReading {
  const { commits, waits, waitingCounts } = account;
  const [outage, sinceUs] = [periodAt(outagesOf(account), us), heldSinceUs(account, us)];
  const cause = outage && stopCauseAt(outage, us);
  if (sinceUs !== null) {
    const count = valueAt(waitingCounts, endOfInstant(us)) ?? 1;
    return { kind: 'waiting', count, waitUs: us - sinceUs, cause };
  }
  if (outage) return { kind: 'stopped', cause };
  const commit = sampleAt(commits, endOfInstant(us));
  const failures = (['failed', 'unknown'] as const).flatMap((kind) => {
    const last = lastEnded(waits[kind], us);
    return last && last.timeUs > (commit?.timeUs ?? -1) ? { kind, ...last } : [];
  });
  const failure = greatest(failures, ({ timeUs }) => timeUs);
  if (failure) return { kind: failure.kind, waitUs: failure.value };
  return commit ? readingOf(commit) : { kind: 'none' };
}

/** Returns the longest wait of any write so far, whatever became of it. */
export function findLongestWait(account: Account) {
  const { waits, untilUs } = account;
  const sinceUs = heldSinceUs(account, untilUs);
  const candidates = [
    ...OUTCOMES.flatMap((outcome) => {
      const bucket = greatest(waits[outcome], ({ max }) => max.value);
      const isShown = bucket && (outcome !== 'answered' || bucket.max.value >= waits.limitUs);
      return isShown ? { outcome, waitUs: bucket.max.value } : [];
    }),
    ...(sinceUs === null ? [] : [{ outcome: 'waiting', waitUs: untilUs - sinceUs } as const]),
  ];
  return greatest(candidates, ({ waitUs }) => waitUs) ?? null;
}

export const medianCommitUs = memoize(({ commits }: Account): Micros | null =>
  medianOf({ waits: commits, start: 0, end: commits.length, heldUs: 0 }, wholeWaitUs),
);
