/** Decides what a title or a column's name says about the LSNs or the marks below it. */
import { HELD } from './legend.ts';
import type { Line } from './lines.ts';
import { NODE_WORD } from './names.ts';
import { type Answers, quote, TableError } from './problem.ts';

/** What a node's LSNs are: the records that it holds, those that it lacks, or its SCL. */
export type ListKind = 'held' | 'missing' | 'scl';

const NOT_HELD = `(?:(?:has|have|do|does|did) ?)?(?:not|never|n['’]t|yet to|still to)(?: yet| been| be)* (?:${HELD}|hold|get|arrive|store|seen|there|reach(?:ed)?)|un(?:received|acked|acknowledged|delivered|written)`;
export const MISSING_WORDS = `${NOT_HELD}|miss(?:ing|ed|es)|lost|lack(?:s|ing)?|absent|dropped`;
export const SCL_WORDS = 'scls?|segment[ -]complete lsns?|complete (?:up to|through|to)';
export const GROUP_NAME = '(?:protection group|group|pg)[ #-]*(\\d\\d?)(?!\\d)';

/** These mean “missing” only on their own, and not in a title such as “A log with gaps”. */
const GAP_WORDS = 'gaps?|holes?|need(?:s|ed)?|pending|outstanding|in flight|await(?:s|ing)';
/** These are not understood, but the LSNs below them may well not be held. */
const DOUBTFUL_WORDS =
  'failed|rejected|timed out|queued|without|except|excluded|omitted|skipped|loss(?:es)?|waiting|wanted|requested|behind|unavailable|deleted|removed|discarded|truncated|annulled|corrupt(?:ed)?|to (?:fetch|send|resend|repair)';
/** What happens to a record. “Unreplicated” denies one of these, and “Ungraded” does not. */
const DELIVERED = `${HELD}|replicated|gossiped|copied|(?:re)?sent|synced|synchroni[sz]ed|flushed|saved|logged|applied|confirmed|committed|fetched|repaired|recovered|filled|found|durable`;
/** These match “Gaps after the crash”, “All records except” and “Not yet replicated”. */
const DOUBTFUL_PHRASES = new RegExp(
  `(?:^\\W*|\\b(?:has|have) )(?:${GAP_WORDS})\\b|\\b(?:except|excluding|all but|other than|in transit)\\b|(?:^\\W*not (?=\\w+ed\\b)|\\bnot yet (?:been )?)(?:${DELIVERED})\\b`,
  'i',
);
/** These match the titles “Not durable”, “Unreplicated” and “Still to be gossiped”. */
const DENIES_DELIVERY = new RegExp(
  `^\\W*(?:not |never |un|(?:yet |still )?to be )(?:${DELIVERED})\\b`,
  'i',
);
/** These match the first key words of “Failed writes”, “Unreplicated records” and “No copy of”. */
const DOUBTFUL_START = new RegExp(
  `^(?:${DOUBTFUL_WORDS}|not|never|no(?:$| ack| repl)\\w*|(?:yet )?to be|un(?!titled|named|sorted|ordered|i)\\w+ed)\\b`,
  'i',
);
/** Without one of these, such a start is about something else, as in “Not for distribution”. */
const NAMES_RECORDS =
  /\b(?:records?|lsns?|writes?|entries|cop(?:y|ies)|ack\w*|repl(?:y|ies)|batch(?:es)?|messages?|packets?|deliver\w+|disk|(?:in|on|at) (?:\w+ )?(?:log|node|segment)s?)\b/i;
const MISSING_IN_OTHER_LANGUAGES =
  /\bfehl(end|t|en)|verloren|\bmanqu|\bperd[iu]|\bfalta|mancant|ontbre|отсутств|потер|пропущ|缺|欠[落損]|[丢丟]失|未[收受]|누락/iu;

const toPattern = (words: string): RegExp => new RegExp(`(?:\\b|(?=n['’]t))(?:${words})\\b`, 'i');

const FILLERS = new RegExp(
  `\\b(?:${GROUP_NAME}|(?:table|figure|exercise|question|q) ?\\d+|${NODE_WORD}s?|lsns?|log|redo|records?|entries|copies|numbers?|values?|lists?|the|these|those|following|each|every|all|six|per|by|on|at|of|in|for|from|is|are|was|were|that|which|it|its|they|their|s|still|currently|current|storage|protection|group|pg)\\b`,
  'gi',
);

/** Returns the words that a title has besides those that any title of a log could have. */
const keyWordsOf = (text: string): string =>
  text
    .replaceAll('_', ' ')
    .replace(toPattern(SCL_WORDS), 'SCL')
    .replace(FILLERS, ' ')
    .replace(/[^\p{L}\d'’]+|\B['’]|['’]\B/gu, ' ')
    .trim();

const consistsOf = (words: string, text: string): boolean =>
  new RegExp(`^(?:(?:${words})(?: |$))+$`, 'i').test(keyWordsOf(text));

const TASK =
  /^\W*(?:\w+ ?\d*[.:)] *)?(?:find|compute|calculate|determine|identify|give|explain|say|state|(?:what|why|how)(?!.*:\W*$)|(?:list|mark|name|show) (?:the|all|that|which))\b|\w \w+ \w.*\?/i;
/** These say how the table shows a missing record, and so that it is otherwise about held ones. */
const EXPLAINS_GAPS =
  /\b(?:gap|blank|empty cell|dot|dash)e?s? (?:is|are|means?|marks?|shows?) (?!listed|shown|below|as)|\b(?:left out|not (?:listed|shown))\b/i;

const isAside = (text: string): boolean => TASK.test(text) || EXPLAINS_GAPS.test(text);

/** Returns undefined unless every word is understood, as in “Records that each node lacks”. */
export function kindNamed(text: string): ListKind | undefined {
  if (isAside(text) || text.includes('?')) return undefined;
  if (consistsOf('scl', text)) return 'scl';
  if (consistsOf(`${MISSING_WORDS}|${GAP_WORDS}`, text)) return 'missing';
  return consistsOf(`${HELD}|stores`, text) ? 'held' : undefined;
}

/** Leaves out questions and tasks, which are about the answer and not about the table. */
const sentencesOf = (text: string): readonly string[] =>
  text.split(/(?<=\p{L}[.?!])\s+/u).filter((sentence) => !isAside(sentence));

export const mentionsScls = (text: string): boolean =>
  sentencesOf(text).some((sentence) => toPattern(SCL_WORDS).test(sentence));

const NAMES_TABLE =
  /\b(list(s|ed)?|table|above|below|follow\w+|show[sn]?|mark(s|ed)?|these|each)\b/i;
/** In “Records received (some were lost)”, the first clause says what the table shows. */
const SAYS_HELD_FIRST = new RegExp(`^[^;(]*\\b(?!has|have)(?:${HELD})\\b[^;(]*[;(]`, 'i');

const HINT_WORDS =
  /\b(?:mis+ing|misisng|mssing|missng|missign|missin|backlog|nacks?|unsent)\b|\bbrakuj|^\W*to[ -]?do\W*$/i;

/** A hint is too weak to refuse a table for, so it counts only if one click can answer it. */
function hintsAtMissing(text: string, isTitle: boolean, canAsk: boolean): boolean {
  const [hints, denies] = [canAsk && HINT_WORDS.test(text), DENIES_DELIVERY.test(text)];
  if ((hints || denies) && /\b(?:records|lsns|writes|entries|mark(?:s|ed))\b/i.test(text))
    return true;
  if (!isTitle) return false;
  // A hint alone is harmless in a comment, and in a document's title such as “Week 5 backlog”.
  const isHeading =
    !/^\W*(?:(?<!#)#(?!#)|\/\/|-- )/.test(text) &&
    !/\d/.test(text.replace(new RegExp(GROUP_NAME, 'i'), ''));
  return (
    denies ||
    (hints && isHeading) ||
    (NAMES_RECORDS.test(text) && DOUBTFUL_START.test(keyWordsOf(text)))
  );
}

function mayMeanMissing(text: string, isAbove: boolean, canAsk: boolean): boolean {
  if (consistsOf(`${MISSING_WORDS}|${GAP_WORDS}|${DOUBTFUL_WORDS}`, text)) return !isAside(text);
  return sentencesOf(text).some((sentence) => {
    const heldClause = SAYS_HELD_FIRST.exec(sentence)?.[0];
    if (heldClause && !toPattern(MISSING_WORDS).test(heldClause)) return false;
    const isTitle = isAbove && !/([.!]|: *\d[\d\s,-]*)[\s,;"|]*$/.test(sentence);
    const isAboutOneNode = sentence.match(/\b[ABC][12]\b/g)?.length === 1;
    if (isAboutOneNode || (!isTitle && !NAMES_TABLE.test(sentence))) return false;
    const patterns = [toPattern(MISSING_WORDS), DOUBTFUL_PHRASES, MISSING_IN_OTHER_LANGUAGES];
    if (patterns.some((pattern) => pattern.test(sentence))) return true;
    return hintsAtMissing(sentence, isTitle, canAsk);
  });
}

/** Throws if a line could say that the table, which ends at `lastRow`, shows what the nodes lack. */
export function refuseMissingTitle(
  lines: readonly Line[],
  lastRow: number,
  fix: string,
  answers?: Answers,
): void {
  const title = lines.find(({ number, text }) =>
    mayMeanMissing(text, number <= lastRow, Boolean(answers)),
  );
  if (!title) return;
  const message = `${quoteTitle(title)} may mean that the table shows what the nodes lack. ${fix}`;
  throw new TableError(title.number, message, answers);
}

const DOCUMENT_WORDS =
  'exercise|homework|assignment|problem|question|task|quiz|exam|midterm|test|practice|lab|lecture|class|course|example|sample|scenario|solution|answer|note|draft|report|export(?:ed)?|table|figure|\\w*sheet|name|title|source';
const TOPIC_WORDS =
  'aurora|redoscope|database|system|cluster|volume|quorum|zone|az|log|state|status|snapshot|content|data|given|input|before|after|crash|recovery|gap|scl|pgcl|vcl|vdl|durable';
const CONTEXT = toPattern(`(?:${DOCUMENT_WORDS}|${TOPIC_WORDS})s?|(?:${HELD})(?! up to| through)`);

/** True for a label that only gives context, as in “Exercise: 3” and “VDL: 301”. */
export const givesContext = (label: string): boolean =>
  isAside(label) || CONTEXT.test(label) || keyWordsOf(label) === '';

export const quoteTitle = ({ text }: Line): string =>
  quote(text.replace(/^[\s,;|"]+|[\s,;|":]+$/g, '').replace(/\s+/g, ' '));
