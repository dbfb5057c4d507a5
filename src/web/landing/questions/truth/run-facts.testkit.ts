/** Facts about a moment, derived from the view and the events without the code that writes the captions. */

import type { QuestionMoment } from '../../../../lessons/questions/question.ts';
import type { AuroraNote, NoteOf } from '../../../../sim/aurora/notes/notes.ts';

type Found = RegExpMatchArray;
type Check = (moment: QuestionMoment, found: Found) => boolean;

/** A pattern for a caption, and what must hold when it matches. */
export type Fact = readonly [RegExp, Check];

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
export const count = (word = ''): number =>
  /^\d/.test(word) ? Number(word.replace(/,/g, '')) : NUMBERS.indexOf(word.toLowerCase());

/** The id of an instance that a caption may name by its role. */
export const named = (who = ''): string => (who === 'The writer' ? 'W' : who);

export const findNode = ({ view }: QuestionMoment, id = '') =>
  [...view.hosts, ...view.instances].find((each) => each.id === (id === 'writer' ? 'W' : id));
export const dead = (moment: QuestionMoment, id?: string): boolean =>
  ['down', 'lost'].includes(findNode(moment, id)?.state ?? '');
export const starts = (moment: QuestionMoment, id?: string): boolean =>
  ['restarting', 'recovering', 'attaching'].includes(findNode(moment, id)?.state ?? '');
export const alive = (moment: QuestionMoment, id?: string): boolean => {
  const found = findNode(moment, id);
  return found !== undefined && ['up', 'open'].includes(found.state) && !found.isolated;
};

/** The six copies that count; one that is to take a place over does not yet. */
export const six = ({ group }: QuestionMoment) =>
  group.places.flatMap(({ segment }) => group.segments.filter(({ id }) => id === segment));
export const living = (moment: QuestionMoment): number =>
  six(moment).filter(({ host }) => alive(moment, host)).length;

export const writers = ({ view }: QuestionMoment) =>
  view.instances.filter(
    ({ role, state, isolated }) => role === 'writer' && state === 'open' && !isolated,
  );
export const writes = (moment: QuestionMoment, id: string): boolean =>
  writers(moment).some((each) => each.id === id);

export const notes = ({ eventsNewestFirst }: QuestionMoment) =>
  [...eventsNewestFirst()].flatMap((event) => event.notes);
export const last = <Type extends AuroraNote['type']>(moment: QuestionMoment, type: Type) =>
  notes(moment).find((note): note is NoteOf<Type> => note.type === type);
export const sentFor = (moment: QuestionMoment) =>
  notes(moment).filter(
    (note) => note.type === 'batch-sent' && note.last >= (moment.write?.records[0] ?? Infinity),
  );

/** True if a client is waiting for a reply. */
export const waits = ({ view }: QuestionMoment): boolean =>
  view.clients.some(({ waitingSinceUs }) => waitingSinceUs !== null);

/** Every change that a client heard is committed is still in the log. */
export const keepsAll = (moment: QuestionMoment): boolean => {
  const { vdl, ranges } = moment.view.volume;
  return notes(moment).every(
    (note) =>
      note.type !== 'commit-returned' ||
      (note.lsn <= vdl && !ranges.some(({ above, upTo }) => note.lsn > above && note.lsn <= upTo)),
  );
};

export const hostOf = ({ view }: QuestionMoment, segment: string) =>
  view.groups.flatMap(({ segments }) => segments).find(({ id }) => id === segment)?.host;

/** Whether a machine has answered with a page, and had to put changes on it, or none. */
export const hasMade = (moment: QuestionMoment, id = '', isBuilt: boolean): boolean =>
  notes(moment).some(
    (note) =>
      note.type === 'page-base' &&
      hostOf(moment, note.segment) === id &&
      note.records.length > 0 === isBuilt,
  );

/** The number of segments that can exchange messages with an instance. */
export const reachedBy = (moment: QuestionMoment, id: string): number =>
  six(moment).filter(({ host }) => {
    const cut = [
      ...(findNode(moment, id)?.cutFrom ?? []),
      ...(findNode(moment, host)?.cutFrom ?? []),
    ];
    return alive(moment, host) && !cut.includes(id) && !cut.includes(host);
  }).length;

export const replacements = ({ group }: QuestionMoment) =>
  group.places.flatMap(({ replacement, segment }) =>
    replacement ? [{ ...replacement, old: segment.replace(/.*@/, '') }] : [],
  );
export const zoneOff = (moment: QuestionMoment, az?: string): boolean =>
  moment.view.hosts.every((host) => host.az !== az || dead(moment, host.id));
export const canWrite = (moment: QuestionMoment): boolean =>
  writers(moment).length === 1 && living(moment) >= 4;

/** Copies that have the newest write. */
export const holders = (moment: QuestionMoment): number =>
  six(moment).filter(({ scl }) => scl >= (moment.write?.commitLsn ?? 0)).length;

/** The node and instance names in a text. */
export const namesIn = (text = ''): readonly string[] => text.match(/\b[A-CR]\d\b/g) ?? [];
