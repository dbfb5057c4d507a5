/** Says what an entry of the list meant for MySQL's clients. */

import { isBurst } from '../../../scenario/compare/burst.ts';
import { hasEqualWaits, UNEQUAL_TIMERS_CAVEAT } from '../../../scenario/compare/caveats.ts';
import { comparedActOf } from '../../../scenario/compare/fair-faults.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import {
  comparePositions,
  endOfInstant,
  type Micros,
  type Position,
  seconds,
} from '../../../sim/engine/time.ts';
import type { BaselineAct } from '../../../sim/mysql/act.ts';
import { isReplicaActor, locateActor } from '../../../sim/mysql/topology.ts';
import { formatSpan } from '../../../text/time.ts';
import { formatLength } from '../../events/period.ts';
import { findVerdict, type MysqlVerdict } from '../../failover/mysql-verdict.ts';
import { describePhases } from '../../failover/phases.ts';
import { isWriteOrCommit } from '../../writes/write-record.ts';
import type { Account, AccountEntry } from '../account.ts';
import type { Stretch } from '../clients/experience.ts';
import { countUntil, valueAt } from '../clients/series.ts';
import { OUR_TIMEOUT, REPLACEMENT_WAIT } from '../stated-caveats.ts';
import { isCrash, type MysqlAnswer, type MysqlClientRecorder } from './mysql-clients.ts';
import {
  describeArrival,
  describeCopy,
  describeReplicaFault,
  type ReplicaFacts,
  whyNoReplica,
} from './replica-phrases.ts';
import {
  describeMismatch,
  findRoleHolder,
  findRoleMismatch,
  MYSQL_INSTANCES,
  ROLES_CAVEAT,
} from './roles.ts';

/** From a replacement until the next commit. A standby on a new host must start its server, and replay. */
const MAX_RECOVERY_US = { disk: seconds(2), host: seconds(20) };

export interface MysqlPhrase extends Pick<AccountEntry, 'tone'> {
  readonly text: string;
  /** Sentences that qualify its time. The list states each of them once. */
  readonly caveat?: string;
}

export interface Facts extends Pick<MysqlClientRecorder, 'series'> {
  readonly writes: readonly Stretch[];
  /** The first outage in which either system failed over. */
  readonly failover: Stretch | undefined;
  readonly aurora: Pick<Account, 'states' | 'failovers'>;
  readonly replica: ReplicaFacts | null;
  readonly run: Run;
  readonly untilUs: Micros;
  readonly isFarBehind: boolean;
}

export const startOf = ({ action, at }: AccountEntry): Micros =>
  (action?.interventions[0]?.at ?? at).timeUs;

/** The strip's footnotes, and the list's sentences for them. */
export const TIMEOUT_LABEL = `including ${OUR_TIMEOUT}`;
export const REPLACEMENT_LABEL = `including our ${REPLACEMENT_WAIT}`;
const CAVEATS: Readonly<Record<string, string>> = {
  [TIMEOUT_LABEL]: `MySQL’s outage includes ${OUR_TIMEOUT}.`,
  [REPLACEMENT_LABEL]: `MySQL’s ${REPLACEMENT_WAIT} is our setting.`,
};

/** Returns the machine whose replacement ended an outage. After it, MySQL only has to recover. */
export function replacementEnding(series: Facts['series'], { fromUs, toUs, isOpen }: Stretch) {
  const last = series.replacements
    .slice(0)
    .findLast(({ timeUs, value }) => timeUs <= toUs && !isReplicaActor(value));
  const maxUs = MAX_RECOVERY_US[last && MYSQL_INSTANCES.includes(last.value) ? 'host' : 'disk'];
  const isLate = last && last.timeUs > Math.max(fromUs, toUs - maxUs);
  return isLate && !isOpen ? last.value : undefined;
}

const plain = (text: string): MysqlPhrase => ({ text, tone: 'normal' });
const stopped = (text: string): MysqlPhrase => ({ text, tone: 'stopped' });
const HOST_REPLACED = 'until a host was replaced';
const UNMEASURED = plain('no commit before the next action');

/** One of an action's acts, and what it did to MySQL. */
interface ComparedAct extends Intervention {
  readonly compared: BaselineAct;
}

function findMismatch({ series, aurora }: Facts, { act, at, compared }: ComparedAct) {
  const [roles, { states, failovers }] = [valueAt(series.roles, at), aurora];
  const { writer, instances } =
    states.findLast((state) => comparePositions(state.at, at) <= 0) ?? states[0];
  return (
    roles &&
    findRoleMismatch(act, compared, findRoleHolder(writer, instances, failovers, at), roles)
  );
}

const withLead = (lead: string, phrase: MysqlPhrase): MysqlPhrase => ({
  ...phrase,
  text: `${lead}; ${phrase.text}`,
});

export function describeEntry(facts: Facts, entry: AccountEntry, nextUs: Micros): MysqlPhrase {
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
  const { fromUs, toUs, isOpen, caveat, phases = [] } = outage;
  if (isOpen && facts.isFarBehind)
    return stopped(`stopped for at least ${formatSpan(toUs - fromUs)}, and still being simulated`);
  const last = series.crashes.at(series.crashes.firstIndex(({ timeUs }) => timeUs >= toUs) - 1);
  const isShared = last && last.timeUs >= nextUs && last !== causeOf(facts, outage);
  const isUnequal = outage === failover && !hasEqualWaits(facts.run.scenario.config.engine);
  const caveats = [isUnequal && UNEQUAL_TIMERS_CAVEAT, caveat && CAVEATS[caveat]];
  const replaced = replacementEnding(series, outage);
  const parts = [
    `stopped for ${formatLength(outage)}`,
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

const VERDICTS: Readonly<Record<MysqlVerdict, string>> = {
  kept: 'it survived the recovery',
  'no binlog': 'the recovery discarded it, as it was not in the binlog',
  'no redo': 'the recovery discarded it',
};

/** Returns null for a statement that changes no data, and until a recovery has decided. */
function describeVerdict({ series, untilUs }: Facts, lost: MysqlAnswer, lostUs: Micros) {
  const { statement, session, sentUs } = lost;
  const recovery = series.recoveries.at(countUntil(series.recoveries, endOfInstant(lostUs)));
  if (!isWriteOrCommit(statement) || !recovery || recovery.timeUs > untilUs) return null;
  const next = series.answers
    .slice(countUntil(series.answers, endOfInstant(lostUs)))
    .find(({ value }) => value.session === session);
  return VERDICTS[findVerdict(recovery.value, session, sentUs, next?.value.sentUs)];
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
    if (outcome === 'unknown') {
      const verdict = describeVerdict(facts, value, timeUs);
      return stopped(`connection lost after ${wait}${verdict ? `; ${verdict}` : ''}`);
    }
    if (outcome === 'failed' || statement === statements.at(-1))
      return { ...plain(`${outcome} in ${wait}`), lsn };
  }
  return plain('no result so far');
}
