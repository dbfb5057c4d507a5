/** The words of an excerpt. */

import { group, min, sum } from 'd3-array';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { APPLICATION_ID, clientOfSession } from '../../../sim/database/statements/connections.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { capitalize, formatCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import { quoteWord } from '../../../text/word.ts';
import type { Stretch } from '../../account/clients/experience.ts';
import { stopCauseAt } from '../../account/stop-cause.ts';
import { formatLength, joinPeriods } from '../../events/period.ts';
import { writtenValueOf } from '../../requests/row/written-value.ts';
import { describeFate } from '../../wording/fate.ts';
import {
  fateOf,
  rowRecordOf,
  segmentsHolding,
  UNSENT_FATE,
  type WriteFate,
} from '../../writes/write-fate.ts';
import type { WriteRecord } from '../../writes/write-record.ts';
import type { Claimed, SpacetimeClaim } from '../claim.ts';
import { ownerOf } from '../messages/followed-write.ts';
import type { CopyTally } from './copy-tally.ts';
import type { LaneNote, ShownCopy } from './excerpt.ts';
import type { ReadAttempt, ReplicaRead } from './replica-read.ts';
import { type Scope, sqlOf, stopsSince } from './scope.ts';
import { endUsOf, type FoundWrite, showsNextWrite } from './subject.ts';

export function describeStop(stop: Stretch, cause?: string): readonly string[] {
  const text = `writes stopped for ${formatLength(stop)}${stop.caveat ? `, ${stop.caveat}` : ''}`;
  return [...(cause ? [`${cause}: ${text}`] : []), text, 'writes stopped'];
}

export const stopNotes = (scope: Scope, startUs: Micros): readonly LaneNote[] =>
  stopsSince(scope, startUs).map((stop) => ({
    kind: 'stop',
    actor: APPLICATION_ID,
    atUs: Math.max(startUs, stop.fromUs),
    untilUs: stop.toUs,
    texts: describeStop(stop, stopCauseAt(stop, scope.toUs)),
    claim: { stop },
    tone: 'bad',
  }));

/** Returns notes on what a write's client sent and received, and a sentence with the write's fate. */
export function describeWrite(scope: Scope, write: FoundWrite, fate: WriteFate) {
  const word = scope.entry.action?.word ?? writtenValueOf(write);
  const endUs = endUsOf(write, scope);
  const waitedUs = endUs - write.sinceUs;
  const actor = clientOfSession(write.session);
  const keyword = write.statement.kind.toUpperCase();
  const name = word === null ? keyword : quoteWord(word);
  const request = `${ownerOf(write)} ${keyword}${word === null ? '' : ` ${name}`}`;
  // The client receives only a reply, whatever storage holds.
  const { client, storage } = fateOf(write);
  const isOpen = client === 'waiting' && storage === 'open';
  const { predicate: reply, tone } = describeFate({
    client,
    storage: isOpen ? 'open' : 'unlogged',
  });
  const outcome = client === 'unknown' ? 'lost its connection' : reply;
  const after = ` after ${formatSpan(waitedUs)}`;
  const timed = outcome + after;
  const { predicate } = describeFate(fate);
  const isTimed = predicate === outcome || fate.storage === 'pending';
  const notes: readonly LaneNote[] = [
    { kind: 'request', actor, atUs: write.sinceUs, texts: [request, name], tone: 'plain' },
    { kind: 'outcome', actor, atUs: endUs, texts: [`${name} ${timed}`, timed, outcome], tone },
  ];
  const text = `${capitalize(request)} ${predicate}${isTimed ? after : ''}.`;
  return { notes, text, claim: { write: { fate, waitedUs } } };
}

function describeFetch({ pages }: ReadAttempt, copies: readonly ShownCopy[]): string | undefined {
  const [first] = pages;
  const count = new Set(pages.map(({ page }) => page)).size;
  const host =
    copies.find(({ id }) => pages.every(({ segment }) => segment === id))?.host ?? 'storage';
  if (count > 1) return `fetched ${count} pages from ${host}`;
  return first && `fetched page ${first.page} from ${host}`;
}

function describeAttempt({ instance, end }: ReadAttempt, sinceUs: Micros): string {
  if (!end) return `waits at ${instance}`;
  const time = formatSpan(end.atUs - sinceUs);
  return end.hasFailed ? `failed at ${instance}` : `was answered by ${instance} after ${time}`;
}

function attemptNotes(attempt: ReadAttempt, sinceUs: Micros, copies: readonly ShownCopy[]) {
  const { instance, session, end, pages } = attempt;
  const notes: LaneNote[] = [];
  if (end) {
    const [word, tone] = end.hasFailed
      ? (['failed', 'bad'] as const)
      : (['answered', 'good'] as const);
    const texts = [describeAttempt(attempt, sinceUs).replace('was ', ''), word];
    notes.push({ kind: 'outcome', actor: clientOfSession(session), atUs: end.atUs, texts, tone });
  }
  const fetch = describeFetch(attempt, copies);
  if (!fetch || !pages[0]) return notes;
  const texts = [fetch, fetch.replace(/ from .*/, '')];
  const { atUs } = pages[0];
  return notes.concat({ kind: 'fetched', actor: instance, atUs, texts, tone: 'good' });
}

function readSentence({ attempts, last }: ReplicaRead, copies: readonly ShownCopy[]): Claimed {
  const [first] = attempts;
  const outcome = describeAttempt(last, first.sentUs);
  const failedAt = first.end?.hasFailed ? first.instance : undefined;
  const answer =
    last.end?.hasFailed === false
      ? { by: last.instance, waitedUs: last.end.atUs - first.sentUs }
      : undefined;
  const claim = { read: { failedAt, answer, pages: last.pages.map(({ page }) => page) } };
  const retry = last === first ? '' : ` Its retry ${outcome}.`;
  if (failedAt) return { text: `A read failed at ${failedAt}.${retry}`, claim };
  if (!answer) return { text: `The workload’s next read ${outcome}.`, claim };
  const fetch = describeFetch(last, copies);
  const what = `answered the workload’s next read in ${formatSpan(answer.waitedUs)}`;
  return {
    text: `${answer.by} ${fetch ? `${fetch}, and ${what}` : `${what}, from memory`}.`,
    claim,
  };
}

/** Returns the notes along a read of the workload, and the same as a sentence. */
export function describeRead(read: ReplicaRead, copies: readonly ShownCopy[]) {
  const [{ session, sentUs }] = read.attempts;
  const texts = [`${ownerOf({ session })} SELECT`, 'SELECT'];
  const actor = clientOfSession(session);
  const request: LaneNote = { kind: 'request', actor, atUs: sentUs, texts, tone: 'plain' };
  const notes: readonly LaneNote[] = [
    request,
    ...read.attempts
      .slice(1)
      .map((retry): LaneNote => ({ ...request, atUs: retry.sentUs, texts: ['retry'] })),
    ...read.attempts.flatMap((attempt) => attemptNotes(attempt, sentUs, copies)),
  ];
  return { notes, ...readSentence(read, copies) };
}

/** Labels both ends of SQL that writes no row, or says why a picture has no write. */
export function statementNotes(scope: Scope): readonly LaneNote[] {
  const { entry, toUs } = scope;
  if (showsNextWrite(scope)) {
    const texts = ['no new write yet: play on, or choose a later entry', 'no new write yet'];
    return [{ kind: 'outcome', actor: APPLICATION_ID, atUs: toUs, texts, tone: 'plain' }];
  }
  const sql = sqlOf(entry);
  if (!sql) return [];
  const common = { actor: clientOfSession(sql.session), tone: 'plain' } as const;
  const request = `your ${entry.keywords?.[0] ?? 'SQL'}`;
  const outcome = entry.answer ? (entry.answer.problem ? 'failed' : 'answered') : 'still waiting';
  return [
    { ...common, kind: 'request', atUs: entry.at.timeUs, texts: [request] },
    { ...common, kind: 'outcome', atUs: toUs, texts: [entry.clauses[0]?.text ?? outcome, outcome] },
  ];
}

function describeRecords(verb: string, count: number | 'pages', suffix: string, value?: string) {
  const text = `${verb} ${count === 'pages' ? count : formatCount(count, 'record')}`;
  const texts = value
    ? [`${text}${suffix}, including ${quoteWord(value)}`, `${verb} ${quoteWord(value)}`]
    : [text + suffix, text];
  return { texts, claim: { records: { count, value } } };
}

/** Says what each copy missed and fetched, and names the first of `writes` that is among it. */
export function copyNotes(
  { missed, fills, group: groupId, fromUs }: CopyTally,
  copies: readonly ShownCopy[],
  writes: readonly WriteRecord[],
  world: World,
): readonly LaneNote[] {
  const records = writes.flatMap((write) => {
    const progress = write.groups.find(({ id }) => id === groupId);
    const value = writtenValueOf(write);
    return value && progress ? { lsn: progress.lastLsn, value, ...fateOf(write, world) } : [];
  });
  const fillsByCopy = group(fills, ({ segment }): string => segment);
  return copies.flatMap(({ id: actor }) => {
    const notes: LaneNote[] = [];
    const lsns = missed.get(actor);
    if (lsns?.size) {
      const named = records.find(({ lsn }) => lsns.has(lsn));
      const words = describeRecords('missed', lsns.size, '', named?.value);
      const atUs = Math.max(fromUs, lsns.get(named?.lsn ?? -1) ?? min(lsns.values()) ?? 0);
      notes.push({ kind: 'missed', actor, atUs, tone: 'bad', ...words });
    }
    const own = fillsByCopy.get(actor) ?? [];
    if (!own[0]) return notes;
    const peer = copies.find(({ id }) => own.every((each) => each.peer === id))?.host ?? 'peers';
    // A peer that has collected the records sends the pages that they changed.
    const count = own.some(({ byBlocks }) => byBlocks) ? 'pages' : sum(own, (each) => each.count);
    // An SCL also passes the LSNs that a recovery has annulled.
    const named = records.find(
      ({ lsn, storage }) =>
        storage !== 'discarded' && own.some(({ sclFrom, last }) => sclFrom < lsn && lsn <= last),
    );
    const words = describeRecords('fetched', count, ` from ${peer}`, named?.value);
    return [...notes, { kind: 'fetched', actor, atUs: own[0].atUs, tone: 'good', ...words }];
  });
}

export const describeCopies = (notes: readonly LaneNote[], copies: readonly ShownCopy[]) =>
  notes.map(({ actor, texts }) => `${copies.find(({ id }) => id === actor)?.host} ${texts[0]}.`);

/** Names each state in which a machine was not healthy. */
export const stateNotes = ({ account }: Scope, startUs: Micros): readonly LaneNote[] =>
  account.machines.flatMap(({ id, spans }) =>
    // A change of the machine's role does not end a state.
    joinPeriods(spans, (earlier, later) => earlier.status.label === later.status.label)
      .filter(({ status, toUs, isOpen }) => status.name !== 'healthy' && (isOpen || toUs > startUs))
      .map(({ status, fromUs, toUs }) => ({
        kind: 'state',
        actor: id,
        atUs: Math.max(startUs, fromUs),
        untilUs: toUs,
        texts: [status.label],
        tone: status.tone === 'fail' || status.name === 'restarting' ? 'bad' : 'plain',
      })),
  );

/** Says what has become of the reader's word, in alternatives. */
export function describeWord(
  value: string | undefined,
  write: WriteRecord | undefined,
  world: World,
  view: ClusterView,
): { readonly wordTexts: readonly string[]; readonly claim: SpacetimeClaim } {
  if (!value) return { wordTexts: [], claim: {} };
  const fate = write ? fateOf(write, world) : UNSENT_FATE;
  const [name, { predicate, label }] = [`Your ${quoteWord(value)}`, describeFate(fate)];
  const text = `${name} ${predicate}`;
  const texts = [`${text}.`, `${name}: ${label}.`];
  if (!write || !rowRecordOf(write) || ['discarded', 'destroyed'].includes(fate.storage))
    return { wordTexts: texts, claim: { word: { value, fate } } };
  const disks = segmentsHolding(write, view).length;
  const place = `is on ${disks === 0 ? 'no disk' : formatCount(disks, 'disk')}`;
  return {
    wordTexts: [`${text}${text.includes(', but') ? '. It' : ', and'} ${place}.`, ...texts],
    claim: { word: { value, fate, disks } },
  };
}
