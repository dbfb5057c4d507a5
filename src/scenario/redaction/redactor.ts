/**
 * Keeps the user's values out of an export's text. Events are hashed, so they keep their statements,
 * keys and error messages, and an export describes a redacted copy.
 */
import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { toStatementBatch } from '../../sim/database/statements/connections.ts';
import { quoteWord } from '../../text/word.ts';
import { writtenWords } from '../acts/written-words.ts';
import { findUserSql } from '../files/user-data.ts';
import type { Run } from '../run.ts';
import { summarizeStatement } from './summarize-statement.ts';

export interface Redactor {
  /** Returns an event whose narration and arrow quote no value. Its rows and records are unchanged. */
  readonly event: (event: AuroraEvent) => AuroraEvent;
  /** Leaves out what a caption quotes, unless that is the reader's word. */
  readonly caption: (text: string) => string;
  /** Leaves out a message that may hold a value anywhere. */
  readonly message: (text: string) => string;
}

const LEFT_OUT = 'details left out';

const unchanged = <T>(value: T): T => value;
const KEEP_ALL: Redactor = { event: unchanged, caption: unchanged, message: unchanged };

/** A refusal or a lost connection is about the instance. Any other error may quote a value. */
const redactReply = (reply: QueryReply): QueryReply =>
  reply.problem === null || reply.refused !== null || reply.lost
    ? reply
    : { ...reply, problem: `failed: ${LEFT_OUT}` };

type Summarize = (sql: string) => string;

function redactNote(note: AuroraNote, summarize: Summarize): AuroraNote {
  switch (note.type) {
    case 'statement':
      return { ...note, text: summarize(note.text) };
    case 'statement-failed':
      return { ...note, problem: LEFT_OUT };
    case 'deadlock':
      return { ...note, sentence: LEFT_OUT };
    // These name a row by its key.
    case 'lock-wait':
    case 'record-applied':
      return { ...note, what: LEFT_OUT };
    default:
      return note;
  }
}

function redactEnvelope(envelope: AuroraEnvelope, summarize: Summarize): AuroraEnvelope {
  const changed = <E extends AuroraEnvelope>(old: E, fields: Partial<E['message']>): E => ({
    ...old,
    message: { ...old.message, ...fields },
  });
  switch (envelope.type) {
    case 'QUERY':
    case 'FORWARD':
      return changed(envelope, { text: summarize(envelope.message.text) });
    case 'REPLY':
      return changed(envelope, redactReply(envelope.message));
    case 'FORWARDED': {
      const { answer } = envelope.message;
      if (answer.kind !== 'ran') return envelope;
      return changed(envelope, { answer: { ...answer, reply: redactReply(answer.reply) } });
    }
    default:
      return envelope;
  }
}

/** An export that has the run's link has its values anyway, so it keeps its text. */
export function createRedactor(run: Run, hasLink: boolean): Redactor {
  if (hasLink) return KEEP_ALL;
  const { scripts, tables } = findUserSql([run]);
  if (scripts.length + tables.length === 0) return KEEP_ALL;
  const summaries = new Map(
    scripts
      .flatMap(({ statements, text }) => toStatementBatch(statements, text, 0))
      .map(({ statement, text }) => [text, summarizeStatement(statement)]),
  );
  const summarize: Summarize = (sql) => summaries.get(sql) ?? sql;
  const words = writtenWords(run.interventions).map(({ word }) => quoteWord(word));
  return {
    event: (event) => ({
      ...event,
      envelope: redactEnvelope(event.envelope, summarize),
      notes: event.notes.map((note) => redactNote(note, summarize)),
    }),
    // A value may itself hold quotes, so the match ends at the last one.
    caption: (text) => text.replace(/“.*”/s, (quote) => (words.includes(quote) ? quote : '“…”')),
    message: () => LEFT_OUT,
  };
}

export function* redactEvents(
  events: Iterable<AuroraEvent>,
  run: Run,
  hasLink: boolean,
): Generator<AuroraEvent> {
  const redactor = createRedactor(run, hasLink);
  for (const event of events) yield redactor.event(event);
}
