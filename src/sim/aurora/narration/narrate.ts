import type { AuroraEvent } from '../aurora-happening.ts';
import type { AuroraNote, NoteType } from '../notes/notes.ts';
import { beatOfNote, levelOfNote } from './beats.ts';
import { FAULTS } from './faults.ts';
import { FORWARDING } from './forwarding.ts';
import { GROWTH } from './growth.ts';
import { MEMBERSHIP } from './membership.ts';
import { narrateMessage } from './messages.ts';
import { nameIn } from './name-in.ts';
import { PAGES } from './pages.ts';
import { RECOVERY } from './recovery.ts';
import { completeRefs } from './refs.ts';
import { REPLICAS } from './replicas.ts';
import { SQL } from './sql.ts';
import { STORAGE } from './storage.ts';
import type { Lookups, NarrationLine, NoteDescription, NoteMap, Setting, Tellers } from './told.ts';
import { UPKEEP } from './upkeep.ts';
import { WRITE_PATH } from './write-path.ts';

/** One teller for every type of note: leaving one out does not compile. */
const TELLERS: Tellers<NoteType> = {
  ...SQL,
  ...WRITE_PATH,
  ...STORAGE,
  ...PAGES,
  ...REPLICAS,
  ...FORWARDING,
  ...FAULTS,
  ...RECOVERY,
  ...UPKEEP,
  ...GROWTH,
  ...MEMBERSHIP,
};

const describeNote = <T extends NoteType>(
  type: T,
  note: NoteMap[T],
  setting: Setting,
): NoteDescription => TELLERS[type](note, setting);

/**
 * The story of one event, in order: what became of the message if that needs saying, then each fact
 * that the rules reported. Never empty: an event with nothing to report is told at level 'trace'.
 */
export function narrate(event: AuroraEvent, lookups: Lookups): readonly NarrationLine[] {
  const message = narrateMessage(event, lookups);
  const { notes } = event;
  const setting: Setting = {
    ...lookups,
    notes,
    at: event.envelope.to,
    nameOf: (actor) => nameIn(actor, lookups.writer),
  };
  const facts = notes.map((note) => narrateNote(note, setting));
  return message === null ? facts : [message, ...facts];
}

function narrateNote(note: AuroraNote, setting: Setting): NarrationLine {
  const {
    rule,
    refs,
    minor = false,
    glyph,
    sentence,
    why,
  } = describeNote(note.type, note, setting);
  return {
    beat: beatOfNote(note.type),
    level: levelOfNote(note.type),
    minor,
    glyph,
    sentence,
    why,
    rule: rule.text,
    source: rule.source,
    refs: completeRefs(refs, setting),
  };
}
