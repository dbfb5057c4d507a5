import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { readQuorumOf } from '../../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { parseSegmentId } from '../../../sim/aurora/volume/topology.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { intactSegments, recordedMembership } from '../../writes/disks.ts';
import type { LostCommitCounter } from '../../writes/lost-commit-counter.ts';
import type { WriteOutcomes } from './experience.ts';
import { type Series, valueAt, withChange } from './series.ts';

/** Recovery needs a read quorum, and a segment that has the pages. A node that is down can restart. */
function isRecoverable(world: World, group: GroupId): boolean {
  const intact = intactSegments(world, group);
  const quorum = readQuorumOf(recordedMembership(world, group));
  return (
    intact.some(({ kind }) => kind === 'full') &&
    satisfiesQuorum(quorum, (member) => intact.some(({ id }) => id === member))
  );
}

/** Checks, while a run is simulated, that every confirmed commit survives. */
export class CommitCheck {
  /** The groups that lack a confirmed record or cannot be recovered. Usually there are none. */
  #damaged = new Set<GroupId>();
  #lost: Series<number> = AppendLog.empty();
  #keepsCommits: Series<boolean> = AppendLog.empty();

  copy(): CommitCheck {
    const copy = new CommitCheck();
    copy.#damaged = new Set(this.#damaged);
    copy.#lost = this.#lost;
    copy.#keepsCommits = this.#keepsCommits;
    return copy;
  }

  read(event: AuroraEvent, world: World, counter: LostCommitCounter): void {
    let commitCount = 0;
    for (const note of event.notes) {
      if (note.type === 'commit-returned') commitCount++;
      const groups = this.#groupsToCheck(note);
      if (groups) this.#check(groups, event, world, counter);
    }
    if (commitCount === 0) return;
    const exposed = counter.exposedGroupsOfLast(commitCount);
    this.#check([...this.#damaged, ...exposed], event, world, counter);
  }

  resultAt(until: Position): Pick<WriteOutcomes, 'lost' | 'keepsCommits'> {
    return {
      lost: valueAt(this.#lost, until) ?? 0,
      keepsCommits: valueAt(this.#keepsCommits, until) ?? true,
    };
  }

  /** Returns null if the note cannot change the result. */
  #groupsToCheck(note: AuroraNote): readonly GroupId[] | null {
    switch (note.type) {
      case 'segment-state':
        return [parseSegmentId(note.segment).group];
      case 'membership':
        return [note.group];
      case 'range-recorded':
        return [...this.#damaged];
      // A record whose only copies were destroyed can still be on its way to another disk.
      case 'gossip-filled':
      case 'persisted':
        return this.#damaged.size > 0 ? [parseSegmentId(note.segment).group] : null;
      default:
        return null;
    }
  }

  #check(groups: readonly GroupId[], at: Position, world: World, counter: LostCommitCounter): void {
    for (const group of groups) {
      // A group that is being added has no segments yet, and nothing to lose.
      const holdsData = group < world.network.cluster.config.groups || counter.hasCommitIn(group);
      if (holdsData && (counter.lacksRecords(world, group) || !isRecoverable(world, group)))
        this.#damaged.add(group);
      else this.#damaged.delete(group);
    }
    const lost = counter.count(world, this.#damaged);
    this.#lost = withChange(this.#lost, at, lost);
    this.#keepsCommits = withChange(this.#keepsCommits, at, lost === 0 && this.#damaged.size === 0);
  }
}
