import { findMergedReplies } from '../../../analysis/recovery/merged-replies.ts';
import { liveAttempt, readRecoveryHistory } from '../../../analysis/recovery/recovery-history.ts';
import {
  followWrite,
  startWrite,
  type WriteLifecycle,
} from '../../../analysis/requests/write/write-lifecycle.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { MergedReplies } from '../../../status/components/durable-lsn.ts';
import {
  currentWriter,
  findHostView,
  findRecoveringInstance,
} from '../../../status/components/nodes.ts';
import { hasNote } from '../../kit/pause-conditions.ts';
import type { QuestionMoment } from '../../kit/question.ts';

/** What recovery has found out about the followed protection group. */
export interface RecoveryProgress {
  /** The instance that had the volume open before the crash. */
  readonly oldWriter: string;
  /** The segments that have replied, from the highest SCL to the lowest. */
  readonly replies: readonly SegmentView[];
  readonly silent: readonly SegmentView[];
  readonly readQuorum: number;
  readonly writeQuorum: number;
  readonly hasReadQuorum: boolean;
  /** Null until recovery has recomputed the VCL and the VDL. */
  readonly points: { readonly vcl: Lsn; readonly vdl: Lsn } | null;
  /** Null unless merging the replies kept more of the log than their highest SCL covers. */
  readonly merged: MergedReplies | null;
  /** The last record that a writer has issued. */
  readonly lastLsn: Lsn | null;
  /** The end of an earlier recovery's annulled range, if the old writer's VDL was still there. */
  readonly skippedTo: Lsn | null;
  /** Returns the nodes that have saved a matching range of records, even if it was truncated later. */
  hostsWith(matches: (range: { readonly first: Lsn; readonly last: Lsn }) => boolean): string[];
}

/**
 * Returns the progress from the writer's crash until the next writer issues its first redo record,
 * and null at other times.
 */
export function recoveryProgressAt(moment: QuestionMoment): RecoveryProgress | null {
  const { view, group } = moment;
  const { allocated, ranges } = view.volume;
  const hasWritten = allocated > (ranges.at(-1)?.upTo ?? -1);
  const isOpen = currentWriter(view)?.state === 'open' && !findRecoveringInstance(view);
  if (isOpen && hasWritten) return null;
  const history = readRecoveryHistory(moment.eventsNewestFirst());
  const attempt = liveAttempt(view, history);
  const before = attempt?.oldWriter ?? history.writer;
  const replies = attempt?.replies.filter((reply) => reply.group === group.id) ?? [];
  const hasReplied = ({ id }: SegmentView) => replies.some(({ segment }) => segment === id);
  return {
    oldWriter: before.id ?? view.instances[0]?.id ?? view.endpoint.writer,
    replies: group.segments.filter(hasReplied).sort((a, b) => b.scl - a.scl),
    silent: group.segments.filter((segment) => !hasReplied(segment)),
    readQuorum: minQuorumSize(group.read),
    writeQuorum: minQuorumSize(group.write),
    hasReadQuorum: replies.at(-1)?.hasReadQuorum ?? false,
    points: attempt?.points ?? null,
    merged: findMergedReplies(view, { ...history, attempt }),
    lastLsn: history.records.at(-1)?.lsn ?? null,
    skippedTo: ranges.find(({ upTo }) => upTo === before.vdl)?.upTo ?? null,
    hostsWith: (matches) =>
      group.segments
        .filter(({ id }) => history.stored.some((note) => note.segment === id && matches(note)))
        .map(({ host }) => host),
  };
}

/**
 * Returns the time from the original writer's crash until `successor` opened the volume, or null if
 * there was no such failover.
 */
export function failoverDurationUs(
  { run, view, eventsNewestFirst }: QuestionMoment,
  successor: string,
): Micros | null {
  for (const event of eventsNewestFirst()) {
    if (!hasNote(event, 'volume-opened', ({ instance }) => instance === successor)) continue;
    const { timeUs } = event;
    const crashes = run.interventions.filter(
      ({ at, act }) => act.op === 'crash' && at.timeUs < timeUs,
    );
    const [crash, another] = crashes.filter(
      ({ act }) => act.op === 'crash' && !findHostView(view, act.target),
    );
    // After an earlier crash or a second instance's, the time would not measure a single failover.
    return crash && crash === crashes[0] && !another ? timeUs - crash.at.timeUs : null;
  }
  return null;
}

/**
 * Returns the write that logged the latest commit record. `moment.write` may already be the
 * client's next write.
 */
export function lastCommitWrite({ eventsNewestFirst }: QuestionMoment): WriteLifecycle | null {
  const later: AuroraEvent[] = [];
  let hasCommit = false;
  for (const event of eventsNewestFirst()) {
    hasCommit ||= hasNote(event, 'commit-queued');
    const write = hasCommit && startWrite(event);
    if (write) return later.reduceRight((each, next) => followWrite(each, next), write);
    later.push(event);
  }
  return null;
}

/** Returns the latest commit record, whether or not it reached a segment. */
export function lastCommit({
  eventsNewestFirst,
}: QuestionMoment): { readonly lsn: Lsn; readonly isConfirmed: boolean } | null {
  const confirmed = new Set<Lsn>();
  for (const { notes } of eventsNewestFirst())
    for (const note of notes.toReversed()) {
      if (note.type === 'commit-returned') confirmed.add(note.lsn);
      if (note.type === 'commit-queued')
        return { lsn: note.lsn, isConfirmed: confirmed.has(note.lsn) };
    }
  return null;
}
