import { findEntry, type PaletteEntry } from './palette-entries.ts';

const NODES = '(?:nodes?|shards?|segments?|protection groups?)';
const WRITES = /\b(?:redo|logs?|writes?|written|updates?|inserts?|changes?)\b/i;

/**
 * The questions that readers most often bring from elsewhere, with the lesson that answers each. A
 * pasted sentence has too many other words to be matched word by word, so it belongs to the first
 * topic whose phrases it all contains.
 */
const TOPICS: readonly (readonly [entryId: string, ...phrases: RegExp[]])[] = [
  // How does a Multi-AZ standby differ from a replica?
  ['page replicas', /\bstand-?bys?\b/i],
  ['page replicas', /\bmulti[- ]?az\b/i, /\b(?:replicas?|readers?|reads?)\b/i],
  // How does an ordinary replica differ from Aurora's?
  [
    'page replicas',
    /(?<!aurora[- ])\b(?:mysql|rds|ordinary|traditional)\b/i,
    /\breplicas?\b/i,
    /\b(?:differ|compar|vs\b|versus|than\b|unlike)/i,
  ],
  // How do several databases share storage?
  [
    'question row',
    /\b(?:multiple|several|many|different|two|other|all(?: the)?) (?:databases|schemas|dbs)\b|\b(?:per|each) database\b(?! instance)|databases shar/i,
  ],
  // When is old redo deleted? Recovery and replicas discard redo for other reasons.
  [
    'word garbage collection',
    /\b(?:redo|logs?)\b/i,
    /\b(?:delet(?:ed|ing)|(?<!\ba )deletes?|remov\w+|discard\w*|purg\w+|clean\w* up|thrown? away|reclaim\w*|fill up|grows? forever)\b/i,
    /^(?:when|how|why|who|what|is|are|do|does|will|can)\b|\bold\b/i,
    /^(?!.*\b(?:recover|crash|failover|replica|reader|rows?\b|undo))/i,
  ],
  // Is a write applied in memory or on disk?
  ['question page', /\b(?:reconstruct|rebuil[dt])/i, /\bpages?\b/i, /\b(?:redo|logs?|demand)\b/i],
  [
    'question page',
    /page cache|page (?:is|exists) (?:not )?in memory.*(?:read|quer)|(?:read|quer).*page (?:is|exists) (?:not )?in memory/i,
  ],
  [
    'question your-write',
    /\b(?:memory|RAM)\b/i,
    /\b(?:disks?|appl(?:y|ie[sd])|modif|writ|updat|chang|pages)/i,
  ],
  ['question your-write', /\bappl(?:y|ie[sd])\b/i, WRITES],
  [
    'question your-write',
    /\b(?:pages?|physical data)\b/i,
    /\b(?:flush|modif|updat|writ|chang)/i,
    /\b(?:disk|immediately|directly|asynchronous(?:ly)?|background|later|yet)\b/i,
  ],
  // Does redo go to all storage nodes?
  [
    'question row',
    WRITES,
    new RegExp(
      `\\b(?:all|every|each|which|specific|relevant|unrelated|only(?: \\w+ to| to)?)(?: of)?(?: the)?(?: storage)? ${NODES}\\b|\\bbroadcast|\\b${NODES}\\b.*\\b(?:ignore|only process)`,
      'i',
    ),
  ],
  ['question row', /\bnodes?\b/i, /\bonly (?:a )?part of the data/i],
  [
    'question row',
    /\bwhich (?:protection groups?|shards?|(?:storage )?nodes?) (?:contain|hold|store|ha[sv])/i,
  ],
  ['question three', /\bquorums?\b/i, /\b(?:overlap|intersect)/i],
  // How is a large database spread over the nodes?
  ['do terabyte', /\bshard(?:s|ed|ing)?\b/i],
  [
    'do terabyte',
    /\b(?:how many|number of|(?:only|just|more than) (?:six|6)) (?:storage )?(?:nodes|servers)\b/i,
    /^(?!.*\b(?:fail|los[est]|die|down|kill|crash|ack|confirm|quorum|writ|read|commit|repl[iy]))/i,
  ],
  [
    'do terabyte',
    /\bnodes?\b/i,
    /\b(?:whole|entire|full|complete|all(?: of)?(?: the| my)?) (?:database|data|volume|copy)\b|\b(?:data|database|volume)\b.*\b(?:split|spread|striped|distributed|divided|partitioned) (?:across|over|among|between)\b/i,
  ],
  // What happens inside a storage node?
  [
    'chapter s04',
    /\bstorage (?:nodes?|servers?|works)\b/i,
    /\b(?:inside|within|internals?|internally|behind the scenes|under the hood|structured?|consists?)\b|\bwhat (?:are|happens (?:in|on))\b|\b(?:what|how)\b.*\bnodes? (?:do|works?)\b/i,
  ],
  [
    'chapter s04',
    /\b(?:redo|log records?)\b/i,
    /\bwhat (?:happens to|becomes of)\b|\bwhere do(?:es)?\b.*\bgo\b|\b(?:kept|deleted|discarded|stored)\b.*\?/i,
    /\b(?:afterwards?|later|next|then|eventually|forever|in the end|(?:after|once)\b.*\b(?:commit|ack|stor|writ|sent|arriv))/i,
  ],
  // How many acks does a write need, and how far behind are replicas?
  ['question quorum', /\b(?:4|four)(?: out of | of |\/)(?:6|six)\b/i, /\b(?:acknowledge|confirm)/i],
  ['question reader', /\breplication lag\b/i],
];

/** Returns the lesson that a sentence is about. */
export function findTopicEntry(
  query: string,
  entries: readonly PaletteEntry[],
): PaletteEntry | undefined {
  // Text that was copied from Markdown has emphasis marks between its words.
  const text = query.replace(/[*_`]/g, '').replace(/\s+/g, ' ');
  const [entryId] = TOPICS.find(([, ...all]) => all.every((phrase) => phrase.test(text))) ?? [];
  return findEntry(entries, entryId, 'Explains this topic');
}
