import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { rowChangeOf } from '../../analysis/requests/row/row-change.ts';
import { describeFate } from '../../analysis/wording/fate.ts';
import { fateOf } from '../../analysis/writes/write-fate.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { createSixCopiesRun, SIX_COPIES_START_POSITION } from '../../scenario/six-copies-run.ts';
import { endOfInstant, millis, seconds } from '../../sim/engine/time.ts';
import { runToCompletion } from '../clock/sliced-task.ts';
import { TransactionReader } from '../tracing/transaction-reader.ts';
import { QUORUM_OPTIONS, withQuorum } from './quorum/quorum-rules.ts';
import {
  checkedPress,
  driveSandbox,
  idleSixCopiesRun,
  reopen,
  rowHasNewValue,
  type SandboxDriver,
  withoutCrash,
} from './stepping.testkit.ts';

const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const RUNS = QUORUM_OPTIONS.map(
  ([label, rule]) => [label, withQuorum(createSixCopiesRun(), rule)] as const,
);
const labelsOf = (screen: SandboxDriver) => screen.seen().steps?.items.map(({ label }) => label);

/** Presses Next step for as long as it is offered, and returns the captions' IDs. */
async function stepToEnd(screen: SandboxDriver): Promise<string[]> {
  const ids: string[] = [];
  while (screen.seen().steps?.action === 'step') {
    await checkedPress(screen);
    expect(ids.push(screen.seen().id)).toBeLessThanOrEqual(10);
  }
  return ids;
}

/** Steps to the end, and takes the suggested action whenever the request is stuck. */
async function stepToOutcome(screen: SandboxDriver): Promise<void> {
  await stepToEnd(screen);
  for (let remedies = 1; screen.stepper.moment()?.isStuck; remedies++) {
    expect(remedies).toBeLessThanOrEqual(3);
    expect(screen.seen().steps?.action).toBe('remedy');
    const waiting = reopen(screen);
    expect(waiting.seen()).toEqual(screen.seen());
    waiting.player.seek(endOfInstant(screen.player.position().timeUs + seconds(4)));
    expect(waiting.stepper.moment()?.isStuck, screen.seen().headline).toBe(true);
    await checkedPress(screen);
    await stepToEnd(screen);
  }
  expect(reopen(screen).seen()).toEqual(screen.seen());
}

function expectRowToMatchOutcome(screen: SandboxDriver): void {
  const isKept = { committed: true, survived: true, discarded: false, lost: false };
  expect(isKept).toHaveProperty([screen.outcome() ?? ''], rowHasNewValue(screen));
}

async function makeMove(screen: SandboxDriver, move: string): Promise<void> {
  if (move === 'back') await screen.director.move(-1);
  else if (move.startsWith('drop ')) await screen.drop(move.slice(5));
  else if (move !== 'next') await screen.click(move);
  else if (screen.seen().steps?.action === 'step') await checkedPress(screen);
}

/** Inspect must report the same outcome and the same quorum as the stepper. */
function expectInspectToAgree({ player, write, outcome }: SandboxDriver): void {
  const lookup = runToCompletion(new TransactionReader(player, write().txn ?? 0).read());
  if (lookup.kind !== 'found') throw new Error(`The transaction is ${lookup.kind}.`);
  const { failure, doneAt } = lookup.trace;
  const { predicate } = describeFate(fateOf(write()));
  expect(failure).toBe(outcome() === 'committed' ? null : `This transaction ${predicate}`);
  for (const at of [doneAt.acknowledged, doneAt.durable]) expect(at).toEqual(write().stages[3]);
  if (write().isDurable) expect(doneAt.stored?.timeUs).toBeLessThan(doneAt.durable?.timeUs ?? 0);
}

async function openAtStep(step: number, run = createSixCopiesRun()): Promise<SandboxDriver> {
  const screen = withoutCrash(driveSandbox(run));
  await screen.press(step);
  return screen;
}

describe('stepping through a write', () => {
  it('changes course when the writer is killed, and Undo returns to the kill', async () => {
    const screen = await openAtStep(2);
    const before = screen.seen();
    await screen.click('W');
    expect(screen.seen().id).toBe('failover.writer-down');
    expect(await stepToEnd(screen)).toEqual([
      'failover.target-restart',
      'failover.promoted',
      'failover.log-end',
      'failover.write-survived',
    ]);
    expect(labelsOf(screen)).toEqual([
      'In memory',
      'Redo sent',
      'Writer down',
      'Restart',
      'Failover',
      'Recovery',
      'Outcome',
      'Redo applied',
      'Result',
      'Page on disk',
    ]);
    expect(screen.presenter.screen().links).toEqual(['undo']);
    await checkedPress(screen);
    await screen.presenter.controls.undo();
    expect(screen.seen()).toEqual(before);
  });

  it('stalls at three acks, and commits after a restart', async () => {
    const screen = await openAtStep(2);
    await screen.click('A1');
    expect(screen.seen()).toMatchObject({ id: 'step.can-commit', claim: { down: ['A1'] } });
    await screen.click('B1', 'C1');
    await stepToEnd(screen);
    expect(screen.seen()).toMatchObject({ id: 'step.stuck-on-acks', claim: { acks: 3 } });
    expect(screen.seen()).toMatchObject({ tally: [3], steps: { label: 'Restart C1' } });
    await stepToOutcome(screen);
    expect(screen.outcome()).toBe('committed');
  });

  it('says why the writer fails with its zone', async () => {
    const screen = await openAtStep(2);
    await screen.click('A');
    expect(screen.seen()).toMatchObject({ id: 'failover.writer-down', claim: { zoneDown: 'A' } });
  });

  it('does not label a zone as down while its writer runs', async () => {
    const screen = await openAtStep(2);
    await screen.click('A1', 'A2');
    expect(screen.presenter.screen().model.zones[0]?.failure).toBeNull();
  });

  it('waits for a new instance if there is no replica', async () => {
    const screen = await openAtStep(2);
    await screen.click('R1', 'W');
    expect((await stepToEnd(screen))[0]).toBe('failover.new-instance');
    expect(screen.outcome()).toBe('survived');
  });

  it('shows that a write quorum of three can lose a commit', async () => {
    const screen = await openAtStep(1, RUNS[1]?.[1]);
    await screen.click('A1', 'B1', 'C1');
    await stepToEnd(screen);
    await screen.click(...NODES, 'W');
    await stepToOutcome(screen);
    expect(screen.outcome()).toBe('lost');
    expectRowToMatchOutcome(screen);
  });

  it.each([[['A1', 'B1', 'C1']], [['W']], [['A', 'R1']], [NODES]])(
    'can start after %j failed during playback',
    async (ids) => {
      for (const timeUs of [2_600, 2_900]) {
        const screen = driveSandbox(createSixCopiesRun(), endOfInstant(timeUs));
        await screen.click(...ids);
        screen.player.seek(endOfInstant(millis(30)));
        await screen.press();
        await stepToOutcome(screen);
        expect(screen.outcome()).toMatch(/committed|survived/);
      }
    },
  );

  it('returns to a step when a kill from before stepping is undone', async () => {
    const screen = driveSandbox(createSixCopiesRun(), endOfInstant(2_800));
    await screen.click('W');
    await screen.press();
    await screen.presenter.controls.undo();
    expect(screen.seen()).toEqual((await openAtStep(1)).seen());
  });

  it('waits for a repair that recovery depends on', async () => {
    const screen = await openAtStep(3, RUNS[3]?.[1]);
    await screen.click('B1', 'W', 'C1');
    await stepToOutcome(screen);
    expect(screen.outcome()).toBe('survived');
  });

  it('submits a write if the run has no workload', async () => {
    const screen = await openAtStep(1, idleSixCopiesRun());
    await stepToEnd(screen);
    expect(screen.outcome()).toBe('committed');
    await screen.click('R1');
    await checkedPress(screen);
  });

  it('counts quick presses, but does not let them restart a node', async () => {
    const screen = driveSandbox(createSixCopiesRun(), SIX_COPIES_START_POSITION, false);
    await screen.press(2);
    await screen.click('A1', 'B1', 'C1');
    await Promise.all(Array.from({ length: 5 }, () => screen.press()));
    expect(screen.seen()).toMatchObject({ id: 'step.stuck-on-acks', claim: { acks: 3 } });
  });

  it('ends when the run plays, and ignores a selection that names no write', async () => {
    const screen = await openAtStep(2);
    screen.player.play();
    expect(screen.stepSelection.getState()).toBeNull();
    screen.player.pause();
    for (const selection of ['w2', 'w999999999', 'r3', 'x']) {
      screen.stepSelection.setState(selection);
      expect(screen.seen().steps).toBeNull();
    }
  });

  describe.each(RUNS)('with a write quorum of %s', (_, run) => {
    it.each([['A1'], ['A1 B1 C1'], ['W'], ['A'], ['B'], ['C']])(
      'reports what the row shows after killing %s at any step',
      async (ids) => {
        for (let step = 1; step <= 5; step++) {
          const screen = await openAtStep(step, run);
          await screen.click(...ids.split(' '));
          await stepToOutcome(screen);
          expectRowToMatchOutcome(screen);
          expectInspectToAgree(screen);
        }
      },
    );
  });

  it('reports what the row shows after any kills and restarts', async () => {
    const move = fc.oneof(
      fc.constant('next'),
      fc.constantFrom(...NODES, 'W', 'W', 'R1', 'A', 'B', 'C', 'back'),
    );
    const moves = fc.array(move, { maxLength: 14, size: 'max' });
    const property = fc.property(fc.nat(RUNS.length - 1), moves, async (rule, sequence) => {
      const screen = await openAtStep(1, RUNS[rule]?.[1]);
      for (const each of sequence) await makeMove(screen, each);
      await stepToOutcome(screen);
      expectRowToMatchOutcome(screen);
    });
    await fc.assert(property, { numRuns: 20 });
  });
});

describe('stepping through a read', () => {
  it.each([6, 7])('asks another node if its own is killed after %i presses', async (step) => {
    const screen = await openAtStep(step);
    const { pendingRead, served } = screen.seen().claim;
    const host = pendingRead?.to ?? served?.node ?? '';
    await screen.click(host);
    expect(screen.seen()).toMatchObject({ id: 'read.after-act', claim: { down: [host] } });
    const ids = await stepToEnd(screen);
    expect(ids[0]).toBe('read.retry');
    expect(screen.seen()).toMatchObject({ id: 'result.kept', claim: { valueRead: 'hello' } });
  });

  it.each([6, 7, 8])(
    'gets its page although all nodes are killed after %i presses',
    async (step) => {
      const screen = await openAtStep(step);
      await screen.click(...NODES);
      await stepToOutcome(screen);
      expect(screen.seen()).toMatchObject({ id: 'result.kept', claim: { valueRead: 'hello' } });
    },
  );

  it.each([
    [{ op: 'crash-zone', az: 'C' }, ['A1'], 'A1, C1, and C2 are down'],
    [{ op: 'crash-zone', az: 'C' }, ['A1', 'A2'], 'Four nodes are down'],
  ] as const)('does not count the hidden spares after %j and %j', async (act, ids, text) => {
    const screen = await openAtStep(5, createHomeRun());
    await checkedPress(screen);
    screen.player.executeAct(act);
    await screen.click(...ids);
    expect(screen.seen().headline).toContain(text);
  });

  it('fails with its replica', async () => {
    const screen = await openAtStep(5);
    await checkedPress(screen);
    await screen.click('R1');
    expect(labelsOf(screen)?.slice(5, 7)).toEqual(['Request', 'Read failed']);
    expect(screen.presenter.screen().model.count).toBeNull();
    expect(screen.seen().steps?.label).toBe('Read it again');
  });
});

describe('dropping a message', () => {
  async function dropRedo(...hosts: readonly string[]): Promise<SandboxDriver> {
    const screen = driveSandbox();
    await screen.press(2);
    await screen.drop(...hosts);
    return screen;
  }

  it('commits without one node, which then finds its gap and fills it by gossip', async () => {
    const screen = await dropRedo('B2');
    expect(screen.seen()).toMatchObject({
      id: 'drop.can-commit',
      claim: { dropped: { kind: 'redo', node: 'B2' } },
    });
    expect(reopen(screen).seen()).toEqual(screen.seen());
    expect((await stepToEnd(screen)).slice(2)).toEqual([
      'step.committed',
      'drop.gap-found',
      'drop.gossiped',
    ]);
    const { scl } = screen.player.view().groups[0]!.segments.find(({ host }) => host === 'B2')!;
    expect(scl).toBeGreaterThanOrEqual(screen.write().commitLsn!);
  });

  it('has a column for the row’s record after gossip', async () => {
    const screen = await dropRedo('B1');
    await stepToEnd(screen);
    const { log, copies } = screen.presenter.screen().model;
    expect(log.columns.map(({ lsn }) => lsn)).toContain(rowChangeOf(screen.write())?.lsn);
    expect(copies).toMatchObject([{ to: 'B1', label: 'redo records' }]);
  });

  it('waits at three acks until gossip supplies the fourth', async () => {
    const screen = await dropRedo('A1', 'B1', 'C1');
    expect(screen.seen().id).toBe('drop.must-wait');
    expect((await stepToEnd(screen)).join(' ')).toMatch(/drop.waiting.*drop.gossiped.*step.quorum/);
  });

  it('resends the records if no node got them', async () => {
    const screen = await dropRedo(...NODES);
    expect(await stepToEnd(screen)).toContain('drop.resent');
    expect(screen.outcome()).toBe('committed');
  });

  it.each([
    [['W'], 'survived'],
    [['W', 'A2'], 'discarded'],
  ])('with one copy, killing %j ends as %s', async (victims, outcome) => {
    const screen = await dropRedo('A1', 'B1', 'B2', 'C1', 'C2');
    await screen.press();
    await screen.click(...victims);
    await stepToEnd(screen);
    expect(screen.outcome()).toBe(outcome);
    expectRowToMatchOutcome(screen);
    await screen.director.move(-1);
    expect(screen.seen().claim.recoveryKeepsWrite).toBe(outcome === 'survived');
  });

  it('is undone without a trace', async () => {
    const [screen, untouched] = [await dropRedo('B2'), await dropRedo()];
    await screen.press(2);
    await screen.presenter.controls.undo();
    expect(screen.seen()).toEqual(untouched.seen());
  });

  it('pauses playback, and follows the message’s write', async () => {
    const screen = driveSandbox();
    screen.player.stepTo(({ notes }) => notes.some(({ type }) => type === 'batch-sent'));
    screen.player.seek(endOfInstant(screen.player.position().timeUs + 20));
    screen.player.play();
    await screen.drop('C2');
    expect(screen.player.isPlaying()).toBe(false);
    expect(screen.seen()).toMatchObject({
      id: 'drop.can-commit',
      claim: { dropped: { kind: 'redo', node: 'C2' } },
    });
    expect(screen.presenter.screen().links).toEqual(['undo']);
  });

  it('reaches a true outcome after drops, kills and steps in any order', async () => {
    const moves = [...NODES.map((id) => `drop ${id}`), 'next', 'next'];
    const move = fc.constantFrom(...moves, ...moves, 'back', 'W', 'A2', 'B1', 'C2');
    const sequences = await fc.sample(fc.array(move, { minLength: 6, maxLength: 12 }), {
      seed: 1,
      numRuns: Number(process.env['SEEDS'] ?? 8),
    });
    for (const sequence of sequences) {
      const screen = await dropRedo();
      for (const each of sequence) await makeMove(screen, each);
      expect(reopen(screen).seen()).toEqual(screen.seen());
      await stepToOutcome(screen);
      expectRowToMatchOutcome(screen);
    }
  });
});

it('does not call a write committed while its partitioned writer is replaced', async () => {
  const screen = driveSandbox(idleSixCopiesRun());
  await screen.press();
  await screen.click('R1');
  await screen.presenter.controls.act({ op: 'isolate', target: 'W', on: true });
  await screen.press(2);
  expect(screen.seen().id).toBe('failover.new-instance');
});

it('does not say that recovery continues on a partitioned instance', async () => {
  const screen = driveSandbox(idleSixCopiesRun());
  await screen.press(2);
  await screen.click('W');
  await screen.press(2);
  await screen.presenter.controls.act({ op: 'isolate', target: 'R1', on: true });
  expect(screen.seen().id).toBe('failover.partitioned');
});
