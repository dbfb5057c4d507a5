import type { ActorId } from '../../engine/effect.ts';
import type { OutgoingMessage } from '../../engine/model.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/chance.ts';
import type { Micros } from '../../engine/time.ts';
import type { SimulatedFault, Simulation } from '../messages/messages-faults.ts';
import type { FaultNote } from '../notes/notes-faults.ts';

/** A simulated fault while it lasts. */
export interface Lasting {
  readonly fault: SimulatedFault;
  readonly meets: ReadonlySet<ActorId>;
  readonly untilUs: Micros;
}

const DRAW = 23;
/** What a writer sends to replicas. Their reads of storage go on, and one that is promoted is one no more. */
const OF_A_WRITER = ['STREAM', 'ATTACHED', 'RESUMED', 'FALLEN_BEHIND', 'FORWARDED'];

/** Why a message is lost to a simulated fault, or how much longer it takes. */
export function hindrance(all: readonly Lasting[], envelope: OutgoingMessage): string | Micros {
  const { to, message, lossRandom } = envelope;
  let longerUs = 0;
  for (const [i, { fault, meets }] of all.entries()) {
    if (!meets.has(to) || (fault.is === 'replica-failure' && !OF_A_WRITER.includes(message.type)))
      continue;
    const random = deriveRandom(lossRandom, DRAW + i);
    if (randomIntBelow(random, 1_000_000) < fault.lossPpm) return `a fault was injected at ${to}`;
    const [fromUs, toUs] = fault.delayUs;
    longerUs += fromUs + randomIntBelow(deriveRandom(random, DRAW), toUs - fromUs + 1);
  }
  return longerUs;
}

/** The gravest fault that meets one of these. */
export function simulatedAt(
  all: readonly Lasting[],
  ids: readonly ActorId[],
): { readonly simulated?: SimulatedFault['is'] } {
  if (all.length === 0) return {};
  const kinds = all.filter(({ meets }) => ids.some((id) => meets.has(id))).map((l) => l.fault.is);
  const simulated = kinds.includes('disk-failure') ? 'disk-failure' : kinds[0];
  return simulated ? { simulated } : {};
}

/** The faults that last after one has begun or ended, and the note of it. */
export function afterSimulation(
  before: readonly Lasting[],
  { fault, untilUs, on }: Simulation,
): readonly [readonly Lasting[], FaultNote] {
  const { is, targets, forUs } = fault;
  const all = on
    ? [...before, { fault, meets: new Set(targets), untilUs }]
    : before.filter((each) => each.fault !== fault);
  const failing = all.flatMap((each) =>
    each.fault.is === 'disk-failure' ? each.fault.targets : [],
  );
  const state = on ? 'begun' : 'over';
  return [all, { type: 'simulated-fault', is, state, targets, forUs, failing }];
}
