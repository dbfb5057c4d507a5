import { range } from 'd3-array';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { currentMembership } from '../../../sim/aurora/control/repair-state.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import {
  getControlPlane,
  getCurrentWriter,
  getSegment,
  getStorageNode,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import {
  countSlotsWhere,
  type Membership,
  membersOf,
  writeQuorumOf,
} from '../../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { Micros } from '../../../sim/engine/time.ts';

/** A copy of a run, on which a probe can act without changing the original. */
export class RunCopy {
  world: World;
  /** The statements that clients have sent since the copy was made. */
  readonly statements = new Set<Statement>();

  constructor(original: World) {
    this.world = original.fork([]);
  }

  get nowUs(): Micros {
    return this.world.position.timeUs;
  }

  act(...acts: readonly Act[]): this {
    const at = this.world.position;
    this.world = this.world.fork(acts.map((act) => ({ at, act })));
    this.run(0);
    return this;
  }

  /** Without the workload, a probe's write waits behind no later one, and long waits are cheap. */
  stopWorkload(): this {
    const { workload } = this.world.network.cluster.config;
    return this.act({ op: 'workload', workload: { ...workload, on: false } });
  }

  /** Runs for `us`. Stops early, and returns true, at an event that passes the test. */
  run(us: Micros, test?: (event: AuroraEvent) => boolean): boolean {
    const untilUs = this.nowUs + us;
    for (const event of this.world.runUntil(untilUs)) {
      const { message } = event.envelope;
      if (message.type === 'QUERY') this.statements.add(message.statement);
      if (test?.(event)) return true;
    }
    this.world.advanceClock(untilUs);
    return false;
  }
}

export const groupIds = (world: World): readonly number[] =>
  [...getCurrentWriter(world).context.groups].map(({ id }) => id);

/** Repair goes on without a writer, whose list of members then goes out of date. */
export function membershipOf(world: World, group: number): Membership {
  const { state, context } = getCurrentWriter(world);
  const isConnected = state === 'open' && !world.network.isolated.includes(context.id);
  const known = isConnected && context.groups.at(group)?.membership;
  return known || currentMembership(getControlPlane(world).context.repair, group);
}

export const segmentsOf = (world: World, group: number) =>
  membersOf(membershipOf(world, group)).map((id) => getSegment(world, id));

/** With `needsLinks`, a copy must also have both of its links to the writer. */
function isUsable(world: World, id: SegmentId, needsLinks: boolean): boolean {
  const { isolated, blocked } = world.network;
  const {
    state,
    context: { host },
  } = getSegment(world, id);
  const isCut = blocked.some(({ from, to }) =>
    [host, getCurrentWriter(world).context.id].every((end) => end === from || end === to),
  );
  if (needsLinks && isCut) return false;
  const isUp = getStorageNode(world, host).state === 'up';
  return isUp && !isolated.includes(host) && !['absent', 'retired', 'down'].includes(state);
}

/** Counts the group's copies on running nodes that are not isolated. */
export function countCopies(world: World, group: number, isStrict = false): number {
  const membership = membershipOf(world, group);
  return countSlotsWhere(
    membership,
    (id) =>
      isUsable(world, id, isStrict) &&
      (!isStrict || membership.places.some(({ member }) => member === id)),
  );
}

/** Gossip can bring redo to a copy that the writer cannot send to, but an ack has no other route. */
export function hasWriteQuorum(world: World, group: number): boolean {
  const canAck = (id: SegmentId): boolean =>
    !world.network.blocked.some(
      ({ from, to }) =>
        from === getSegment(world, id).context.host && to === getCurrentWriter(world).context.id,
    );
  return satisfiesQuorum(
    writeQuorumOf(membershipOf(world, group)),
    (id) => isUsable(world, id, false) && canAck(id),
  );
}

/** A sentence may leave out a node with a cut link to the writer, and a copy that has yet to join. */
export const trueCounts = (world: World, group: number): readonly number[] =>
  range(countCopies(world, group, true), countCopies(world, group) + 1);
