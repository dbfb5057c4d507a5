import { GLOSSARY, type GlossaryEntry } from '../../../../lessons/glossary/glossary.ts';
import { findEntry, type PaletteEntry } from './palette-entries.ts';

/**
 * The entry that explains each kind of error, by a phrase of its message. A pasted message carries
 * a driver's prefix and the user's own names, so it cannot be matched word by word. The first
 * match wins.
 */
const ERROR_TOPICS: readonly (readonly [entryId: string, phrase: RegExp])[] = [
  [
    'incident read-only',
    /read.only (?:option|mode|connection)|in a read.only transaction|ReadOnly(?:SqlTransaction|Error)|(?:server|database|connection) is read.only|cannot \w+ .{0,40}during recovery|ER_READ_ONLY_MODE|(?:error|SQLSTATE)\D{0,8}(?:1290|1792|1836|25006)\b/i,
  ],
  [
    'incident duplicate',
    /lost connection|duplicate entry|outcome is unknown|may have committed|ER_DUP_ENTRY|PROTOCOL_CONNECTION_LOST|duplicate key value|Unique(?:Violation|Constraint)|TransactionStateUnknown|transaction resolution unknown|(?:error|SQLSTATE)\D{0,8}(?:1062|23505|08007)\b/i,
  ],
  // The old writer refuses connections while it restarts, and then accepts them as a replica.
  [
    'incident read-only',
    /connection (?:was )?refused|connection to .{1,200} refused|actively refused|ECONNREFUSED|database system is (?:starting up|shutting down|in recovery|not yet)|server shutdown in progress|\b57P0[123]\b/i,
  ],
  // RDS reports the steps of a failover as events, and AWS's drivers as an exception.
  [
    'incident read-only',
    /failover to DB instance|(?:started|completed) [\w -]{0,30}failover|failover (?:has )?(?:started|completed)|primary host of the RDS|new writer was promoted|previous primary|DB instance (?:restarted|shutdown)|topology is updated|FailoverSuccess|active SQL connection has changed|RDS-EVENT-0(?:00[46]|07[0-3]|385)/i,
  ],
  [
    'incident hang',
    /gone away|link failure|ECONNRESET|ETIMEDOUT|EPIPE|connection reset|broken pipe|(?:bad|invalid) connection|unexpected EOF|EOF detected|i\/o (?:timeout|error occurred)|deadline exceeded|read timed out|closed the connection|connection (?:terminated|(?:has been |already |is )closed|is not available)|terminating connection due to (?:admin|unexpected)|conn closed|could not (?:receive data|obtain a connection)|QueuePool limit|acquiring a connection|error\D{0,8}2006\b/i,
  ],
  [
    'incident one-zone',
    /(?:can['’]?t|cannot|could not|failed to|unable to) connect|connect(?:ion)? timed out|no route to host|E(?:HOST|NET)UNREACH|failover ?failed|Recovery of the DB instance|RDS-EVENT-00(?:2[01]|69)|error\D{0,8}2003\b/i,
  ],
  [
    'list incidents',
    /unknown error|error\D{0,8}1105\b|RDS-EVENT-\d|\b(?:dial|read|write) tcp\b|no such host|ENOTFOUND|translate host name|too many (?:connections|clients)/i,
  ],
  [
    'incident history-list',
    /out of undo space|undo log has|been purged|rds_kill|unknown thread|conflict with recovery/i,
  ],
  ['page deadlock', /deadlock(?::| found| detected)|lock wait timeout|waiting for a lock/i],
  [
    'page own write',
    /\bforwarded\b|cannot forward|(?:with|no) write forwarding|forwarding (?:is|requires)|consistency level cannot|to the writer endpoint|replica to catch up/i,
  ],
  [
    'page sql',
    /error in your SQL syntax|syntax error at or near|together with an aggregate|error\D{0,8}\d+ \(42/i,
  ],
  ['page isolation', /(?:use|allow|level) (?:READ COMMITTED|REPEATABLE READ)/i],
  ['page inject', /crashed as requested|no fault was injected|has a dispatcher|holds no segments/i],
  [
    'question reader',
    /replica (?:timed out|missed|lost contact|fell|has fallen|restarted|stopped|is unavailable|was lost)|has no read replicas/i,
  ],
  [
    'question writer',
    /connection was lost|writer (?:stopped|did not|is unavailable)|to a new writer|being promoted|previous connection/i,
  ],
];

/**
 * Maps the subject of an error message to the part of the app that printed it. These messages
 * already say what to change, so the result only leads back to that part.
 */
const ERROR_SOURCES: typeof ERROR_TOPICS = [
  ['drill', /\b(?:aws|terraform|describe-db|DBClusters|DBInstances|the output|drill)\b/i],
  ['do copy-link', /\blink\b|reload the page/i],
  ['page open', /\b(?:file|JSON|CSV|workbook|(?:line|action) \d+|scenario|import(?:ed)?)\b/i],
  [
    'page sql',
    /\b(?:SQL|syntax|(?:column|table|database|row|statement|transaction|session|value|number|name|variable|savepoint|condition|expression|character)s?|query|subquery|precision|has no effect|not supported|not simulated|the limit is)\b/i,
  ],
];

const SERVER_ERROR = /\bERROR \d+ \(\w{5}\)/;

/** Messages about SQL quote its keywords in capitals. */
const CAPITALS = /\b[A-Z]{2,}\b/g;
const ABBREVIATIONS = Object.values<GlossaryEntry>(GLOSSARY).map(({ acronym }) => acronym);

const quotesSql = (text: string): boolean =>
  text.match(CAPITALS)?.some((word) => !ABBREVIATIONS.includes(word)) ?? false;

/** Three or more words that end like a sentence or contain a colon, as typed searches rarely do. */
const isMessage = (query: string): boolean =>
  query.trim().split(/\s+/).length >= 3 && /: |\.["”'’ ]*$/.test(query);

const ERROR_REASON = 'Related to this error';

/** Returns the entry that explains an error message, whole or in part, or else undefined. */
export function findErrorEntry(
  query: string,
  entries: readonly PaletteEntry[],
): PaletteEntry | undefined {
  const text = query.replace(/\s+/g, ' ');
  const [entryId] = ERROR_TOPICS.find(([, phrase]) => phrase.test(text)) ?? [];
  return findEntry(entries, entryId, ERROR_REASON);
}

/** Guesses which tool printed a query that looks like a message. Any sentence may look like one. */
export function guessErrorSource(
  query: string,
  entries: readonly PaletteEntry[],
): PaletteEntry | undefined {
  const text = query.replace(/\s+/g, ' ');
  if (!isMessage(text)) return undefined;
  // A file or a link in a server's error has nothing to do with Redoscope's own.
  const sources = SERVER_ERROR.test(text) ? [] : ERROR_SOURCES;
  const fallback = quotesSql(text) ? 'page sql' : undefined;
  const [entryId = fallback] = sources.find(([, phrase]) => phrase.test(text)) ?? [];
  return findEntry(entries, entryId, 'A guess, if Redoscope printed this message');
}

/** A client sees much the same errors in each of these, and only the evidence separates them. */
const FAILOVER_INCIDENTS = ['read-only', 'hang', 'one-zone', 'duplicate'].map(
  (name) => `incident ${name}`,
);

/** Returns the other incidents that can cause the same error as `incident`. */
export const findSimilarIncidents = (
  incident: PaletteEntry | undefined,
  entries: readonly PaletteEntry[],
): readonly PaletteEntry[] =>
  incident && FAILOVER_INCIDENTS.includes(incident.id)
    ? FAILOVER_INCIDENTS.flatMap((id) => findEntry(entries, id, ERROR_REASON) ?? [])
    : [];
