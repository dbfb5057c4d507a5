/** Finds which of a storage node's eight steps (SIGMOD'17 Figure 4) a segment has just run. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { formatCount } from '../../../text/format.ts';
import type { StepRun } from '../interior-model.ts';

function describeStep(note: AuroraNote, { segments }: GroupView): Omit<StepRun, 'atUs'> | null {
  const run = (steps: readonly number[], ...wordings: string[]) => ({ steps, wordings });
  const records = (count: number) => formatCount(count, 'record');
  const peer = ('peer' in note && segments.find(({ id }) => id === note.peer)?.host) || 'a peer';
  switch (note.type) {
    case 'received':
      return { ...run([1], `queued ${records(note.count)} in memory`, 'queued'), lsns: note };
    case 'persisted': {
      const wrote = `wrote ${records(note.count)}`;
      return { ...run([2, 3], `${wrote} to disk, and sent an ack`, wrote, 'acked'), lsns: note };
    }
    case 'page-answered': {
      const sent = `sent page ${note.page} to ${note.instance}`;
      const applied = `applied ${records(note.applied)}, and ${sent}`;
      return { ...run([], note.applied > 0 ? applied : sent, sent), page: note.page };
    }
    case 'gap-found':
      return run([2, 3], `found a gap after LSN ${note.after}`, 'found a gap');
    case 'gossip-asked':
      return run([4], `compares its log with that of ${peer}`, `asks ${peer}`);
    case 'gossip-filled': {
      const got = `got ${note.byBlocks ? 'whole pages' : records(note.count)} from ${peer}`;
      return { ...run([4], got, `from ${peer}`), lsns: note };
    }
    case 'coalesced': {
      const merged = `coalesced ${records(note.records)}`;
      const whole = `${merged} into a new version of page ${note.page}`;
      return { ...run([5], whole, merged, 'coalesced'), page: note.page };
    }
    case 'staged':
      return { ...run([6], `sent ${records(note.count)} to S3`, 'sent to S3'), lsns: note };
    case 'collected': {
      const dropped = `cleaned up ${records(note.records)}`;
      const lsns = { first: 0, last: note.floor };
      return { ...run([7], `${dropped} that no read needs`, dropped, 'cleaned up'), lsns };
    }
    case 'scrubbed': {
      const verified = `verified ${formatCount(note.blocks, 'checksum')}`;
      return note.bad > 0 ? null : run([8], verified, 'verified');
    }
    case 'block-bad': {
      const failed = `page ${note.page} failed its checksum`;
      return { ...run(note.found === 'scrub' ? [8] : [], failed, 'bad checksum'), page: note.page };
    }
    case 'block-repaired': {
      const repaired = `repaired page ${note.page}`;
      return { ...run([8], `${repaired} with a copy from ${peer}`, repaired), page: note.page };
    }
    default:
      return null;
  }
}

/** Yields the steps that a segment has run since its node last started, newest first. */
export function* recentSteps(
  events: readonly AuroraEvent[],
  group: GroupView,
  segment: string,
): Generator<StepRun, void> {
  const isOwn = (note: AuroraNote): boolean => 'segment' in note && note.segment === segment;
  for (const { notes, timeUs } of events)
    for (const note of notes.filter(isOwn).reverse()) {
      if (note.type === 'segment-state' && note.state === 'down') return;
      const run = describeStep(note, group);
      if (run) yield { ...run, atUs: timeUs };
    }
}
