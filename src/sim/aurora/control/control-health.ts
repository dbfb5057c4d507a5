/**
 * An open writer reports storage nodes that stop acknowledging. Without one, the control plane checks them itself.
 * Otherwise a group that is down to a read quorum would never be repaired, and recovery needs a write quorum
 * (SIGMOD'17 §2.1; the health checks are a protocol choice).
 */
import {
  arm,
  type Delivery,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import { playsBy } from '../settings/engine-version.ts';
import { CONTROL, type HostId, hostOfSegment, type SegmentId } from '../volume/topology.ts';
import { type Control, isZoneAvailableFor } from './control-state.ts';
import { want } from './control-suspects.ts';
import { membershipsIn, workIn } from './control-work.ts';

/** A node is asked this many times before it is suspected, so that one lost message does not start a repair. */
const ATTEMPTS = 5;

function lacksWriter(control: Control): boolean {
  const { failover, volumeEpoch, endpointEpoch, writer } = control;
  const isFailingOver = failover !== null && failover.phase !== 'reconnecting';
  return isFailingOver || volumeEpoch !== endpointEpoch || !isZoneAvailableFor(control, writer);
}

/** Members that are not being replaced already. */
const unsuspectedMembers = ({ repair }: Control): readonly SegmentId[] =>
  membershipsIn(repair).flatMap(({ group, places }) => {
    const replacements = workIn(repair, group)?.replacements ?? [];
    return places
      .map(({ member }) => member)
      .filter((id) => !replacements.some(({ segment }) => segment === id));
  });

const hostOf = ({ repair }: Control, segment: SegmentId): HostId =>
  hostOfSegment(repair.settings.hostsPerZone, segment);

/** Adds the start of health checks to a rule's outcome, if they are needed and not running. */
export function withHealthChecks([control, effects]: RuleResult<Control>): RuleResult<Control> {
  const isDue =
    control.healthCheck === null &&
    control.detection.on &&
    playsBy(control.repair.settings.engine, 'repair needs no writer') &&
    lacksWriter(control);
  if (!isDue) return [control, effects];
  const [next, checkEffects] = beginCheck(control);
  return [next, [...effects, ...checkEffects]];
}

function beginCheck(control: Control): RuleResult<Control> {
  const hosts = new Set(unsuspectedMembers(control).map((id) => hostOf(control, id)));
  return sendHealthChecks(control, [...hosts], 1);
}

function sendHealthChecks(
  control: Control,
  silent: readonly HostId[],
  attempt: number,
): RuleResult<Control> {
  const intervalUs: Micros = Math.ceil(control.detection.segmentUs / ATTEMPTS);
  const effects: Effect[] = silent.map((host) => send(host, signal('HEALTH_CHECK')));
  effects.push(arm('health check', intervalUs, signal('HEALTH_CHECK_DUE')));
  return [{ ...control, healthCheck: { silent, attempt } }, effects];
}

/** A storage node has replied. */
export function healthy(control: Control, { from }: Delivery): RuleResult<Control> {
  const check = control.healthCheck;
  if (check === null) return [control, NO_EFFECTS];
  const silent = check.silent.filter((host) => host !== from);
  return [{ ...control, healthCheck: { ...check, silent } }, NO_EFFECTS];
}

/** Asks the silent nodes again. After the last attempt, their segments are replaced and the next check begins. */
export function healthCheckDue(control: Control): RuleResult<Control> {
  const check = control.healthCheck;
  if (check === null || !lacksWriter(control))
    return [{ ...control, healthCheck: null }, NO_EFFECTS];
  if (check.attempt < ATTEMPTS) return sendHealthChecks(control, check.silent, check.attempt + 1);
  const segments = unsuspectedMembers(control).filter((id) =>
    check.silent.includes(hostOf(control, id)),
  );
  return withHealthChecks(want({ ...control, healthCheck: null }, segments, 'suspected', CONTROL));
}
