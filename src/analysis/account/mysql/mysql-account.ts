/** What the Compare view adds to a run's account: MySQL's writes, and a phrase for each entry. */

import { pairs } from 'd3-array';
import { burstLengthUs, isBurst } from '../../../scenario/compare/burst.ts';
import { hasEqualWaits, UNEQUAL_TIMERS_CAVEAT } from '../../../scenario/compare/caveats.ts';
import { comparedActOf } from '../../../scenario/compare/fair-faults.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import {
  comparePositions,
  endOfInstant,
  type Micros,
  millis,
  type Position,
  seconds,
} from '../../../sim/engine/time.ts';
import type { BaselineAct } from '../../../sim/mysql/act.ts';
import { isReplicaActor, locateActor } from '../../../sim/mysql/topology.ts';
import type { Caption } from '../../../text/caption.ts';
import { formatSpan } from '../../../text/span.ts';
import { describePhases, type Failover, failoversAt, withPhases } from '../../failover/phases.ts';
import type { Account, AccountEntry } from '../account.ts';
import type { Stretch, Success } from '../clients/experience.ts';
import { spansOf, stretchesOf } from '../clients/experience-of.ts';
import { RECOVERED_FACTOR } from '../clients/pace.ts';
import { countUntil, valueAt } from '../clients/series.ts';
import { OUR_TIMEOUT, REPLACEMENT_WAIT } from '../stated-caveats.ts';
import {
  isCrash,
  MYSQL_NOMINAL_WAIT_US,
  type MysqlAnswer,
  type MysqlClientRecorder,
} from './mysql-clients.ts';
import {
  describeArrival,
  describeCopy,
  describeReplicaFault,
  findCatchUp,
  type ReplicaFacts,
  whyNoReplica,
} from './replica-phrases.ts';
import type { ReplicaHistory } from './replica-recorder.ts';
import { describeMismatch, findRoleMismatch, MYSQL_INSTANCES, ROLES_CAVEAT } from './roles.ts';

const BURST_TAIL_US = millis(50);
/** The largest burst takes this many times the usual wait, at most. */
const BURST_FACTOR = 4;

/** During ordinary playback, MySQL's simulation can be this far behind Aurora's. */
const USUAL_GAP_US = millis(250);

/** From a replacement until the next commit. A standby on a new host must start its server, and replay. */
const MAX_RECOVERY_US = { disk: seconds(2), host: seconds(20) };

export interface MysqlPhrase extends Pick<AccountEntry, 'tone'> {
  readonly text: string;
  /** Sentences that qualify its time. The list states each of them once. */
  readonly caveat?: string;
}

export interface MysqlAccount {
  readonly untilUs: Micros;
  /** True if MySQL's simulation is far behind Aurora's. An ongoing outage is then longer than shown. */
  readonly isFarBehind: boolean;
  readonly writes: readonly Stretch[];
  readonly failovers: readonly Failover[];
  readonly commits: AppendLog<Success>;
  /** Null until one has been added. */
  readonly replica: ReplicaHistory | null;
  /** When the new replica applied the writes that came during its copy. */
  readonly catchUp: Pick<Stretch, 'fromUs' | 'toUs'> | null;
  /** By the key of the entry. An entry that is left out, or still ahead, has none. */
  readonly phrases: ReadonlyMap<string, MysqlPhrase>;
  /** While an action is left out, the account of the run that has it. */
  readonly original?: MysqlAccount | undefined;
  /** What that action changes on each database, once both runs have been simulated. */
  readonly comparison?: Caption | null;
}

interface Facts extends Pick<MysqlClientRecorder, 'series'> {
  readonly writes: readonly Stretch[];
  /** The first outage in which either system failed over. */
  readonly failover: Stretch | undefined;
  readonly states: Account['states'];
  readonly replica: ReplicaFacts | null;
  readonly run: Run;
  readonly untilUs: Micros;
  readonly isFarBehind: boolean;
}

export function mysqlAccountOf(
  clients: MysqlClientRecorder,
  { entries, states, untilUs: auroraUs }: Pick<Account, 'entries' | 'states' | 'untilUs'>,
  run: Run,
  untilUs: Micros,
): MysqlAccount {
  const { series } = clients;
  const until = endOfInstant(untilUs);
  const shown = entries.filter(
    ({ action, isAhead, at }) =>
      !isAhead && at.timeUs <= untilUs && (!action || action.status === 'applied'),
  );
  const times = shown.flatMap((entry) => (entry.action ? startOf(entry) : []));
  const bursts = burstsOf(run);
  const ends = bursts.flatMap(({ toUs }) => (toUs <= untilUs ? toUs : []));
  const writes = withoutQueueing(writesOf(clients, [...times, ...ends], until), bursts);
  // Aurora's failover ends first, so its time also stands beside an outage that still lasts.
  const failovers = [
    ...pairs(states).flatMap(([a, b]) => (a.writer === b.writer ? [] : b.at)),
    ...series.timeouts.slice(0).filter(({ value }) => value === 'primary'),
  ];
  const failover = writes.find((each) => each.kind === 'stopped' && includesAny(each, failovers));
  const committed = series.committedLsns.take(countUntil(series.committedLsns, until));
  const history = clients.replica.upTo(until, committed);
  const replica = history && { replica: history, committed, untilUs };
  const isFarBehind = auroraUs - untilUs > USUAL_GAP_US;
  const facts = { series, states, run, untilUs, isFarBehind, writes, failover, replica };
  const phrases = shown.map((entry, k) => {
    const next = shown.find(({ action }, later) => later > k && action);
    const nextUs = next ? startOf(next) : Infinity;
    const phrase = describeEntry(facts, entry, nextUs);
    return [entry.key, { ...phrase, text: `MySQL: ${phrase.text}.` }] as const;
  });
  return {
    untilUs,
    isFarBehind,
    writes,
    failovers: failoversAt(clients.phases, until),
    commits: series.commits.take(countUntil(series.commits, until)),
    replica: history,
    catchUp: replica && findCatchUp(replica),
    phrases: new Map(phrases),
  };
}

const includesAny = ({ fromUs, toUs }: Stretch, positions: readonly Position[]): boolean =>
  positions.some(({ timeUs }) => fromUs < timeUs && timeUs <= toUs);

const startOf = ({ action, at }: AccountEntry): Micros =>
  (action?.interventions[0]?.at ?? at).timeUs;

/** Each lasts until its last writes have committed, so that their waits do not color the time after it. */
const burstsOf = ({ interventions }: Run): readonly Pick<Stretch, 'fromUs' | 'toUs'>[] =>
  interventions.flatMap(({ act, at: { timeUs } }) =>
    isBurst(act) ? { fromUs: timeUs, toUs: timeUs + burstLengthUs(act) + BURST_TAIL_US } : [],
  );

/**
 * A burst's commits wait for the group ahead of theirs and for their rows, and so do the first of those
 * that an outage has held up. That is load, and not a fault.
 */
const withoutQueueing = (
  stretches: readonly Stretch[],
  bursts: ReturnType<typeof burstsOf>,
): readonly Stretch[] =>
  stretches.map((each) => {
    const burst = bursts.find(({ fromUs, toUs }) => fromUs <= each.fromUs && each.fromUs < toUs);
    const maxUs = (burst ? BURST_FACTOR : RECOVERED_FACTOR) * MYSQL_NOMINAL_WAIT_US;
    return (each.medianWaitUs ?? 0) <= maxUs && each.kind === 'slower'
      ? { ...each, kind: 'normal' }
      : each;
  });

/** The strip's footnotes, and the list's sentences for them. */
const TIMEOUT_LABEL = `including ${OUR_TIMEOUT}`;
const REPLACEMENT_LABEL = `including our ${REPLACEMENT_WAIT}`;
const CAVEATS: Readonly<Record<string, string>> = {
  [TIMEOUT_LABEL]: `MySQL’s outage includes ${OUR_TIMEOUT}.`,
  [REPLACEMENT_LABEL]: `MySQL’s ${REPLACEMENT_WAIT} is our setting.`,
};

/** Returns the machine whose replacement ended an outage. After it, MySQL only has to recover. */
function replacementEnding(series: Facts['series'], { fromUs, toUs, isOpen }: Stretch) {
  const last = series.replacements
    .slice(0)
    .findLast(({ timeUs, value }) => timeUs <= toUs && !isReplicaActor(value));
  const maxUs = MAX_RECOVERY_US[last && MYSQL_INSTANCES.includes(last.value) ? 'host' : 'disk'];
  const isLate = last && last.timeUs > Math.max(fromUs, toUs - maxUs);
  return isLate && !isOpen ? last.value : undefined;
}

function withCaveat(series: Facts['series'], outage: Stretch): Stretch {
  if (outage.isOpen) return outage;
  if (replacementEnding(series, outage)) return { ...outage, caveat: REPLACEMENT_LABEL };
  return includesAny(outage, series.timeouts.slice(0))
    ? { ...outage, caveat: TIMEOUT_LABEL }
    : outage;
}

function writesOf(
  { series, writes, phases }: MysqlClientRecorder,
  actionTimes: readonly Micros[],
  until: Position,
): readonly Stretch[] {
  const spans = spansOf(writes.outagesUntil(until), actionTimes);
  const failovers = failoversAt(phases, until);
  return stretchesOf(series.commits, spans, MYSQL_NOMINAL_WAIT_US, until).map((stretch) => {
    const { kind, fromUs, toUs, isOpen } = stretch;
    const blockage = series.blockages.at(
      countUntil(series.blockages, isOpen ? until : { timeUs: toUs, n: 0 }) - 1,
    );
    if (kind === 'stopped') {
      const blockedUs = blockage?.value ? toUs : (blockage?.timeUs ?? 0);
      return withPhases(withCaveat(series, stretch), failovers, blockedUs);
    }
    return blockage?.value
      ? { ...stretch, blockedFromUs: Math.max(fromUs, blockage.timeUs) }
      : stretch;
  });
}

const plain = (text: string): MysqlPhrase => ({ text, tone: 'normal' });
const stopped = (text: string): MysqlPhrase => ({ text, tone: 'stopped' });
const HOST_REPLACED = 'until a host was replaced';
const UNMEASURED = plain('no commit before the next action');

/** One of an action's acts, and what it did to MySQL. */
interface ComparedAct extends Intervention {
  readonly compared: BaselineAct;
}

function findMismatch({ series, states }: Facts, { act, at, compared }: ComparedAct) {
  const roles = valueAt(series.roles, at);
  const { writer: id, instances } =
    states.findLast((state) => comparePositions(state.at, at) <= 0) ?? states[0];
  const writer = { id, az: instances.find((each) => each.id === id)?.az };
  return roles && findRoleMismatch(act, compared, writer, roles);
}

const withLead = (lead: string, phrase: MysqlPhrase): MysqlPhrase => ({
  ...phrase,
  text: `${lead}; ${phrase.text}`,
});

function describeEntry(facts: Facts, entry: AccountEntry, nextUs: Micros): MysqlPhrase {
  const { run, replica, untilUs } = facts;
  const interventions = entry.action?.interventions ?? [];
  const acts = interventions.flatMap((each): ComparedAct[] => {
    const compared = each.at.timeUs <= untilUs && comparedActOf(run, each);
    return compared ? [{ ...each, compared }] : [];
  });
  const addition = acts.find(({ compared }) => compared.op === 'add-replica');
  if (addition) return plain(describeCopy(replica, addition.at.timeUs));
  const [first] = interventions;
  if (first?.act.op === 'add-instance')
    return plain(`gets no replica, ${whyNoReplica(run, first)}`);
  const answer = describeStatements(facts, acts);
  if (answer) return answer;
  const phrase = withNewHost(facts, describeWrites(facts, entry, acts, nextUs), acts.at(-1));
  const mismatch = acts.map((each) => findMismatch(facts, each)).find(Boolean);
  if (mismatch) {
    const caveat = [ROLES_CAVEAT, phrase.caveat].filter(Boolean).join(' ');
    return { ...withLead(describeMismatch(mismatch), phrase), caveat };
  }
  const last = acts.at(-1);
  if (!last) return entry.action ? withLead('no counterpart', phrase) : phrase;
  const lead = replica && describeReplicaFault(replica, last.compared, last.at.timeUs);
  return lead ? withLead(lead, phrase) : phrase;
}

/** Says that RDS replaced the instance that an act killed, or had replaced the one that it restarts. */
function describeNewHost({ series, untilUs }: Facts, { compared, at }: ComparedAct): string | null {
  if (!('target' in compared) || !MYSQL_INSTANCES.includes(compared.target)) return null;
  const { op, target } = compared;
  const replacements = series.replacements
    .slice(0)
    .filter(({ timeUs, value }) => value === target && timeUs <= untilUs);
  const next = replacements.find(({ timeUs }) => timeUs > at.timeUs);
  if (
    op === 'restore' &&
    replacements[0] !== next &&
    !valueAt(series.roles, at)?.down.includes(target)
  )
    return 'RDS had already replaced that host';
  if (op !== 'crash' || !next) return null;
  const meanwhile = series.roles.slice(
    countUntil(series.roles, at),
    countUntil(series.roles, next),
  );
  return meanwhile.every(({ value }) => value.down.includes(target))
    ? `RDS replaced that host after ${formatSpan(next.timeUs - at.timeUs)}`
    : null;
}

function withNewHost(facts: Facts, phrase: MysqlPhrase, act: ComparedAct | undefined): MysqlPhrase {
  const host = act && !phrase.text.includes(HOST_REPLACED) && describeNewHost(facts, act);
  if (!host) return phrase;
  const caveat = [phrase.caveat, CAVEATS[REPLACEMENT_LABEL]].filter(Boolean).join(' ');
  return { ...phrase, text: `${phrase.text}; ${host}`, caveat };
}

/** Returns null if the action has no SQL. */
function describeStatements(facts: Facts, acts: readonly ComparedAct[]): MysqlPhrase | null {
  // A word's action also includes the read that follows its UPDATE.
  const { compared: sql, at } = acts.find(({ compared }) => compared.op === 'sql') ?? {};
  if (sql?.op !== 'sql' || !at) return null;
  const { lsn, ...answer } = describeAnswer(facts, sql.statements, at.timeUs);
  if (sql.onReplica) return { ...answer, text: `on its replica, ${answer.text}` };
  if (!facts.replica || lsn === undefined || !acts.some(({ act }) => isBurst(act))) return answer;
  return withLead(answer.text, plain(describeArrival(facts.replica, lsn)));
}

/** Says what the primary's clients experienced after an entry. */
function describeWrites(
  facts: Facts,
  entry: AccountEntry,
  acts: readonly ComparedAct[],
  nextUs: Micros,
): MysqlPhrase {
  const fromUs = startOf(entry);
  const crashes = acts.filter(({ compared }) => isCrash(compared));
  const caused = facts.writes.find((stretch) => {
    const cause = causeOf(facts, stretch);
    return cause && crashes.some(({ at }) => comparePositions(at, cause) === 0);
  });
  if (caused) return describeOutage(facts, caused, nextUs);
  // While playback is paused, a later action of the same microsecond can be the one that stops writes.
  const blocker = valueAt(facts.series.blockages, endOfInstant(fromUs));
  const precedesStop =
    blocker && entry.action?.interventions.some(({ at }) => comparePositions(at, blocker) < 0);
  if (precedesStop) return UNMEASURED;
  // A failover's entry also says when Aurora's writes resumed, which “then” would seem to mean.
  const moment = entry.key.startsWith('failover') ? 'when Aurora opened' : 'then';
  return describePeriod(facts, fromUs, acts.length > 0 ? nextUs : fromUs, moment);
}

const causeOf = ({ series }: Facts, { evidentUs }: Stretch): Position | null | undefined =>
  evidentUs ? valueAt(series.blockages, { timeUs: evidentUs, n: 0 }) : null;

function describeOutage(facts: Facts, outage: Stretch, nextUs: Micros): MysqlPhrase {
  const { series, failover } = facts;
  const { fromUs, toUs, isOpen, caveat } = outage;
  if (isOpen && facts.isFarBehind)
    return stopped(`stopped for at least ${formatSpan(toUs - fromUs)}, and still being simulated`);
  const last = series.crashes.at(series.crashes.firstIndex(({ timeUs }) => timeUs >= toUs) - 1);
  const isShared = last && last.timeUs >= nextUs && last !== causeOf(facts, outage);
  const length = `stopped for ${formatSpan(toUs - fromUs)}${isOpen ? ' so far' : ''}`;
  const isUnequal = outage === failover && !hasEqualWaits(facts.run.scenario.config.engine);
  const caveats = [isUnequal && UNEQUAL_TIMERS_CAVEAT, caveat && CAVEATS[caveat]];
  const replaced = replacementEnding(series, outage);
  const { phases = [] } = outage;
  const parts = [
    length,
    isShared && 'together with a later fault',
    replaced &&
      (locateActor(replaced).role === 'volume' ? 'until a disk was replaced' : HOST_REPLACED),
  ];
  return {
    ...stopped(
      parts.filter(Boolean).join(', ') + (phases.length > 0 ? ` (${describePhases(phases)})` : ''),
    ),
    caveat: caveats.filter(Boolean).join(' '),
  };
}

function describeEnd(
  { toUs, isOpen, isAbandoned }: Stretch,
  fromUs: Micros,
  nextUs: Micros,
  moment: string,
): MysqlPhrase {
  if (isOpen) return stopped('still stopped');
  if (toUs > nextUs) return stopped(`still stopped ${moment}`);
  return plain(
    `${isAbandoned ? 'available again' : 'writes resumed'} ${formatSpan(toUs - fromUs)} later`,
  );
}

/** Describes the writes at `fromUs`, and mentions the end of their outage if it precedes `nextUs`. */
function describePeriod(
  { writes }: Facts,
  fromUs: Micros,
  nextUs: Micros,
  moment: string,
): MysqlPhrase {
  const stretch = writes.findLast((each) => each.fromUs <= fromUs);
  if (stretch?.kind === 'stopped') return describeEnd(stretch, fromUs, nextUs, moment);
  if ((stretch?.blockedFromUs ?? Infinity) <= fromUs) return stopped('cannot commit');
  if (!stretch?.medianWaitUs) return stretch?.isOpen ? plain('no new commit yet') : UNMEASURED;
  const wait = `${formatSpan(stretch.medianWaitUs)} per commit`;
  return stretch.kind === 'slower' ? { text: `slower, ${wait}`, tone: 'slower' } : plain(wait);
}

/** A rollback belongs to the session's latest statement that lost its connection. */
function describeLoss(
  { series, untilUs }: Facts,
  { session }: MysqlAnswer,
  lostUs: Micros,
  wait: string,
): MysqlPhrase {
  const next = series.answers
    .slice(countUntil(series.answers, endOfInstant(lostUs)))
    .find(({ value }) => value.session === session && value.outcome === 'unknown');
  const endUs = Math.min(untilUs, next?.timeUs ?? Infinity);
  const isRolledBack = series.rollbacks
    .slice(0)
    .some(({ timeUs, value }) => value === session && lostUs <= timeUs && timeUs <= endUs);
  const fate = isRolledBack ? '; the recovery discarded it, as it was not in the binlog' : '';
  return stopped(`connection lost after ${wait}${fate}`);
}

function describeAnswer(
  facts: Facts,
  statements: readonly Statement[],
  sentUs: Micros,
): MysqlPhrase & Partial<Pick<MysqlAnswer, 'lsn'>> {
  const { series, untilUs } = facts;
  const [start, end] = [sentUs, untilUs].map((us) => countUntil(series.answers, endOfInstant(us)));
  for (const { timeUs, value } of series.answers.slice(start ?? 0, end)) {
    const { statement, outcome, lsn } = value;
    if (!statements.includes(statement)) continue;
    const wait = formatSpan(timeUs - sentUs);
    if (outcome === 'unknown') return describeLoss(facts, value, timeUs, wait);
    if (outcome === 'failed' || statement === statements.at(-1))
      return { ...plain(`${outcome} in ${wait}`), lsn };
  }
  return plain('no result so far');
}
