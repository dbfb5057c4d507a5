/**
 * Facts about a moment, derived from the view and the events independently of the code that
 * generates captions.
 */

import type { QuestionMoment } from '../../../lessons/kit/question.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';

export type RunMoment = Pick<
  QuestionMoment,
  'run' | 'view' | 'group' | 'write' | 'eventsNewestFirst' | 'inspect'
> &
  Partial<Pick<QuestionMoment, 'sliderSteps' | 'position'>>;

export const findNode = ({ view }: RunMoment, id = '') =>
  [...view.hosts, ...view.instances].find((each) => each.id === id);
export const isNodeDown = (moment: RunMoment, id?: string): boolean =>
  ['down', 'lost'].includes(findNode(moment, id)?.state ?? '');
export const isNodeStarting = (moment: RunMoment, id?: string): boolean =>
  ['restarting', 'recovering', 'attaching'].includes(findNode(moment, id)?.state ?? '');
export const isNodeAlive = (moment: RunMoment, id?: string): boolean => {
  const found = findNode(moment, id);
  return found !== undefined && ['up', 'open'].includes(found.state) && !found.isolated;
};

/**
 * Returns the group's six current member segments, excluding replacements that are still being
 * filled.
 */
export const memberSegments = ({ group }: RunMoment) =>
  group.places.flatMap(({ segment }) => group.segments.filter(({ id }) => id === segment));
/** A node that restarts after losing its disk is up, but its segment is not. */
export const isSegmentLive = (
  moment: RunMoment,
  { host, state, simulated }: SegmentView,
): boolean =>
  isNodeAlive(moment, host) &&
  !['absent', 'retired', 'down'].includes(state) &&
  simulated !== 'disk-failure';
export const countLiveSegments = (moment: RunMoment): number =>
  moment.group.places.filter(
    ({ segment, struck }) =>
      !struck &&
      moment.group.segments.some((each) => each.id === segment && isSegmentLive(moment, each)),
  ).length;

export const activeWriters = ({ view }: RunMoment) =>
  view.instances.filter(
    ({ role, state, isolated }) => role === 'writer' && state === 'open' && !isolated,
  );
export const isWriterActive = (moment: RunMoment, id: string): boolean =>
  activeWriters(moment).some((each) => each.id === id);

/** Yields the notes of one type, newest first. It is lazy, because old events may need a replay. */
function* eachNoteOfType<Type extends AuroraNote['type']>(moment: RunMoment, type: Type) {
  for (const { notes } of moment.eventsNewestFirst())
    for (const note of notes) if (note.type === type) yield note as NoteOf<Type>;
}
export const notesNewestFirst = ({ eventsNewestFirst }: RunMoment) =>
  [...eventsNewestFirst()].flatMap((event) => event.notes);
export const notesOfType = <Type extends AuroraNote['type']>(moment: RunMoment, type: Type) => [
  ...eachNoteOfType(moment, type),
];
export function hasNote<Type extends AuroraNote['type']>(
  moment: RunMoment,
  type: Type,
  matches: (note: NoteOf<Type>) => boolean | undefined,
): boolean {
  for (const note of eachNoteOfType(moment, type)) if (matches(note)) return true;
  return false;
}
export function lastNoteOfType<Type extends AuroraNote['type']>(moment: RunMoment, type: Type) {
  const [last] = eachNoteOfType(moment, type);
  return last;
}
export const batchesSentForWrite = (moment: RunMoment) =>
  notesOfType(moment, 'batch-sent').filter(
    (note) => note.last >= (moment.write?.records[0] ?? Infinity),
  );

/** True if a client is waiting for a reply. */
export const isClientWaiting = ({ view }: RunMoment): boolean =>
  view.clients.some(({ waitingSinceUs }) => waitingSinceUs !== null);

/** With an unsafe quorum, the recovered VDL can pass over records that recovery did not find. */
export const wasAnnulled = ({ view: { volume } }: RunMoment, lsn: number): boolean =>
  volume.ranges.some(
    ({ above, upTo }, i) => Math.max(...(volume.groupTails?.[i] ?? [above])) < lsn && lsn <= upTo,
  );

/**
 * True if every commit that was acknowledged to a client is at or below the VDL and has not been
 * truncated.
 */
export const areAllCommitsPreserved = (moment: RunMoment): boolean =>
  notesOfType(moment, 'commit-returned').every(
    ({ lsn }) => lsn <= moment.view.volume.vdl && !wasAnnulled(moment, lsn),
  ) && moment.view.groups.every(({ segments, pgcl }) => segments.some(({ scl }) => scl >= pgcl));

export const hostOfSegment = ({ view }: RunMoment, segment: string) =>
  view.groups.flatMap(({ segments }) => segments).find(({ id }) => id === segment)?.host;

/** Returns the number of segments that can exchange messages with instance `id`. */
export const countSegmentsReachableFrom = (moment: RunMoment, id: string): number =>
  memberSegments(moment).filter(({ host }) => {
    const cut = [
      ...(findNode(moment, id)?.cutFrom ?? []),
      ...(findNode(moment, host)?.cutFrom ?? []),
    ];
    return isNodeAlive(moment, host) && !cut.includes(id) && !cut.includes(host);
  }).length;

export const pendingReplacements = ({ group }: RunMoment) =>
  group.places.flatMap(({ replacement, segment }) =>
    replacement ? [{ ...replacement, old: segment.replace(/.*@/, '') }] : [],
  );
export const areZoneHostsDown = (moment: RunMoment, az?: string): boolean =>
  moment.view.hosts.every((host) => host.az !== az || isNodeDown(moment, host.id));

/** Returns the number of member segments that have the latest write. */
export const countSegmentsWithWrite = (moment: RunMoment): number =>
  memberSegments(moment).filter(({ scl }) => scl >= (moment.write?.commitLsn ?? Infinity)).length;
