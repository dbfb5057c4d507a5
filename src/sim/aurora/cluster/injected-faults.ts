import type { ActorId } from '../../engine/effect.ts';
import type { OutgoingMessage } from '../../engine/model.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/keyed-random.ts';
import type { Micros } from '../../engine/time.ts';
import type { FaultSimulationMessage, SimulatedFault } from '../messages/messages-faults.ts';
import type { FaultNote } from '../notes/notes-faults.ts';

/** A simulated fault while it lasts. */
export interface ActiveFault {
  readonly fault: SimulatedFault;
  readonly affected: ReadonlySet<ActorId>;
  readonly untilUs: Micros;
}

const INJECTED_FAULT_SALT = 23;
/** What a writer sends to replicas. Their reads of storage go on, and one that is promoted is one no more. */
const WRITER_TO_REPLICA_TYPES = ['STREAM', 'ATTACHED', 'RESUMED', 'FALLEN_BEHIND', 'FORWARDED'];

/** Why a message is lost to a simulated fault, or how much longer it takes. */
export function sampleFaultLossOrDelay(
  faults: readonly ActiveFault[],
  envelope: OutgoingMessage,
): string | Micros {
  const { to, message, lossRandom } = envelope;
  let extraDelayUs = 0;
  for (const [i, { fault, affected }] of faults.entries()) {
    if (
      !affected.has(to) ||
      (fault.is === 'replica-failure' && !WRITER_TO_REPLICA_TYPES.includes(message.type))
    )
      continue;
    const random = deriveRandom(lossRandom, INJECTED_FAULT_SALT + i);
    if (randomIntBelow(random, 1_000_000) < fault.lossPpm) return `a fault was injected at ${to}`;
    const [fromUs, toUs] = fault.delayUs;
    extraDelayUs +=
      fromUs + randomIntBelow(deriveRandom(random, INJECTED_FAULT_SALT), toUs - fromUs + 1);
  }
  return extraDelayUs;
}

/** The gravest fault that meets one of these. */
export function worstFaultAffecting(
  faults: readonly ActiveFault[],
  ids: readonly ActorId[],
): { readonly simulated?: SimulatedFault['is'] } {
  if (faults.length === 0) return {};
  const kinds = faults
    .filter(({ affected }) => ids.some((id) => affected.has(id)))
    .map((l) => l.fault.is);
  const simulated = kinds.includes('disk-failure') ? 'disk-failure' : kinds[0];
  return simulated ? { simulated } : {};
}

/** The faults that last after one has begun or ended, and the note of it. */
export function updateActiveFaults(
  before: readonly ActiveFault[],
  { fault, untilUs, on }: FaultSimulationMessage,
): readonly [readonly ActiveFault[], FaultNote] {
  const { is, targets, forUs } = fault;
  const faults = on
    ? [...before, { fault, affected: new Set(targets), untilUs }]
    : before.filter((each) => each.fault !== fault);
  const failing = faults.flatMap((each) =>
    each.fault.is === 'disk-failure' ? each.fault.targets : [],
  );
  const state = on ? 'begun' : 'over';
  return [faults, { type: 'simulated-fault', is, state, targets, forUs, failing }];
}
