/** Says how much of an outage's length comes from the simulator's choices, and not from Aurora. */
import { sum } from 'd3-array';
import { endOfInstant, type Micros, seconds } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { OMITTED_FAILOVER_STEPS, PUBLISHED_FAILOVER } from '../../../text/failover-time.ts';
import { formatSpan } from '../../../text/span.ts';
import type { ClusterState } from '../cluster/cluster-state.ts';
import { causeKey, type OutagePart } from '../cluster/outage-parts.ts';
import { type Facts, isBefore, lengthOf } from './facts.ts';

export const FAILOVER_CAVEAT = `not counting ${OMITTED_FAILOVER_STEPS}`;
export const REAL_FAILOVER = `a real failover is an outage: AWS says ${PUBLISHED_FAILOVER.range}`;

/** A segment is repaired in this time (SIGMOD'17 §2.2), so a shorter outage would happen anyway. */
const REPAIR_US = seconds(10);

/** Returns the instance that became the writer in this part of an outage, if another one did. */
export function findNewWriter(part: OutagePart, { history }: Facts): string | undefined {
  const last = part.states.at(-1);
  if (!last || causeKey(part.cause) !== 'writer') return undefined;
  const writer = history.findState(last.at, (state) => state !== last)?.writer;
  return writer === history.stateBefore(part.onset).writer ? undefined : writer;
}

export const isShortenedFailover = (part: OutagePart, facts: Facts): boolean =>
  !facts.config.deployment && findNewWriter(part, facts) !== undefined;

function canRepair(state: ClusterState): boolean {
  const lost = findCondition(state, 'no-quorum');
  return (
    lost?.cause === 'nodes' &&
    lost.count.hasReadQuorum &&
    !findCondition(state, 'control-plane-down')
  );
}

/** Returns for how long a repair that could have ended the part waited for failure detection. */
function detectionUs(part: OutagePart, { history, config }: Facts): Micros {
  const { cause, fromUs, toUs, isOpen, states } = part;
  if (typeof cause === 'string' || cause.kind !== 'no-quorum' || !config.detection.on) return 0;
  const { rule, missing } = cause.count;
  const begun = history.milestones.find(
    ({ kind, subject, at }) =>
      kind === 'repair-begun' &&
      missing.includes(subject) &&
      at.timeUs > fromUs &&
      at.timeUs <= toUs,
  );
  if (rule === 'changing' || !(begun || (isOpen && lengthOf(part) > REPAIR_US))) return 0;
  const end = begun?.at ?? endOfInstant(toUs);
  const detection = begun && history.next('detected', begun.subject, part.onset);
  const isRequested = begun && !(detection && isBefore(detection.at, end));
  const isPossible = states.every((state) => !isBefore(state.at, end) || canRepair(state));
  // Detection takes up to two checks, so a wait that outlasts a third has another reason.
  const waitUs = end.timeUs - fromUs;
  return isPossible && !isRequested && waitUs < 3 * config.detection.segmentUs ? waitUs : 0;
}

/** Returns a phrase that must follow the total length of these parts, or '' if it needs none. */
export function describeCaveat(parts: readonly OutagePart[], facts: Facts): string {
  const waitUs = sum(parts, (part) => detectionUs(part, facts));
  const share =
    waitUs === sum(parts, lengthOf) ? 'all within' : `including ${formatSpan(waitUs)} of`;
  return [
    waitUs > 0 && `${share} this model’s detection delay`,
    parts.some((part) => isShortenedFailover(part, facts)) && FAILOVER_CAVEAT,
  ]
    .filter(Boolean)
    .join(', ');
}

export const withCaveat = (figure: string, caveat: string | undefined): string =>
  caveat ? `${figure}, ${caveat}` : figure;
