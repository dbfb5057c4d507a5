/** Judges the cards of the waiting commits. The picture reads the writer, so this reads the events. */

import { getCurrentWriter } from '../../../sim/aurora/view/view-actors.ts';
import { writeQuorumOf } from '../../../sim/aurora/volume/membership.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import { membershipOf } from '../claims/run-copy.testkit.ts';
import { faultOf } from './engine.testkit.ts';
import { type Fact, type Frame, fact, shapeOf, textOf } from './frame.testkit.ts';

const lacksQuorum = ({ log }: Frame, { lsn, group }: LogRecord): boolean =>
  lsn > (log.pgcls.get(group) ?? 0);

const hasAcked = ({ log }: Frame, segment: string, { lsn }: LogRecord): boolean =>
  lsn <= (log.ackedScls.get(segment) ?? 0);

/** Returns the records of the first write that lacks a quorum, and of each commit that has not returned. */
export function trueLine(frame: Frame): readonly (readonly LogRecord[])[] {
  const { undurable, queued } = frame.log;
  const first = undurable.find((record) => lacksQuorum(frame, record));
  const txns = first ? [first.txn, ...[...queued].filter((txn) => txn !== first.txn)] : [];
  return txns.map((txn) => undurable.filter((record) => record.txn === txn));
}

function* judgeCard(frame: Frame, card: string, records: readonly LogRecord[]): Iterable<Fact> {
  const awaited = records.find((record) => lacksQuorum(frame, record));
  const [name, acks, word] = ['name', 'acks', 'record-value'].map((id) =>
    textOf(frame, `${card}.${id}`),
  );
  yield fact('card group', card, name, `group ${(awaited ?? records.at(-1))?.group}`);
  const [row] = records.flatMap(({ delta }) => (delta.kind === 'put-row' ? delta.row : []));
  if (word && row && !row.deleted)
    yield fact('card word', card, word.replace(/[“”]/g, ''), ...row.values);
  yield fact(
    awaited ? 'card without quorum' : 'card with quorum',
    card,
    acks === 'has its acks',
    !awaited,
  );
  const quorum = awaited && writeQuorumOf(membershipOf(frame.world, awaited.group));
  if (!quorum || !('k' in quorum)) return;
  const count = quorum.of.filter((id) => hasAcked(frame, id, awaited)).length;
  yield fact('card acks', card, acks, `${count} of ${quorum.k} acks`);
}

/** True if every running copy has acknowledged the oldest waiting record, and that is not enough. */
function isHeldUp(frame: Frame): boolean {
  const { world, log } = frame;
  const first = log.undurable.find((record) => lacksQuorum(frame, record));
  const { state, context } = getCurrentWriter(world);
  if (!first || state !== 'open' || world.network.isolated.includes(context.id)) return false;
  const quorum = writeQuorumOf(membershipOf(world, first.group));
  const isSettled = (id: string) => faultOf(world, id) || hasAcked(frame, id, first);
  const isAcking = world.pending.some(({ message }) => message.type === 'ACK');
  return (
    'k' in quorum &&
    quorum.of.every(isSettled) &&
    !isAcking &&
    quorum.of.some((id) => hasAcked(frame, id, first))
  );
}

export function* judgeLine(frame: Frame): Iterable<Fact> {
  const { shapes, log, hasTiles, follows } = frame;
  const places = [...shapes.keys()]
    .flatMap((id) => /^line:(\d+)\.plate$/.exec(id)?.[1] ?? [])
    .map(Number);
  if (hasTiles && !follows && log.queued.size > 0 && isHeldUp(frame))
    yield fact('line shown', 'the client', places.length > 0, true);
  if (places.length === 0) return;
  const line = trueLine(frame);
  // Each card's place is read as a reader would: from the top, counting those left out.
  const topOf = (place: number) => shapeOf(frame, 'rect', `line:${place}.plate`)!.y;
  const omitted = (id: string) => Number(/^\+\d+/.exec(textOf(frame, id) ?? '') ?? 0);
  let passed = 0;
  for (const place of places.sort((a, b) => topOf(a) - topOf(b))) {
    passed += omitted(`line:${place}.waits`);
    yield* judgeCard(frame, `line:${place}`, line[passed++] ?? []);
  }
  yield fact('line length', 'the client', passed + omitted('line.more'), line.length);
}
