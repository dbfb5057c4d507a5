import { describe, expect, it } from 'vitest';
import { ORDER_IDS, orderRow, writeRowAct } from '../../lessons/captions/stepper/word-acts.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { createTestApp } from '../app.testkit.ts';
import { runToCompletion } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { LogRecordReader } from './find-record.ts';
import { TransactionReader } from './transaction-reader.ts';
import { TRACE_STAGES, type TransactionTrace } from './transaction-trace.ts';

function traceOf(player: RunPlayer, txn: number): TransactionTrace {
  const lookup = runToCompletion(new TransactionReader(player, txn).read());
  if (lookup.kind !== 'found') throw new Error(`transaction ${txn} is ${lookup.kind}`);
  return lookup.trace;
}

const acknowledgedCommits = (player: RunPlayer): readonly NoteOf<'commit-returned'>[] =>
  player
    .events()
    .flatMap(({ notes }) => notes)
    .filter((note) => note.type === 'commit-returned');

describe('TransactionReader', () => {
  it('reports every stage in order, with its completion time', async () => {
    const { app, frames } = await createTestApp();
    frames.advance(12_000);
    const [first] = acknowledgedCommits(app.player);
    const { doneAt, acks } = traceOf(app.player, first!.txn);
    expect(Object.keys(doneAt).toSorted()).toEqual(TRACE_STAGES.toSorted());
    const times = TRACE_STAGES.map((kind) => doneAt[kind]!.timeUs);
    expect(times.slice(0, 3)).toEqual(times.slice(0, 3).toSorted((a, b) => a - b));
    expect(times.slice(3, 7)).toEqual(times.slice(3, 7).toSorted((a, b) => a - b));
    const group = acks.findLast(({ completesQuorum }) => completesQuorum)!.segment.split('/')[0];
    const last = acks.filter(({ segment }) => segment.startsWith(`${group}/`));
    expect(last.map(({ completesQuorum }) => completesQuorum)).toEqual([
      false,
      false,
      false,
      true,
      false,
      false,
    ]);
  });

  it('lists each statement of a typed transaction, from the arrival of the first', async () => {
    const { app, api } = await createTestApp();
    const change = (id: number) => writeRowAct(orderRow(id), 'pear').statements;
    const statements = [
      { kind: 'begin' },
      ...ORDER_IDS.slice(0, 2).flatMap(change),
      { kind: 'commit' },
    ] as const;
    app.player.intervene({ ...writeRowAct(orderRow(2_000), 'pear'), statements });
    await api.seek(app.player.position().timeUs + 50_000);
    const write = app.player.writes().own.at(-1)!;
    const { statements: texts, doneAt, failure } = traceOf(app.player, write.txn!);
    expect(texts.map((text) => text.split(' ')[0])).toEqual(['UPDATE', 'UPDATE', 'COMMIT']);
    expect([doneAt.statement?.timeUs, failure]).toEqual([write.attempts.at(0)?.timeUs, null]);
  });

  it('returns the same trace after the events have been evicted from the cache', {
    timeout: 60_000,
  }, async () => {
    const { app, api } = await createTestApp();
    await api.open('busy');
    await api.seek(30_000);
    const [first] = acknowledgedCommits(app.player);
    const original = traceOf(app.player, first!.txn);
    for (let ms = 100; app.player.cachedRange().from < 20_000; ms += 100)
      await api.seek(ms * 1_000);
    const count = app.player.count();
    const recomputed = traceOf(app.player, first!.txn);
    expect(recomputed.records).toEqual(original.records);
    expect(recomputed.doneAt).toMatchObject(original.doneAt);
    expect(app.player.count()).toBe(count);
    const { lsn } = original.records[0]!;
    expect(runToCompletion(new LogRecordReader(app.player, lsn).read())).toMatchObject({
      lsn,
      txn: first!.txn,
    });
  });

  it('distinguishes transactions that predate the run, are unknown, or start after the playhead', async () => {
    const { app, api } = await createTestApp();
    await api.seek(20_000);
    const [first] = acknowledgedCommits(app.player);
    const kindOf = (txn: number) =>
      runToCompletion(new TransactionReader(app.player, txn).read()).kind;
    expect([kindOf(1), kindOf(999_999)]).toEqual(['before-run', 'unknown']);
    await api.seek(0);
    expect(kindOf(first!.txn)).toBe('future');
  });
});
