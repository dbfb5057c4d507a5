/** Names an action in the list ("Killed zone C") and above the strip ("zone C killed"). */

import { isSegment } from '../../../sim/aurora/cluster/cluster.ts';
import type { Act, SqlAct } from '../../../sim/aurora/intervention.ts';
import { formatPpmAsPercent } from '../../../sim/aurora/narration/format.ts';
import {
  CONTROL_PLANE_ID,
  INITIAL_WRITER_ID,
  isInstanceId,
  parseSegmentId,
  RESTORED_INSTANCE_ID,
} from '../../../sim/aurora/volume/topology.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import {
  capitalize,
  formatCount,
  formatList,
  formatNumber,
  spellCount,
} from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import { quoteWord } from '../../../text/word.ts';
import type { AccountEntry } from '../account.ts';
import { isImportedRows } from '../actions/list-actions.ts';
import { formatTimes } from './duration.ts';

type Phrase = readonly [verb: string, object: string, rest?: string];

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
  stop: 'stopping',
};

/** The other irregular verbs name requests and settings, whose phrases read badly in a sentence. */
const gerundOf = (verb: string): string | undefined =>
  verb in IRREGULAR_PAST ? IRREGULAR_GERUND[verb] : verb.replace(/e?$/, 'ing');

/** Names a machine by the role that it had while `writer` was the writer. */
export function nameOf(id: string, writer: string): string {
  if (id === CONTROL_PLANE_ID) return 'the control plane';
  if (id === INITIAL_WRITER_ID) return id === writer ? 'the writer' : 'the old writer';
  if (isSegment(id)) return `a copy in PG ${parseSegmentId(id).group}`;
  if (id === writer) return `the writer ${id}`;
  return isInstanceId(id) ? `replica ${id}` : id;
}

const namesOf = (ids: readonly string[], writer: string): string =>
  ids.length > (ids.some(isSegment) ? 1 : 3) || ids.length === 0
    ? spellCount(ids.length, ids.some(isInstanceId) ? 'machine' : 'node')
    : formatList(ids.map((id) => nameOf(id, writer)));

const keywordsOf = ({ statements }: SqlAct): readonly string[] =>
  statements
    .slice(0, 4)
    .map(
      (each) =>
        printStatement(each).match(/^(?:(?:CREATE|DROP|ALTER|START|SHOW) )?\w+/)?.[0] ?? 'SQL',
    );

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

type Phrasers = {
  readonly [Op in Act['op']]: (
    act: Extract<Act, { op: Op }>,
    name: string,
    writer: string,
  ) => Phrase;
};

const PHRASES: Phrasers = {
  crash: (_, name) => ['kill', name],
  restore: (_, name) => ['restart', name],
  lose: (_, name) => ['destroy', `${name}’s disk`],
  'crash-zone': ({ az }) => ['kill', `zone ${az}`],
  'restore-zone': ({ az }) => ['restart', `zone ${az}`],
  control: ({ on }) => [on ? 'restart' : 'kill', 'the control plane'],
  slow: ({ on }, name) => (on ? ['slow', name] : ['restore', `${name}’s speed`]),
  isolate: ({ on }, name) => [on ? 'cut off' : 'reconnect', name],
  'isolate-zone': ({ az, on }) => [on ? 'cut off' : 'reconnect', `zone ${az}`],
  partition: ({ from, to, on }, _, writer) => [
    on ? 'partition' : 'reconnect',
    namesOf(from, writer),
    `${on ? 'from' : 'to'} ${namesOf(to, writer)}`,
  ],
  'drop-next': (_, name) => ['drop', 'the next message', `to ${name}`],
  'drop-redo': (_, name) => ['drop', `redo to ${name}`],
  'drop-ack': (_, name) => ['drop', `${name}’s ack`],
  loss: ({ ppm }) => ratePhrase('message loss', ppm),
  duplicate: ({ ppm }) => ratePhrase('message duplication', ppm),
  sql: (act, _, writer) => sqlPhrase(act, writer),
  write: ({ count }) => ['send', spellCount(count, 'write')],
  records: ({ groups }) => ['send', spellCount(groups.length, 'redo record')],
  read: ({ target }, name) => ['send', 'a read', isInstanceId(target) ? `to ${name}` : ''],
  workload: ({ workload: { on, perSecond } }) =>
    on ? ['set', 'the load', `to ${formatNumber(perSecond)} per second`] : ['stop', 'the load'],
  'reserve-row': () => ['reserve', 'a row'],
  corrupt: ({ page }, name) => ['corrupt', `page ${page}`, `on ${name}`],
  promote: ({ target }) => ['request', 'a failover', target === null ? '' : `to ${target}`],
  'add-instance': ({ az }) => ['add', 'a replica', `in zone ${az}`],
  'remove-instance': (_, name) => ['delete', name],
  'set-tier': ({ tier }, name) => ['set', `${name}’s tier`, `to ${tier}`],
  replace: (_, name) => ['request', 'a replacement', `for ${name}`],
  patch: (_, name) => ['patch', name.length === 1 ? `zone ${name}` : name],
  'extended-loss': ({ az, on }) =>
    on ? ['exclude', `zone ${az}`, 'from the quorum'] : ['include', `zone ${az}`, 'in the quorum'],
  grow: () => ['add', 'a protection group'],
  'restore-volume': ({ toUs }) => ['restore', 'a backup', `as of ${formatSpan(toUs)}`],
};

const phraseOf = (act: Act, name: string, writer: string): Phrase =>
  (PHRASES[act.op] as (act: Act, name: string, writer: string) => Phrase)(act, name, writer);

const countRows = (act: Act): number =>
  act.op === 'sql'
    ? act.statements.reduce((sum, each) => sum + (each.kind === 'insert' ? each.rows.length : 0), 0)
    : 0;

/** Returns one phrase for each time that the action did something. */
function phrasesOf(
  acts: readonly Act[],
  machines: readonly string[],
  writer: string,
): readonly Phrase[] {
  const total = (count: (act: Act) => number) => acts.reduce((sum, act) => sum + count(act), 0);
  if (acts.length > 1 && acts.some(isImportedRows))
    return [['insert', formatCount(total(countRows), 'row')]];
  const writes = total((act) => (act.op === 'write' ? act.count : 0));
  if (writes > 0) return [phraseOf({ op: 'write', count: writes }, '', writer)];
  const name = namesOf(machines, writer);
  return (machines.length > 1 ? acts.slice(0, 1) : acts).map((act) => phraseOf(act, name, writer));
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
  const phrases = word
    ? acts.map((): Phrase => ['write', quoteWord(word)])
    : phrasesOf(acts, machines, writer);
  const [verb, object, rest] = phrases[0] ?? ['', ''];
  const verbs = [...new Set(phrases.map(([each]) => each))];
  const count = phrases.filter((each) => each[0] === verb && each[1] === object).length;
  const words = (...parts: readonly (string | false | undefined)[]) =>
    parts.filter(Boolean).join(' ');
  const done = isAhead ? `will ${formatList(verbs)}` : formatList(verbs.map(pastOf));
  const short = object.replace(/^(the|an?|replica) /, '');
  const label = isAhead
    ? words(verb, short)
    : words(short, verb !== 'run' && !word && pastOf(verb));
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
