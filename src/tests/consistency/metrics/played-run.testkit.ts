/** A run that grows act by act, and keeps what is needed to return to any of its moments. */

import type { Account } from '../../../analysis/account/account.ts';
import { RunRecording } from '../../../analysis/account/run-recording.ts';
import type { RunSource } from '../../../analysis/spacetime/excerpt/scope.ts';
import { isOwnWrite } from '../../../analysis/writes/indexed-write.ts';
import { WriteIndex } from '../../../analysis/writes/write-index.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant, type Micros } from '../../../sim/engine/time.ts';

const EVENTS_PER_KEYFRAME = 1_000;

export function startRun(initial: Run) {
  let run = initial;
  const world = createWorld(run);
  const index = new WriteIndex();
  let recording = RunRecording.start(run, world);
  const events: AuroraEvent[] = [];
  const owns = [{ us: 0, own: index.own }];
  const keyframes = [world.save()];
  const forkAt = (test: (keyframe: (typeof keyframes)[number]) => boolean) => {
    const fork = world.fork([]);
    fork.reschedule(run.interventions);
    fork.restore(keyframes.findLast(test) ?? keyframes[0]!);
    return fork;
  };
  const source: RunSource = {
    run: () => run,
    forkBeforeAct: (actIndex) => forkAt(({ applied }) => applied <= actIndex),
  };
  const accountAt = (us: Micros): Account => recording.accountAt(endOfInstant(us));
  return {
    world,
    index,
    events,
    source,
    accountAt,
    addAct(act: Act): void {
      run = { ...run, interventions: [...run.interventions, { at: world.position, act }] };
      world.reschedule(run.interventions);
      recording = recording.forkFor(run);
    },
    /** Yields each event while the world is still in the state that the event has left. */
    *playTo(untilUs: Micros): Iterable<AuroraEvent> {
      for (const event of world.runUntil(untilUs)) {
        index.read(event);
        recording.read(event, world, index);
        if (index.changed.some(isOwnWrite)) owns.push({ us: event.timeUs, own: index.own });
        events.push(event);
        if (event.count % EVENTS_PER_KEYFRAME === 0) keyframes.push(world.save());
        yield event;
      }
      world.advanceClock(untilUs);
    },
    accountNow(): Account {
      recording.markReached(endOfInstant(world.position.timeUs));
      return accountAt(world.position.timeUs);
    },
    worldAt(us: Micros) {
      const fork = forkAt(({ position }) => position.timeUs <= us);
      while (fork.hasEventBy(endOfInstant(us))) fork.step();
      return fork;
    },
    ownWritesAt: (us: Micros) => owns.findLast((each) => each.us <= us)!.own,
  };
}

export type PlayedRun = ReturnType<typeof startRun>;
