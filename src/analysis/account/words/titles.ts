/** Names an action in the list ("Killed zone C") and above the strip ("zone C killed"). */

import { sum } from 'd3-array';
import { type BurstAct, isBurst } from '../../../scenario/compare/burst.ts';
import { keywordsOfStatement } from '../../../scenario/redaction/summarize-statement.ts';
import { isSegment } from '../../../sim/aurora/cluster/cluster.ts';
import type { Act, SqlAct } from '../../../sim/aurora/intervention.ts';
import { formatPpmAsPercent } from '../../../sim/aurora/narration/format.ts';
import {
  AZS,
  CONTROL_PLANE_ID,
  INITIAL_WRITER_ID,
  isInstanceId,
  parseSegmentId,
  RESTORED_INSTANCE_ID,
} from '../../../sim/aurora/volume/topology.ts';
import {
  capitalize,
  formatCount,
  formatList,
  formatNumber,
  spellCount,
} from '../../../text/format.ts';
import { nameInRole } from '../../../text/instance-name.ts';
import { formatSpan } from '../../../text/time.ts';
import { quoteWord } from '../../../text/word.ts';
import type { AccountEntry } from '../account.ts';
import { isImportedRows } from '../actions/list-actions.ts';
import { formatTimes } from './facts.ts';

/** A label above the strip has room only for the `short` form. */
interface Noun {
  readonly full: string;
  readonly short: string;
}

type Phrase = readonly [verb: string, object: string | Noun, rest?: string];

const noun = (lead: string, short: string): Noun => ({ full: `${lead} ${short}`, short });
const toNoun = (name: string | Noun): Noun =>
  typeof name === 'string' ? { full: name, short: name } : name;
const ownedBy = (owner: string, thing: string): string =>
  owner.endsWith(' nodes') ? `${owner}’ ${thing}s` : `${owner}’s ${thing}`;
const possessive = ({ full, short }: Noun, thing: string): Noun => ({
  full: ownedBy(full, thing),
  short: ownedBy(short, thing),
});

const IRREGULAR_PAST: Readonly<Record<string, string>> = {
  'cut off': 'cut off',
  drop: 'dropped',
  send: 'sent',
  set: 'set',
  run: 'ran',
  grow: 'grew',
  write: 'wrote',
  stop: 'stopped',
};

const pastOf = (verb: string): string => IRREGULAR_PAST[verb] ?? verb.replace(/e?$/, 'ed');

const IRREGULAR_GERUND: Readonly<Record<string, string>> = {
  'cut off': 'cutting off',
  drop: 'dropping',
  grow: 'growing',
  stop: 'stopping',
};

/** The other irregular verbs name requests and settings, whose phrases read badly in a sentence. */
const gerundOf = (verb: string): string | undefined =>
  verb in IRREGULAR_PAST ? IRREGULAR_GERUND[verb] : verb.replace(/e?$/, 'ing');

function machineNoun(id: string, writer: string): Noun {
  if (id === CONTROL_PLANE_ID) return noun('the', 'control plane');
  if (id === INITIAL_WRITER_ID) return noun('the', id === writer ? 'writer' : 'old writer');
  if (isSegment(id)) return noun('a', `copy in protection group ${parseSegmentId(id).group}`);
  if (id === writer) return noun('the', nameInRole('writer', id));
  return isInstanceId(id) ? noun('replica', id) : toNoun(id);
}

/** Names a machine by the role that it had while `writer` was the writer. */
export const nameOf = (id: string, writer: string): string => machineNoun(id, writer).full;

function namesOf(ids: readonly string[], writer: string): Noun {
  if (ids.length > (ids.some(isSegment) ? 1 : 3) || ids.length === 0)
    return toNoun(spellCount(ids.length, ids.some(isInstanceId) ? 'machine' : 'node'));
  const nouns = ids.map((id) => machineNoun(id, writer));
  return {
    full: formatList(nouns.map(({ full }) => full)),
    short: formatList(nouns.map(({ short }) => short)),
  };
}

const keywordsOf = ({ statements }: SqlAct): readonly string[] =>
  statements.slice(0, 4).map(keywordsOfStatement);

function sqlPhrase(act: SqlAct, writer: string): Phrase {
  const { statements, endpoint } = act;
  const keywords = keywordsOf(act);
  const object =
    keywords.length > 3 ? formatCount(statements.length, 'statement') : keywords.join(', ');
  if (endpoint === RESTORED_INSTANCE_ID) return ['run', object, 'on the restored volume'];
  const isReplica = isInstanceId(endpoint) && endpoint !== writer;
  return ['run', object || 'SQL', isReplica ? `on ${nameOf(endpoint, writer)}` : ''];
}

const ratePhrase = (object: string, ppm: number): Phrase =>
  ppm === 0 ? ['end', object] : ['set', object, `to ${formatPpmAsPercent(ppm)}`];

const rateOf = ({ perSecond }: BurstAct): string =>
  `of ${formatNumber(perSecond)} writes per second`;

type Phrasers = {
  readonly [Op in Act['op']]: (act: Extract<Act, { op: Op }>, name: Noun, writer: string) => Phrase;
};

const PHRASES: Phrasers = {
  crash: (_, name) => ['kill', name],
  restore: (_, name) => ['restart', name],
  lose: (_, name) => ['destroy', possessive(name, 'disk')],
  'crash-zone': ({ az }) => ['kill', `zone ${az}`],
  'restore-zone': ({ az }) => ['restart', `zone ${az}`],
  control: ({ on }) => [on ? 'restart' : 'kill', noun('the', 'control plane')],
  slow: ({ on }, name) => (on ? ['slow', name] : ['restore', possessive(name, 'speed')]),
  isolate: ({ on }, name) => [on ? 'cut off' : 'reconnect', name],
  'isolate-zone': ({ az, on }) => [on ? 'cut off' : 'reconnect', `zone ${az}`],
  partition: ({ from, to, on }, _, writer) => [
    on ? 'partition' : 'reconnect',
    namesOf(from, writer),
    `${on ? 'from' : 'to'} ${namesOf(to, writer).full}`,
  ],
  'drop-next': (_, name) => ['drop', noun('the', 'next message'), `to ${name.full}`],
  'drop-redo': (_, name) => ['drop', `redo to ${name.full}`],
  'drop-ack': (_, name) => ['drop', possessive(name, 'ack')],
  loss: ({ ppm }) => ratePhrase('message loss', ppm),
  duplicate: ({ ppm }) => ratePhrase('message duplication', ppm),
  sql: (act, _, writer) => sqlPhrase(act, writer),
  write: (act) =>
    isBurst(act)
      ? ['send', noun('a', 'burst'), rateOf(act)]
      : ['send', spellCount(act.count, 'write')],
  records: ({ groups }) => ['send', spellCount(groups.length, 'redo record')],
  read: ({ target }, name) => [
    'send',
    noun('a', 'read'),
    isInstanceId(target) ? `to ${name.full}` : '',
  ],
  workload: ({ workload: { on, perSecond } }) =>
    on
      ? ['set', noun('the', 'load'), `to ${formatNumber(perSecond)} per second`]
      : ['stop', noun('the', 'load')],
  'reserve-row': () => ['reserve', noun('a', 'row')],
  corrupt: ({ page }, name) => ['corrupt', `page ${page}`, `on ${name.full}`],
  promote: ({ target }) => [
    'request',
    noun('a', 'failover'),
    target === null ? '' : `to ${target}`,
  ],
  'add-instance': ({ az }) => ['add', noun('a', 'replica'), `in zone ${az}`],
  'remove-instance': (_, name) => ['delete', name],
  'set-tier': ({ tier }, name) => ['set', possessive(name, 'tier'), `to ${tier}`],
  replace: (_, name) => ['request', noun('a', 'replacement'), `for ${name.full}`],
  patch: ({ target }, name) => ['patch', AZS.some((az) => az === target) ? `zone ${target}` : name],
  'extended-loss': ({ az, on }) =>
    on ? ['exclude', `zone ${az}`, 'from the quorum'] : ['include', `zone ${az}`, 'in the quorum'],
  grow: ({ count = 1 }) =>
    count > 1 ? ['grow', noun('the', 'volume')] : ['add', noun('a', 'protection group')],
  'restore-volume': ({ toUs }) => ['restore', noun('a', 'backup'), `as of ${formatSpan(toUs)}`],
};

const phraseOf = (act: Act, name: Noun, writer: string): Phrase =>
  (PHRASES[act.op] as (act: Act, name: Noun, writer: string) => Phrase)(act, name, writer);

const countRows = (act: Act): number =>
  act.op === 'sql'
    ? sum(act.statements, (each) => (each.kind === 'insert' ? each.rows.length : 0))
    : 0;

/** Returns one phrase for each time that the action did something. */
function phrasesOf(
  acts: readonly Act[],
  machines: readonly string[],
  writer: string,
): readonly Phrase[] {
  if (acts.length > 1 && acts.some(isImportedRows))
    return [['insert', formatCount(sum(acts, countRows), 'row')]];
  const writes = sum(acts, (act) => (act.op === 'write' && !isBurst(act) ? act.count : 0));
  if (writes > 0) return [phraseOf({ op: 'write', count: writes }, toNoun(''), writer)];
  if (acts.length > 1 && acts.every(({ op }) => op === 'add-instance'))
    return [['add', spellCount(acts.length, 'replica')]];
  // The list is refreshed less often than the map, so a rising count would contradict it.
  if (acts.length > 1 && acts.every(({ op }) => op === 'grow'))
    return [['grow', noun('the', 'volume')]];
  const name = namesOf(machines, writer);
  return (machines.length > 1 ? acts.slice(0, 1) : acts).map((act) => phraseOf(act, name, writer));
}

function wordPhrases(acts: readonly Act[], word: string): readonly Phrase[] {
  const [burst, full] = [acts.find(isBurst), quoteWord(word)];
  return burst
    ? [['write', { full, short: `burst, then ${full}` }, `after a burst ${rateOf(burst)}`]]
    : acts.map(() => ['write', full]);
}

/** Returns the machines that an act's phrase names by their role. */
function namedMachines(act: Act): readonly (string | null)[] {
  if (act.op === 'partition') return [...act.from, ...act.to];
  return 'target' in act && act.op !== 'promote' ? [act.target] : [];
}

/** `machines` are the acts' distinct targets, and `writer` was the writer before the first act. */
export function nameAction(
  acts: readonly Act[],
  machines: readonly string[],
  writer: string,
  isAhead: boolean,
  word?: string,
): Pick<AccountEntry, 'title' | 'label' | 'gerund' | 'keywords' | 'targetsWriter'> {
  // Until its burst has ended, an action has not written its word.
  const hasWord = word && acts.some(({ op }) => op === 'sql');
  const phrases = hasWord ? wordPhrases(acts, word) : phrasesOf(acts, machines, writer);
  const [verb, name, rest] = phrases[0] ?? ['', ''];
  const { full: object, short } = toNoun(name);
  const verbs = [...new Set(phrases.map(([each]) => each))];
  const count = phrases.filter(
    (each) => each[0] === verb && toNoun(each[1]).full === object,
  ).length;
  const words = (...parts: readonly (string | false | undefined)[]) =>
    parts.filter(Boolean).join(' ');
  const done = isAhead ? `will ${formatList(verbs)}` : formatList(verbs.map(pastOf));
  const label = isAhead
    ? words(verb, short)
    : words(short, verb !== 'run' && !hasWord && pastOf(verb));
  const complement = words(object, rest, count > 1 && formatTimes(count));
  const doing = verbs.length === 1 && gerundOf(verb);
  return {
    ...(doing && { gerund: words(doing, complement) }),
    keywords: verb === 'run' ? acts.filter((act) => act.op === 'sql').flatMap(keywordsOf) : [],
    targetsWriter: acts.some((act) => namedMachines(act).includes(writer)),
    title: capitalize(words(done, complement)),
    label: words(label, count > 1 && `×${count}`),
  };
}
