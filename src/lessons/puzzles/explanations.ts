/**
 * Says why an attempt solved a puzzle, or why it did not. A puzzle has many solutions, so each
 * sentence is built from the attempt's own run.
 */

import type { NoteOf, NoteType } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import { findHostView, findInstanceView, isUp } from '../../status/components/nodes.ts';
import { formatList, plural, spellCount, spellNumber } from '../../text/format.ts';
import { formatDuration } from '../../text/time.ts';
import { type Attempt, isSlowedBy } from './puzzle.ts';

const WRITE_QUORUM = 4;

const notesOf = <T extends NoteType>({ notes }: Attempt, type: T): readonly NoteOf<T>[] =>
  notes.filter((note): note is NoteOf<T> => note.type === type);

const listGroups = (groups: readonly GroupView[]): string =>
  formatList(groups.map(({ id }) => `PG ${id}`));

/** Returns the storage node of a segment or, if its group no longer lists it, the segment's own ID. */
const hostOf = ({ groups }: ClusterView, segment: string): string =>
  groups.flatMap(({ segments }) => segments).find(({ id }) => id === segment)?.host ?? segment;

export function explainStalledCommits({ view }: Attempt, isSolved: boolean): string {
  const stalled = view.groups.filter(({ writesOk }) => !writesOk);
  const fewest = Math.min(...view.groups.map(({ healthy }) => healthy));
  if (stalled.length === 0)
    return `Every protection group still has at least ${fewest} of 6 segments, and a write quorum needs 4.`;
  const killed = formatList(view.hosts.filter((host) => !isUp(host)).map(({ id }) => id));
  const cause = `${killed} share ${listGroups(stalled)}, and ${fewest} of 6 segments are no write quorum.`;
  return isSolved
    ? `${cause} Commits return in LSN order, so all later ones wait.`
    : `${cause} But no commit has waited for half a second.`;
}

export function explainRestoredQuorum(attempt: Attempt, isSolved: boolean): string {
  const { view } = attempt;
  const [group] = view.groups;
  if (!group?.writesOk)
    return `There is no write quorum, with ${spellCount(group?.healthy ?? 0, 'segment')} available.`;
  if (!isSolved) return 'There is a write quorum again, but no row has been committed.';
  const rebuilt = new Set(notesOf(attempt, 'copied').map(({ segment }) => hostOf(view, segment)));
  return rebuilt.size > 0
    ? `A read quorum survived, so ${formatList([...rebuilt])} could copy the data. That restored the write quorum (4 of 6).`
    : `The protection group has ${spellCount(group.healthy, 'segment')} available, which is a write quorum again.`;
}

export function explainReplicaLag({ view, acts }: Attempt, isSolved: boolean): string {
  const lag = formatDuration(findInstanceView(view, 'R1')?.lagUs ?? 0);
  if (!isSolved) return `R1’s replica lag was last measured at ${lag}.`;
  const cause = isSlowedBy(acts, INITIAL_WRITER_ID) ? 'The slow writer’s' : 'The writer’s';
  return `${cause} redo stream is R1’s only source of new commits, and R1 applied it ${lag} late.`;
}

export function explainTruncation(attempt: Attempt, isSolved: boolean): string {
  const recoveries = notesOf(attempt, 'recovery-points');
  const recovery = recoveries.findLast(({ annulled }) => !isSolved || annulled === 3);
  if (!recovery) return 'No crash recovery has run. It starts when a killed writer restarts.';
  const { vcl, vdl, annulled } = recovery;
  if (annulled === 0) return 'Recovery found no record beyond a gap, so it truncated none.';
  const records = spellCount(annulled, 'record');
  if (!isSolved) return `Recovery truncated ${records}, not three.`;
  return vcl === vdl
    ? `Recovery found a gap in the log after LSN ${vdl}, so it truncated the ${records} stored beyond it.`
    : `The last complete mini-transaction ended at LSN ${vdl}, so recovery truncated the ${records} after it.`;
}

export const slowNodesOf = ({ hosts }: ClusterView): readonly string[] =>
  hosts.filter((host) => host.slow && isUp(host)).map(({ id }) => id);

export function explainCommitLatency(attempt: Attempt): string {
  const { view } = attempt;
  const waits = notesOf(attempt, 'commit-returned').map(({ waitedUs }) => waitedUs);
  const p99Us = waits.sort((a, b) => a - b)[Math.ceil(0.99 * waits.length) - 1];
  if (p99Us === undefined) return 'No commit has returned.';
  const isFast = (id: string): boolean =>
    view.hosts.some((host) => host.id === id && isUp(host) && !host.slow);
  const slowed = view.groups.filter(
    ({ segments }) => segments.filter(({ host }) => isFast(host)).length < WRITE_QUORUM,
  );
  const cause =
    slowed.length === 0
      ? `Every protection group has a write quorum without ${formatList(slowNodesOf(view))}.`
      : `${listGroups(slowed)} ${plural(slowed.length, 'has', 'have')} fewer than ${spellNumber(WRITE_QUORUM)} fast segments, so commits wait for a slow node.`;
  return `${cause} The p99 was ${formatDuration(p99Us)}.`;
}

/** Explains how the segment on C1 caught up. */
export function explainGossip(attempt: Attempt, isSolved: boolean): string {
  const { view } = attempt;
  if (!isSolved && findHostView(view, 'C1')?.state !== 'up')
    return 'C1 is down, so it receives nothing.';
  if (!isSolved) return 'C1 is running, but no peer that it can reach has sent it the rows.';
  const sourceOf = (host: string): string | undefined =>
    notesOf(attempt, 'gossip-filled')
      .filter(({ segment }) => hostOf(view, segment) === host)
      .map(({ peer }) => hostOf(view, peer))[0];
  const peer = sourceOf('C1');
  if (!peer) return 'C1 received nothing by gossip, but no other segment has a newer record.';
  const origin = sourceOf(peer);
  const route = origin ? `from ${origin} to ${peer}, and from there` : `from ${peer}`;
  return `Gossip carried the missing records ${route} to C1. Segments need no writer to catch up.`;
}
