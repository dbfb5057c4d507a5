import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { deriveClusterModel } from '../cluster-model.ts';
import type { RunSource } from '../run-source.testkit.ts';
import {
  ORDERS,
  setItem,
  startedRun,
  typedAct,
  WORD_ID,
  whereId,
  wordActs,
} from './word.testkit.ts';

const SIX = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];

const wordIn = (run: RunSource) => deriveClusterModel(run.source()).word;
const holdersIn = (run: RunSource) =>
  wordIn(run)?.holders.map(({ node, isDown }) => (isDown ? `${node} down` : node));
const written = (run = startedRun()) => run.act(...wordActs('pear')).after(millis(300));

describe("the reader's word", () => {
  it('is on all six nodes, also after its record has left their logs', () => {
    const run = written().after(seconds(5));
    expect(run.source().group.segments.every(({ floor }) => floor > 0)).toBe(true);
    expect(wordIn(run)).toMatchObject({ text: 'pear', rowName: 'order #2000', isFollowed: false });
    expect(holdersIn(run)).toEqual(SIX);
  });

  it('is absent from a run with typed SQL alone', () => {
    const run = startedRun().act(typedAct(setItem('pear')));
    expect(wordIn(run.after(millis(50)))).toBeUndefined();
  });

  it('stays on a dead node, and goes with a destroyed disk', () => {
    const run = written().kill('A1').act({ op: 'lose', target: 'B2' }).after(millis(10));
    expect(holdersIn(run)).toEqual(['A1 down', 'A2', 'B1', 'C1', 'C2']);
  });

  it('reaches a node that missed it only by gossip', () => {
    const run = written(startedRun().kill('C1')).act({ op: 'restore', target: 'C1' });
    expect(holdersIn(run)).not.toContain('C1');
    expect(holdersIn(run.after(seconds(5)))).toEqual(SIX);
  });

  it('is not durable on the first disk, and is gone once a recovery discards it', () => {
    const run = startedRun()
      .act(...wordActs('pear'))
      .until('mtr-closed', 'persisted');
    expect(wordIn(run)?.fate.storage).toBe('pending');
    const holders = holdersIn(run) ?? [];
    expect(holders).toHaveLength(1);
    const lost = startedRun()
      .act(...wordActs('pear'))
      .until('mtr-closed')
      .kill('W');
    expect(wordIn(lost.until('volume-opened'))).toMatchObject({
      fate: { storage: 'discarded' },
      holders: [],
    });
  });

  it('survives the failover of the writer', () => {
    const run = written().kill('W').after(millis(100));
    expect(holdersIn(run)).toEqual(SIX);
    expect(holdersIn(run.until('volume-opened').after(millis(100)))).toEqual(SIX);
  });

  it.each<Statement>([
    setItem('plum'),
    { kind: 'delete', table: ORDERS, where: whereId(WORD_ID) },
    { kind: 'truncate-table', name: ORDERS },
    { kind: 'drop-table', names: [ORDERS], ifThere: false },
  ])('is gone after a typed $kind', (statement) => {
    const run = written().act(typedAct(statement)).after(millis(200));
    expect(wordIn(run)).toMatchObject({ isOverwritten: true, holders: [] });
  });

  it('stays gone however many writes follow', () => {
    const others = range(100).map((k) => setItem(`fig ${k}`, 1_000));
    const run = written().act(typedAct(setItem('plum'), ...others));
    expect(holdersIn(run.after(seconds(1)))).toEqual([]);
  });

  it('returns when the change of its row is rolled back', () => {
    const run = written().act(typedAct({ kind: 'begin' }, setItem('plum')));
    expect(holdersIn(run.after(millis(50)))).toEqual([]);
    expect(holdersIn(run.act(typedAct({ kind: 'rollback' })).after(millis(50)))).toEqual(SIX);
  });

  it('is replaced by a second word', () => {
    const run = written()
      .kill('A1')
      .act(...wordActs('plum', 1_000))
      .after(millis(50));
    expect(wordIn(run)).toMatchObject({ text: 'plum', rowId: '#1000' });
    expect(holdersIn(run)).toEqual(SIX.slice(1));
  });

  it('leaves a tail segment with its record', () => {
    const { scenario, ...home } = createHomeRun();
    const config = { ...scenario.config, quorumModel: 'full-tail' } as const;
    const run = written(startedRun({ ...home, scenario: { ...scenario, config } }));
    const { segments } = run.after(seconds(20)).source().group;
    const full = segments.filter(({ kind }) => kind === 'full').map(({ host }) => host);
    expect(full).toHaveLength(3);
    expect(holdersIn(run)).toEqual(full);
  });
});
