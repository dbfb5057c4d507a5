import type { ForwardingNote } from '../notes/notes-forwarding.ts';
import { RULES } from './rules.ts';
import { sessionName } from './sql.ts';
import type { Tellers } from './told.ts';
import { span } from './words.ts';

/** Writes that go through a replica, and the reads of their sessions. */
export const FORWARDING: Tellers<ForwardingNote['type']> = {
  forwarded: ({ replica, session, writer }, { nameOf }) => ({
    glyph: 'sql',
    sentence: `${replica} forwards a statement from ${sessionName(session)} to ${nameOf(writer)}`,
    why: 'Only the writer can lock rows and generate redo records.',
    rule: RULES.forwarding,
    refs: { instances: [replica, writer] },
  }),
  'forward-answered': ({ replica, session, waitedUs }) => ({
    glyph: 'sql',
    sentence: `${replica} receives the writer’s reply for ${sessionName(session)} after ${span(waitedUs)}`,
    why: 'The change itself arrives in the redo stream, and becomes visible once it is durable.',
    rule: RULES.forwarding,
    refs: { instances: [replica] },
  }),
  'forward-cancelled': ({ replica, session, cause }, { nameOf, at }) => ({
    glyph: 'undo',
    sentence: `${nameOf(at)} rolls back what ${replica} forwarded for ${sessionName(session)}: ${cause === 'idle' ? 'idle timeout' : 'abandoned'}`,
    why: 'Otherwise the transaction would hold its row locks indefinitely.',
    rule: RULES.forwarding,
    refs: { instances: [at, replica] },
  }),
  'read-held': ({ replica, session, vdl, needs }) => ({
    glyph: 'wait',
    sentence: `${replica} delays a read by ${sessionName(session)} ${needs === null ? 'to ask the writer for its latest commit' : `until it reaches LSN ${needs}`}`,
    why: `The replica has applied redo only up to LSN ${vdl}.`,
    rule: RULES.readConsistency,
    refs: { instances: [replica] },
  }),
  'read-admitted': ({ replica, session, level, vdl, written, waitedUs }) => ({
    glyph: 'sql',
    sentence: `${replica} lets ${sessionName(session)} read ${waitedUs > 0 ? `after ${span(waitedUs)}` : 'immediately'}${written > vdl ? ', before that session’s write is visible' : ''}`,
    why: `The replica has reached LSN ${vdl}, which is enough for ${level} consistency.`,
    rule: RULES.readConsistency,
    refs: { instances: [replica] },
  }),
};
