/** Reads all tracks at one time, in the words that the readouts, the table and Inspect share. */

import { max } from 'd3-array';
import type { Micros } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import { formatClockTime, formatSpan } from '../../text/time.ts';
import type { Account } from '../account/account.ts';
import type { Commit } from '../account/clients/experience.ts';
import { periodAt } from '../account/machines/machine.ts';
import { nameGroups } from '../wording/causes.ts';
import { type CommitReading, readCommitTime, readingOf } from './commit-time.ts';
import { copiesStepsOf } from './copies.ts';
import { isFeatured, nameRest } from './featured-instances.ts';
import { lanesOf } from './lanes.ts';
import { isIdle, isReplicaNow, type LagReading, readLags, worstLag } from './replica-lag.ts';

/** One track at one time. `detail` may be empty. */
export interface Readout {
  readonly value: string;
  readonly detail: string;
  readonly isFault: boolean;
}

export interface Moment {
  readonly timeUs: Micros;
  readonly clock: string;
  readonly commit: Readout;
  readonly copies: Readout;
  readonly lag: Readout;
  /** Each lane's state, in the order of the lanes. It is empty before a machine exists. */
  readonly lanes: readonly { readonly name: string; readonly label: string }[];
}

export interface AccountAt {
  readonly account: Account;
  readonly us: Micros;
}

export const TRACK_NAMES = {
  commit: 'Commit time',
  copies: 'Copies up',
  lag: 'Replica lag',
} as const;

const NO_READOUT: Readout = { value: '–', detail: 'not simulated yet', isFault: false };

function commitReadout(reading: CommitReading): Readout {
  switch (reading.kind) {
    case 'none':
      return { value: '–', detail: 'no commit yet', isFault: false };
    case 'stopped':
      return { value: 'cannot commit', detail: reading.cause ?? '', isFault: true };
    case 'waiting': {
      const writes = formatCount(reading.count, 'write waits', 'writes wait');
      const detail = reading.cause ? `${writes}: ${reading.cause}` : writes;
      return { value: `${formatSpan(reading.waitUs)} so far`, detail, isFault: true };
    }
    case 'committed': {
      const detail = `transaction ${reading.commit.txn}`;
      return { value: formatSpan(reading.waitUs), detail, isFault: false };
    }
    default: {
      const value = reading.kind === 'failed' ? 'failed' : 'no answer';
      return { value, detail: `after ${formatSpan(reading.waitUs)}`, isFault: true };
    }
  }
}

function copiesReadout(account: Account, us: Micros): Readout {
  const count = periodAt(copiesStepsOf(account), us)?.count;
  if (!count) return NO_READOUT;
  const { left, copies, shortfall, writeQuorum, groupCount } = count;
  const parts = [
    groupCount > 1 && `in ${nameGroups(count)}`,
    !count.isRecoverable && 'too many disks destroyed',
    shortfall > 0 && left < writeQuorum && `writes need ${writeQuorum}`,
    shortfall > 0 && left >= writeQuorum && 'no write quorum',
  ];
  const detail = parts.filter(Boolean).join(', ');
  return { value: `${left} of ${copies}`, detail, isFault: shortfall > 0 };
}

/** Words one replica's lag, without its name. */
export function formatLag(reading: LagReading): string {
  if (reading.kind === 'gap') return reading.cause;
  const lag = formatSpan(reading.lagUs);
  const texts = {
    behind: `${lag} behind`,
    measured: lag,
    'at most': `at most ${lag}`,
    'caught up': `caught up after ${lag}`,
  };
  return texts[reading.kind];
}

/** Names the featured replicas and those in trouble, and gives one figure for the rest. */
function describeLags(account: Account, readings: readonly LagReading[]): string {
  const featured = readings.filter(({ id }) => isFeatured(account, id));
  const rest = readings.filter((each) => !featured.includes(each) && !isIdle(each));
  const lagOf = (each: LagReading) =>
    each.kind === 'measured' || each.kind === 'at most' ? each.lagUs : undefined;
  const troubled = rest.filter((each) => lagOf(each) === undefined);
  const parts = [...featured, ...troubled].map((each) => `${each.id} ${formatLag(each)}`);
  const maxUs = max(rest, lagOf);
  if (maxUs !== undefined)
    parts.push(`${nameRest(rest.length - troubled.length, true)} at most ${formatSpan(maxUs)}`);
  return parts.join(', ');
}

export function lagReadout(account: Account, us: Micros): Readout {
  const readings = readLags(account, us).filter(isReplicaNow);
  const worst = worstLag(readings);
  if (!worst) return { value: 'no replica', detail: '', isFault: false };
  if (isIdle(worst)) return { value: '–', detail: formatLag(worst), isFault: false };
  const others = readings.filter((each) => each !== worst);
  return {
    value: `${worst.id} ${formatLag(worst)}`,
    detail: describeLags(account, others),
    isFault: worst.kind === 'behind',
  };
}

/** With `commit`, the moment names that commit, even if others end with it or still wait. */
export function readMoment(account: Account, us: Micros, commit?: Commit): Moment {
  const time = { timeUs: us, clock: formatClockTime(us) };
  if (us > account.untilUs)
    return { ...time, commit: NO_READOUT, copies: NO_READOUT, lag: NO_READOUT, lanes: [] };
  return {
    ...time,
    commit: commitReadout(commit ? readingOf(commit) : readCommitTime(account, us)),
    copies: copiesReadout(account, us),
    lag: lagReadout(account, us),
    lanes: lanesOf(account).map(({ name, spans }) => ({
      name,
      label: periodAt(spans, us)?.label ?? '',
    })),
  };
}

export const inOneLine = ({ value, detail }: Readout): string =>
  detail ? `${value} (${detail})` : value;

export const describeLanes = ({ lanes }: Moment): string =>
  lanes.flatMap(({ name, label }) => (label ? `${name}: ${label}` : [])).join('; ');

export function describeMoment(moment: Moment): string {
  const tracks = (['commit', 'copies', 'lag'] as const).map(
    (track) => `${TRACK_NAMES[track]}: ${inOneLine(moment[track])}`,
  );
  return `At ${[moment.clock, ...tracks, describeLanes(moment)].filter(Boolean).join('. ')}.`;
}
