import type { PaletteEntry } from './palette-entries.ts';

/**
 * The entry that explains each kind of error, by a phrase of its message. A pasted message carries
 * a driver's prefix and the user's own names, so it cannot be matched word by word. The first
 * match wins.
 */
const ERROR_TOPICS: readonly (readonly [entryId: string, phrase: RegExp])[] = [
  [
    'incident read-only',
    /read.only (?:option|mode)|ER_READ_ONLY_MODE|error\D{0,8}(?:1290|1836)\b/i,
  ],
  [
    'incident duplicate',
    /lost connection|duplicate entry|already has a row|outcome is unknown|may have committed|ER_DUP_ENTRY|PROTOCOL_CONNECTION_LOST|error\D{0,8}1062\b/i,
  ],
  ['incident hang', /gone away|link failure|ECONNRESET|ETIMEDOUT|error\D{0,8}2006\b/i],
  ['incident one-zone', /(?:can['’]?t|cannot|could not) connect|ECONNREFUSED|error\D{0,8}2003\b/i],
  ['list incidents', /unknown error|error\D{0,8}1105\b/i],
  ['incident history-list', /out of undo space|undo log has|been purged|rds_kill|unknown thread/i],
  ['page deadlock', /deadlock(?::| found)|lock wait timeout|waiting for a lock/i],
  [
    'page own write',
    /\bforwarded\b|cannot forward|(?:with|no) write forwarding|forwarding (?:is|requires)|consistency level cannot|to the writer endpoint|replica to catch up/i,
  ],
  ['page isolation', /(?:use|allow|level) (?:READ COMMITTED|REPEATABLE READ)/i],
  ['page inject', /crashed as requested|no fault was injected|has a dispatcher|holds no segments/i],
  [
    'question reader',
    /replica (?:timed out|missed|lost contact|fell|restarted|stopped|is unavailable|was lost)|has no read replicas/i,
  ],
  [
    'question writer',
    /connection was lost|writer (?:stopped|did not|is unavailable)|to a new writer|being promoted|previous connection/i,
  ],
];

/** The tool that printed a message which says for itself what to change, by the message's subject. */
const ERROR_SOURCES: typeof ERROR_TOPICS = [
  ['drill', /\b(?:aws|terraform|describe-db|DBClusters|DBInstances|the output|drill)\b/i],
  ['do copy-link', /\blink\b|reload the page/i],
  ['page open', /\b(?:file|JSON|CSV|workbook|(?:line|action) \d+|scenario|import(?:ed)?)\b/i],
  [
    'page sql',
    /\b(?:SQL|syntax|(?:column|table|database|row|statement|transaction|session|value|number|name|variable|savepoint|condition|expression|character)s?|query|subquery|precision|has no effect|not supported|not simulated|the limit is)\b/i,
  ],
  // Messages about SQL quote its keywords in capitals.
  ['page sql', /\b[A-Z]{2,}\b/],
];

/** Three or more words that end like a sentence or contain a colon, as typed searches rarely do. */
const isMessage = (query: string): boolean =>
  query.trim().split(/\s+/).length >= 3 && /: |\.["”'’ ]*$/.test(query);

/**
 * Returns the entry for an error message, whole or in part, or undefined for any other query. If the
 * query `hasTopic`, looking like a message is not enough.
 */
export function findErrorEntry(
  query: string,
  entries: readonly PaletteEntry[],
  hasTopic = false,
): PaletteEntry | undefined {
  const text = query.replace(/\s+/g, ' ');
  const isTitle = entries.some(({ name }) => name.toLowerCase().startsWith(text.toLowerCase()));
  const candidates =
    isMessage(text) && !isTitle && !hasTopic ? [...ERROR_TOPICS, ...ERROR_SOURCES] : ERROR_TOPICS;
  const [entryId] = candidates.find(([, phrase]) => phrase.test(text)) ?? [];
  const entry = entries.find(({ id }) => id === entryId);
  return entry && { ...entry, matchReason: 'Related to this error' };
}
