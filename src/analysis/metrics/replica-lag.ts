/** Each replica's lag over the run, and the reason wherever it has none. */

import { greatest } from 'd3-array';
import { type Lag, lagAt, OVERDUE_LAG_US } from '../../sim/database/reads/replica-lag.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { Account } from '../account/account.ts';
import { oldestStartAt } from '../account/clients/bucket.ts';
import {
  isRunningReplica,
  type MachineSpan,
  periodAt,
  type ReplicaLag,
} from '../account/machines/machine.ts';
import type { Period } from '../events/period.ts';
import { type Column, type PixelOf, toColumns } from './columns.ts';
import { isFeatured, nameRest } from './featured-instances.ts';
import { edgesOf, labelPeriods, outagesOf } from './periods.ts';

export type LagReading = { readonly id: string } & (
  | { readonly kind: 'gap'; readonly cause: string }
  | Lag
  /** Thinning has left only the highest lag of that time. */
  | { readonly kind: 'at most'; readonly lagUs: Micros }
);

/** What the lag of any replica, Aurora's or MySQL's, is read from. */
type LagSeries = Pick<ReplicaLag, 'id' | 'lags' | 'behindSinceUs'>;

const PROMOTED = 'promoted';
const NO_REDO = 'no redo yet';
export const NO_COMMITS = 'no commits';
const NO_WRITER = 'no writer';
const OUT_OF_CONTACT = ['isolated', 'attaching', 'failing'];

const spansOf = ({ machines }: Account, id: string): readonly MachineSpan[] =>
  machines.find((each) => each.id === id)?.spans ?? [];

const isPromoted = ({ role, status }: MachineSpan): boolean =>
  role !== 'replica' || status.name === 'recovering';

/** Returns why a replica that lacks no redo has no lag at a time, if there is a reason. */
function gapCause(account: Account, span: MachineSpan, us: Micros): string | null {
  if (isPromoted(span)) return PROMOTED;
  if (!isRunningReplica(span) || OUT_OF_CONTACT.includes(span.status.name))
    return span.status.label;
  const outage = periodAt(outagesOf(account), us);
  if (!outage) return null;
  const hasWriter = account.machines.some(({ spans }) => {
    const { role, status } = periodAt(spans, us) ?? {};
    return role === 'writer' && status?.tone !== 'fail' && status?.name !== 'restarting';
  });
  return hasWriter ? NO_COMMITS : NO_WRITER;
}

function readReplica(account: Account, replica: ReplicaLag, us: Micros): LagReading | null {
  const { id } = replica;
  const spans = spansOf(account, id);
  const span = periodAt(spans, us);
  const wasReplica = spans.some((each) => each.fromUs <= us && isRunningReplica(each));
  if (!span || !wasReplica) return null;
  const startedUs = spans.findLast((each) => each.toUs <= us && !isRunningReplica(each))?.toUs ?? 0;
  const reading = readLag(replica, us, gapCause(account, span, us), startedUs);
  return reading ?? { id, kind: 'gap', cause: NO_REDO };
}

/** `cause` says why it has no lag unless it is behind. Null if it has applied nothing since its start. */
export function readLag(
  replica: LagSeries,
  us: Micros,
  cause: string | null,
  startedUs: Micros,
): LagReading | null {
  const { id, lags } = replica;
  const behindSinceUs = Math.min(replica.behindSinceUs ?? us, oldestStartAt(lags, us));
  const bucket = lags.findLast(({ fromUs }) => fromUs <= us);
  const lastLagUs = bucket && bucket.last.timeUs >= startedUs ? bucket.last.value : null;
  const lag = lagAt({ lastLagUs, behindSinceUs }, us);
  if (lag?.kind === 'behind') return { id, ...lag };
  if (cause) return { id, kind: 'gap', cause };
  if (lag && bucket && bucket.last.timeUs > us)
    return { id, kind: 'at most', lagUs: bucket.max.value };
  return lag && { id, ...lag };
}

/** Returns a reading for each instance that has been a replica by that time. */
export const readLags = (account: Account, us: Micros): readonly LagReading[] =>
  account.replicas.flatMap((replica) => readReplica(account, replica, us) ?? []);

export const isReplicaNow = (reading: LagReading): boolean =>
  reading.kind !== 'gap' || (reading.cause !== PROMOTED && reading.cause !== 'removed');

/** True if the replica has no lag for a reason that is not its own. */
export const isIdle = (reading: LagReading): boolean =>
  reading.kind === 'gap' && [NO_REDO, NO_COMMITS, NO_WRITER].includes(reading.cause);

/** Returns the replica that is worst off. One that is out of contact is worse than a current one. */
export function worstLag(readings: readonly LagReading[]): LagReading | undefined {
  const rankOf = (each: LagReading): number => {
    if (each.kind === 'gap') return isIdle(each) ? -1 : OVERDUE_LAG_US - 1;
    return each.kind === 'caught up' ? 0 : each.lagUs;
  };
  return greatest(readings.filter(isReplicaNow), rankOf);
}

/** Returns a replica's highest lag so far, and whether it is still growing. */
export function findMaxLag({ lags, behindSinceUs }: LagSeries, untilUs: Micros) {
  const measuredUs = greatest(lags, ({ max }) => max.value)?.max.value ?? null;
  const growingUs = behindSinceUs === null ? -1 : untilUs - behindSinceUs;
  if (growingUs > (measuredUs ?? 0)) return { lagUs: growingUs, isGrowing: true };
  return measuredUs === null ? null : { lagUs: measuredUs, isGrowing: false };
}

/** A time in which a replica applied nothing, so that its lag was the time since `sinceUs`. */
export interface Climb extends Period {
  readonly sinceUs: Micros;
}

export interface ReplicaLine {
  readonly id: string;
  /** The other lines are pale, and share one name. */
  readonly isFeatured: boolean;
  /** No line joins two of these, because something that has no lag lies between them. */
  readonly pieces: readonly (readonly Column[])[];
  readonly climbs: readonly Climb[];
}

export interface LagTrack {
  readonly lines: readonly ReplicaLine[];
  /** The one name of the lines that are not featured. */
  readonly restName: string;
  readonly gaps: readonly (Period & { readonly label: string })[];
}

export function lineOf(
  account: Account,
  replica: ReplicaLag,
  untilUs: Micros,
  pixelOf: PixelOf,
): ReplicaLine {
  const { id } = replica;
  const breaks = [
    ...outagesOf(account),
    ...spansOf(account, id).filter((span) => gapCause(account, span, span.fromUs)),
  ];
  return {
    id,
    isFeatured: isFeatured(account, id),
    ...traceLag(replica, breaks, untilUs, pixelOf),
  };
}

/** No line crosses one of the `breaks`. */
export function traceLag(
  { lags, behindSinceUs }: LagSeries,
  breaks: readonly Period[],
  untilUs: Micros,
  pixelOf: PixelOf,
): Pick<ReplicaLine, 'pieces' | 'climbs'> {
  const pieces: Column[][] = [];
  const climbs: Period[] = [];
  let previousUs = -1;
  for (const column of toColumns(lags, pixelOf)) {
    const { timeUs, maxUs } = column;
    const fromUs = timeUs - maxUs;
    const isClimb = maxUs >= OVERDUE_LAG_US && pixelOf(timeUs) - pixelOf(fromUs) > 1;
    const followsSilence = isClimb && (timeUs - previousUs) * 2 > maxUs;
    if (followsSilence) climbs.push({ fromUs, toUs: timeUs, isOpen: false });
    const isBroken = breaks.some((each) => each.fromUs < timeUs && each.toUs > previousUs);
    const piece = isBroken || followsSilence ? undefined : pieces.at(-1);
    if (piece) piece.push(column);
    else pieces.push([column]);
    previousUs = timeUs;
  }
  if (behindSinceUs !== null) climbs.push({ fromUs: behindSinceUs, toUs: untilUs, isOpen: true });
  return { pieces, climbs: climbs.map((each) => ({ ...each, sinceUs: each.fromUs })) };
}

function gapLabelAt(account: Account, us: Micros): { readonly label: string } | null {
  const present = account.replicas.flatMap(({ id }) => {
    const spans = spansOf(account, id);
    const span = periodAt(spans, us);
    const wasReplica = spans.some((each) => each.fromUs <= us && isRunningReplica(each));
    return span && wasReplica && !isPromoted(span) && span.status.name !== 'removed'
      ? { id, span, cause: gapCause(account, span, us) }
      : [];
  });
  if (present.length === 0) return { label: 'no replica' };
  const causes = present.flatMap(({ id, span, cause }) =>
    cause === span.status.label ? `${id} ${cause}` : (cause ?? []),
  );
  return causes.length > 0 ? { label: [...new Set(causes)].join(', ') } : null;
}

export function buildLagTrack(account: Account, untilUs: Micros, pixelOf: PixelOf): LagTrack {
  const instances = account.machines.filter(({ spans }) => spans[0]?.role !== 'storage');
  const times = [
    0,
    ...edgesOf([...outagesOf(account), ...instances.flatMap(({ spans }) => spans)]),
  ];
  const lines = account.replicas.map((replica) => lineOf(account, replica, untilUs, pixelOf));
  const restCount = lines.filter((line) => !line.isFeatured).length;
  return {
    lines,
    restName: nameRest(restCount, restCount < lines.length),
    gaps: labelPeriods(times, untilUs, (us) => gapLabelAt(account, us)),
  };
}
