/**
 * Checks what a caption of Compare claims against both systems' histories. A claim about the future,
 * or about what a query returns, is tried on a copy of their simulations.
 */
import { mean, pairs, sum } from 'd3-array';
import type { BothClaim, BothFact } from '../../../analysis/compare/clusters/claim.ts';
import type { Side } from '../../../analysis/compare/clusters/model.ts';
import type { WriteFate } from '../../../analysis/writes/write-fate.ts';
import { latestWord } from '../../../scenario/acts/written-words.ts';
import { BURST_US } from '../../../scenario/compare/burst.ts';
import { createComparedTimeline } from '../../../scenario/compare/fair-faults.ts';
import { interventionsUpTo } from '../../../scenario/run.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { seconds } from '../../../sim/engine/time.ts';
import type { BaselineNote } from '../../../sim/mysql/notes.ts';
import type { Fact, Histories } from './history.testkit.ts';

/** This covers the replacement of a host, and the recovery on it. */
const MAX_OUTAGE_US = seconds(150);
const PAIRED_REPLICA = 'R2';
/** The time to replay one record. */
const RECORD_US = 16_932;

const actsOf = ({ run, at }: Histories) => interventionsUpTo(run, at);
const wordOf = ({ run, at }: Histories) => latestWord(run, at)!;
const burstOf = (histories: Histories) =>
  actsOf(histories).findLast(({ act }) => act.op === 'write' && act.perSecond);

/** Returns the first note that matches if the user does nothing more. */
function awaitOnMysql({ kernel, nowUs }: Histories, test: (note: BaselineNote) => boolean) {
  for (const { notes } of kernel.fork([]).runUntil(nowUs + MAX_OUTAGE_US)) {
    const note = notes.find(test);
    if (note) return note;
  }
  return undefined;
}

function commitsSoon({ world, kernel, nowUs }: Histories, side: Side): boolean {
  for (const { notes } of (side === 'aurora' ? world : kernel)
    .fork([])
    .runUntil(nowUs + seconds(2)))
    if (notes.some(({ type }) => type === 'commit-returned')) return true;
  return false;
}

/** True if a side lacks a writer or enough disks, or has not committed since its writer opened. */
function hasCauseToStop({ aurora, mysql, nowUs }: Histories, side: Side): boolean {
  const history = side === 'aurora' ? aurora : mysql;
  const [openedUs = 0] = history.writers.at(-1) ?? [];
  const lastUs = Math.max(openedUs, history.restoredUs);
  const hasResumed = (history.commits.at(-1)?.us ?? 0) > lastUs && lastUs < nowUs - seconds(1);
  return !history.writerAt(nowUs + 1) || history.down.size > 0 || !hasResumed;
}

/** Selects the word's row, or else the workload's. Returns undefined if no result comes. */
function select(histories: Histories, side: Side, onReplica: boolean, replica = PAIRED_REPLICA) {
  const { run, world, kernel, aurora, nowUs } = histories;
  const id = latestWord(run, histories.at)?.id ?? run.scenario.config.workload.hotRowId ?? 0;
  const sessions = run.interventions.map(({ act }) => (act.op === 'sql' ? act.session : 0));
  const session = 1 + Math.max(FIRST_CONSOLE_SESSION, ...sessions);
  const statement = {
    kind: 'select',
    table: { database: 'shop', table: 'orders' },
    where: [{ column: 'id', is: '=', value: id }],
    columns: ['item'],
    limit: null,
  } as const;
  const act = { op: 'sql', session, statements: [statement], text: '' } as const;
  const endpoint = onReplica ? replica : aurora.writers.at(-1)![1];
  const fork =
    side === 'aurora'
      ? world.fork([{ at: world.position, act: { ...act, endpoint } }])
      : kernel.fork([{ at: kernel.position, act: { ...act, ...(onReplica && { onReplica }) } }]);
  for (const { envelope } of fork.runUntil(nowUs + seconds(onReplica ? 1 : 10))) {
    const { message } = envelope;
    if (message.type === 'REPLY' && message.session === session && message.result?.kind === 'rows')
      return message.result.rows[0]?.at(-1);
  }
  return undefined;
}

function confirmedUs(histories: Histories, side: Side): number | undefined {
  const { session, update } = wordOf(histories);
  const [us = -1, problem] = histories[side].replies.get(session) ?? [];
  return us > update.at.timeUs && problem === null ? us : undefined;
}

function isFateTrue(histories: Histories, side: Side, { client, storage }: WriteFate): boolean {
  const { word, update } = wordOf(histories);
  const isTold = confirmedUs(histories, side) !== undefined;
  if (isTold !== (client === 'committed' || client === 'uncommitted')) return false;
  const hasRecovered = histories[side].writers.some(([us]) => us > update.at.timeUs);
  if (storage === 'undecided') return !hasRecovered;
  if (storage === 'pending' || storage === 'open') return !isTold;
  if ((storage === 'recovered' || storage === 'discarded') && !hasRecovered) return false;
  const isThere = storage === 'durable' || storage === 'recovered' || client === 'uncommitted';
  return (select(histories, side, false) === word) === isThere;
}

const commitOf = (histories: Histories, side: Side) =>
  histories[side].commits.find(
    ({ isWord, us }) => isWord && us > wordOf(histories).update.at.timeUs,
  );

function lagOf(histories: Histories, side: Side): number | undefined {
  const commit = commitOf(histories, side);
  const shownUs = commit?.shownUs.get(side === 'aurora' ? PAIRED_REPLICA : 'MySQL');
  return commit && shownUs && shownUs - commit.us;
}

/** A client's SELECT takes time to arrive, so it can find the word on a replica that still lacks it now. */
function isAnswerTrue(histories: Histories, side: Side, value: unknown): boolean {
  const later = select(histories, side, true);
  const word = latestWord(histories.run, histories.at)?.word;
  const isOnItsWay = word !== undefined && later === word && lagOf(histories, side) === undefined;
  return isOnItsWay ? value !== undefined && value !== word : value === later;
}

const notesSince = <Type extends BaselineNote['type']>(
  { mysql }: Histories,
  fromUs: number,
  type: Type,
) =>
  mysql.notes.flatMap(([us, note]) =>
    us >= fromUs && note.type === type
      ? { ...(note as Extract<BaselineNote, { type: Type }>), us }
      : [],
  );

function isPaceTrue(histories: Histories, { perSecond, commitUs, appliers }: BothFact['pace']) {
  const { at, act } = burstOf(histories)!;
  const applied = notesSince(histories, at.timeUs, 'replica-applied');
  const busy = pairs(applied).filter(([a, b]) => a.waiting > 0 && b.us < at.timeUs + BURST_US);
  const counted = seconds(busy.length) / sum(busy, ([a, b]) => b.us - a.us);
  const isClose = (said: number, actual: number) => Math.abs(said / actual - 1) < 0.05;
  return (
    act.op === 'write' &&
    act.appliers === appliers &&
    isClose(perSecond, counted) &&
    isClose(commitUs, mean(busy, ([, { tookUs }]) => tookUs)!)
  );
}

/** Counts the entries that have reached MySQL's replica since it last started, and that it cannot show. */
function countUnapplied({ mysql }: Histories, belowLsn = Infinity): number {
  const appliedLsn = mysql.commits.findLast(({ shownUs }) => shownUs.has('MySQL'))?.lsn ?? 0;
  return [...mysql.received].filter((lsn) => lsn > appliedLsn && lsn < belowLsn).length;
}

/** The replica shows commits in order, and its latest copy has those from before it began. */
function lacksCommits({ mysql }: Histories): boolean {
  const [copiedUs = 0] = mysql.states.findLast(([, state]) => state === 'copying') ?? [];
  const last = mysql.commits.at(-1);
  return !!last && last.us > copiedUs && !last.shownUs.has('MySQL');
}

function isStageTrue({ mysql }: Histories, stage: BothFact['mysqlReplica']): boolean {
  const [, state = 'launching'] = mysql.states.at(-1) ?? [];
  if (state === 'down' || state === 'launching')
    return stage === (state === 'down' ? 'down' : 'starting');
  if (mysql.down.has('ebsC') || mysql.down.has('mirrorC')) return stage === 'blocked';
  if (state === 'open') return stage === 'ready' || stage === 'catching up';
  return stage === (state === 'copying' ? 'copying' : 'catching up');
}

function auroraReplicaState({ aurora }: Histories, id: string) {
  if (aurora.down.has(id)) return 'down';
  if (aurora.recovering.has(id)) return 'promoted';
  return aurora.serving.has(id) ? 'open' : 'starting';
}

/** The disks in use are the primary's, and the standby's unless the next write leaves them out. */
function disksWithWord(histories: Histories, place: 'log' | 'pages'): number {
  const { ledger } = histories;
  const hasStandby = usesStandby(histories);
  const { word, id } = wordOf(histories);
  return [...ledger.disks].filter(([name, { log, pages }]) => {
    const rows =
      place === 'log'
        ? log.flatMap(({ delta }) => (delta.kind === 'put-row' ? delta.row : []))
        : [...pages.values()].flatMap(({ body }) => (body.kind === 'leaf' ? body.rows : []));
    const isInUse = hasStandby || name.at(-1) === ledger.open?.at(-1);
    return isInUse && rows.findLast(({ key }) => key === id)?.values.includes(word);
  }).length;
}

/** Goes by MySQL's next write. A standby that asks to rejoin before then is not in use now. */
function usesStandby({ kernel, nowUs }: Histories): boolean {
  for (const { envelope, notes } of kernel.fork([]).runUntil(nowUs + MAX_OUTAGE_US)) {
    if (envelope.type === 'HELLO') return false;
    const write = notes.find((note) => note.type === 'write-done');
    if (write) return write.hops.some(({ step }) => step === 'to standby');
  }
  return false;
}

/** Returns the phases of a side's latest failover with their starts, the last being `open` once it is over. */
function phasesOf(histories: Histories, side: Side): (readonly [us: number, phase: string])[] {
  const { writers, crashes, steps } = histories[side];
  const isOpen = histories[side].writerAt(histories.nowUs + 1) !== null;
  const [sinceUs, writer] = writers.at(isOpen ? -2 : -1) ?? [];
  const [crashUs] = crashes.find(([us, id]) => id === writer && us >= sinceUs!) ?? [];
  if (crashUs === undefined) return [[0, 'open']];
  const end = isOpen ? [[writers.at(-1)![0], 'open'] as const] : [];
  return [[crashUs, 'noticing'], ...steps.filter(([us]) => us >= crashUs), ...end];
}

const timeIn = (histories: Histories, side: Side, phase: string): number =>
  sum(pairs(phasesOf(histories, side)), ([[fromUs, each], [toUs]]) =>
    each === phase ? toUs - fromUs : 0,
  );

const openedUs = (histories: Histories, side: Side): number => histories[side].writers.at(-1)![0];
const gapUs = (histories: Histories): number =>
  openedUs(histories, 'mysql') - openedUs(histories, 'aurora');

/** Returns the time of MySQL's recovery that its log does not account for, if a disk of its zone has died. */
function diskWaitUs(histories: Histories): number {
  const { mysql, ledger } = histories;
  const hasLostDisk = mysql.crashes.some(
    ([, id]) => id !== ledger.open && id.at(-1) === ledger.open?.at(-1),
  );
  return hasLostDisk ? timeIn(histories, 'mysql', 'recovery') - ledger.replayed! * RECORD_US : 0;
}

function wasAtPeak({ run }: Histories): boolean {
  const crashUs = run.interventions.at(-1)!.at.timeUs;
  const { kernel } = createComparedTimeline({
    ...run,
    interventions: run.interventions.slice(0, -1),
  });
  for (const { timeUs, notes } of kernel.runUntil(crashUs + 1_000))
    for (const note of notes)
      if (timeUs > crashUs && note.type === 'write-begun' && note.block === 'checkpoint')
        return true;
  return false;
}

/** The cause must account for most of the difference. */
function isCauseTrue(histories: Histories, cause: string): boolean {
  if (cause === 'disk') return diskWaitUs(histories) / gapUs(histories) > 0.5;
  const phase = cause === 'waiting' ? 'noticing' : cause;
  const lostUs = timeIn(histories, 'mysql', phase) - timeIn(histories, 'aurora', phase);
  return lostUs / gapUs(histories) > 0.5;
}

function answersReads(histories: Histories, side: Side): boolean {
  const replicas = side === 'aurora' ? ['R1', PAIRED_REPLICA, 'R3'] : [PAIRED_REPLICA];
  return replicas.some((id) => select(histories, side, true, id) !== undefined);
}

/** Returns how many records MySQL replays if its primary crashes now, or has crashed. */
function countToReplay({ kernel, ledger, nowUs }: Histories): number | undefined {
  const crash = { at: kernel.position, act: { op: 'crash', target: ledger.open! } } as const;
  for (const { notes } of kernel.fork(ledger.open ? [crash] : []).runUntil(nowUs + MAX_OUTAGE_US))
    for (const note of notes) if (note.type === 'recovered') return note.records;
  return undefined;
}

/** Blocks that are on their way to the standby can still change its log, so this goes by its disk until they have arrived. */
function isBacklogTrue(histories: Histories, records: number): boolean {
  const { ledger } = histories;
  const isSettled = !ledger.open && ledger.flights.size === 0;
  if (isSettled && ledger.disks.get('ebsB')!.queue.length === 0)
    return countToReplay(histories) === records;
  const { log, pages } = ledger.disks.get(ledger.open === 'mysqlB' ? 'ebsA' : 'ebsB')!;
  // A recovery drops the last records if their binlog is missing, but never a confirmed commit's.
  const lacking = log.filter(
    ({ lsn, page }) => lsn <= ledger.committedLsn && lsn > (pages.get(page)?.lsn ?? 0),
  );
  return lacking.length <= records && records <= log.length;
}

const isInBurst = (histories: Histories, us: number): boolean =>
  us > burstOf(histories)!.at.timeUs && us <= actsOf(histories).at(-1)!.at.timeUs;

const eachSide = <Value>(
  claimed: { readonly [Name in Side]?: Value | undefined },
  test: (side: Side, value: Value) => boolean,
): boolean =>
  (['aurora', 'mysql'] as const).every((side) => {
    const value = claimed[side];
    return value === undefined || test(side, value);
  });

const CHECKS: { [Name in keyof BothFact]: (said: BothFact[Name], of: Histories) => boolean } = {
  isStopped: (said, of) =>
    eachSide(said, (side, isStopped) => (isStopped ? hasCauseToStop : commitsSoon)(of, side)),
  // `account-judge.testkit.ts` checks the roles that each kill hit.
  isUneven: (_, of) => actsOf(of).some(({ act }) => act.op !== 'sql' && act.op !== 'reserve-row'),
  down: (ids, { mysql }) => ids.every((id) => mysql.down.has(id)),
  slow: (ids, { mysql }) => ids.every((id) => mysql.slow.has(id)),
  primaryAz: (az, { ledger }) => ledger.open === `mysql${az}`,
  usesStandby: (said, of) => usesStandby(of) === said,
  outlook(said, of) {
    if (said === 'none') return !awaitOnMysql(of, ({ type }) => type === 'commit-returned');
    const note = awaitOnMysql(of, ({ type }) => type === 'recovered');
    return note?.type === 'recovered' && note.instance !== of.mysql.writers.at(-1)![1];
  },
  awaitReplacement: (ids, of) =>
    ids.every(
      (id) =>
        of.mysql.down.has(id) &&
        awaitOnMysql(of, (note) => note.type === 'replaced' && note.machine === id),
    ),
  replaced: (ids, { mysql }) => ids.every((id) => mysql.healed.some(([, each]) => each === id)),
  hasTakenOver: (said, { mysql: { writers } }) =>
    said === (writers.at(-1)![1] !== writers.at(-2)?.[1]),
  replayed: (count, { ledger }) => ledger.replayed === count,
  phase: (said, of) => eachSide(said, (side, phase) => phasesOf(of, side).at(-1)![1] === phase),
  reads: (said, of) => eachSide(said, (side, answers) => answersReads(of, side) === answers),
  backlog: (records, of) => isBacklogTrue(of, records),
  toReplay: (records, of) => countToReplay(of) === records,
  commits: (said, of) =>
    eachSide(
      said,
      (side, count) => of[side].confirmedUs.filter((us) => isInBurst(of, us)).length === count,
    ),
  wasLogFull: (said, of) =>
    said === notesSince(of, 0, 'log-full').some(({ us }) => isInBurst(of, us)),
  wasAtPeak: (said, of) => said === wasAtPeak(of),
  successor: (id, { aurora }) => [...aurora.recovering].at(-1) === id,
  openedUs: (said, of) => eachSide(said, (side, us) => openedUs(of, side) === us),
  later: (said, of) =>
    said === (Math.abs(gapUs(of)) <= seconds(0.2) ? 'neither' : gapUs(of) > 0 ? 'mysql' : 'aurora'),
  cause: (cause, of) => isCauseTrue(of, cause),
  recoveryUs: (us, of) => timeIn(of, 'mysql', 'recovery') === us,
  word: (word, of) => wordOf(of).word === word,
  isConfirmed: (said, of) =>
    eachSide(said, (side, isTold) => isTold === (confirmedUs(of, side) !== undefined)),
  waitedUs: (said, of) =>
    eachSide(said, (side, us) => confirmedUs(of, side) === wordOf(of).update.at.timeUs + us),
  fate: (said, of) => eachSide(said, (side, fate) => isFateTrue(of, side, fate)),
  logsWithWord: (count, of) => disksWithWord(of, 'log') === count,
  pagesWithWord: (count, of) => disksWithWord(of, 'pages') === count,
  hasSent: (block, of) =>
    notesSince(of, wordOf(of).update.at.timeUs, 'write-begun').some((note) => note.block === block),
  binlogUs: (us, of) =>
    notesSince(of, wordOf(of).update.at.timeUs, 'write-done').some(
      ({ block, tookUs }) => block === 'binlog' && tookUs === us,
    ),
  isRolledBack: (said, of) =>
    said ===
    notesSince(of, wordOf(of).update.at.timeUs, 'commit-rolled-back').some(
      ({ session }) => session === wordOf(of).session,
    ),
  hasCoalesced: (said, { aurora, nowUs }) => said === (aurora.coalescedUs === nowUs),
  auroraReplica: ({ id, state }, of) => auroraReplicaState(of, id) === state,
  mysqlReplica: (stage, of) => isStageTrue(of, stage),
  lacksCommits: (said, of) => said === lacksCommits(of),
  answers: (said, of) => eachSide(said, (side, { value }) => isAnswerTrue(of, side, value)),
  lagUs: (said, of) => eachSide(said, (side, us) => lagOf(of, side) === us),
  applyUs: (us, of) =>
    notesSince(of, 0, 'replica-applied').some(
      ({ lsn, tookUs }) => lsn === commitOf(of, 'mysql')?.lsn && tookUs === us,
    ),
  // The appliers have up to four more.
  waitingWrites: (count, of) => count <= countUnapplied(of) && countUnapplied(of) <= count + 4,
  writesAhead: (count, of) => countUnapplied(of, commitOf(of, 'mysql')?.lsn) === count,
  burstPerSecond(rate, of) {
    const act = burstOf(of)?.act;
    return act?.op === 'write' && act.perSecond === rate;
  },
  pace: (said, of) => isPaceTrue(of, said),
};

/** The names of the facts that a caption can claim. */
export const CLAIMED_FACTS = Object.keys(CHECKS) as readonly (keyof BothFact)[];

const holds = <Name extends keyof BothFact>(name: Name, said: BothFact[Name], of: Histories) =>
  CHECKS[name](said, of);

export function judgeClaim(
  histories: Histories,
  { id, claim }: { readonly id: string; readonly claim: BothClaim },
): readonly Fact[] {
  return CLAIMED_FACTS.flatMap((name): readonly Fact[] => {
    const said = claim[name];
    if (said === undefined) return [];
    return [[name, `${id}: ${JSON.stringify(said)}`, holds(name, said, histories), true]];
  });
}
