/** Records what requests waited for, from the machines' own states. */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { isSegment } from '../../../sim/aurora/cluster/cluster.ts';
import {
  getCurrentWriter,
  getInstance,
  instanceIds,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import { isApplicationClient } from '../../../sim/database/statements/connections.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { groupIds, hasWriteQuorum } from './run-copy.testkit.ts';

type Obstacle = number | 'writer' | 'acks';

export const groupsWithoutQuorum = (world: World): readonly number[] =>
  groupIds(world).filter((group) => !hasWriteQuorum(world, group));

export class WaitLog {
  /** Every set of groups that have lacked their quorums at one time. */
  readonly failedSets = new Set<string>();
  /** When the workload received the result of each read. */
  readonly readsUs: Micros[] = [];
  readonly #changes: { readonly atUs: Micros; readonly awaited: readonly Obstacle[] }[] = [];
  #failed: readonly number[] = [];
  #isStale = false;

  read({ envelope, notes, timeUs }: AuroraEvent, world: World): void {
    const { to, type, message, lost } = envelope;
    if (
      message.type === 'REPLY' &&
      message.result?.kind === 'rows' &&
      !lost &&
      isApplicationClient(to)
    )
      this.readsUs.push(timeUs);
    this.#isStale ||=
      type === 'INTERVENTION' ||
      (type === 'MEMBERSHIP' && !isSegment(to)) ||
      notes.some(
        (note) =>
          /^(node|instance|epoch|volume|geometry|hydrated)/.test(note.type) ||
          (!isSegment(to) && /^member/.test(note.type)),
      );
    if (world.hasMessageDue()) return;
    if (this.#isStale) {
      this.#failed = groupsWithoutQuorum(world);
      this.failedSets.add(this.#failed.join());
    }
    this.#isStale = false;
    const awaited = this.#findAwaited(world);
    if (awaited.join() !== this.#changes.at(-1)?.awaited.join())
      this.#changes.push({ atUs: timeUs, awaited });
  }

  #findAwaited(world: World): readonly Obstacle[] {
    const { state, context } = getCurrentWriter(world);
    const { id, groups, stuckGroups } = context;
    if (state !== 'open' || world.network.isolated.includes(id)) return ['writer'];
    const reads = instanceIds(world).flatMap((each) => getInstance(world, each).context.reads);
    const needed = this.#failed.filter((group) => {
      const { pgcl = 0, tail = 0 } = groups.at(group)?.points ?? {};
      return pgcl < tail || groups.length === 1 || reads.some((read) => read.group === group);
    });
    return stuckGroups.some((each) => each.writeLossReported) ? [...needed, 'acks'] : needed;
  }

  during({
    fromUs,
    toUs,
  }: {
    readonly fromUs: Micros;
    readonly toUs: Micros;
  }): readonly Obstacle[] {
    return this.#changes
      .filter(({ atUs }, k, all) => atUs <= toUs && (all[k + 1]?.atUs ?? Infinity) >= fromUs)
      .flatMap(({ awaited }) => awaited);
  }

  /** Returns when a request first waited for the group, from `sinceUs` on. */
  firstWaitUs(group: number, sinceUs: Micros): Micros | undefined {
    return this.#changes.find(({ atUs, awaited }) => atUs >= sinceUs && awaited.includes(group))
      ?.atUs;
  }
}
