/** Recovery can keep more than the highest SCL that the lessons teach. Every view must say so when it does. */

import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../analysis/cluster/cluster-model.ts';
import { RunSource } from '../../analysis/cluster/run-source.testkit.ts';
import { copiesOf } from '../../analysis/log/source.testkit.ts';
import { openTestQuestion } from '../../app/questions/question-controller.testkit.ts';
import { driveSandbox, idleSixCopiesRun } from '../../app/sandbox/stepping.testkit.ts';
import { renderLogPicture } from '../../graphics/scene/log/log-picture.ts';
import { testViewport } from '../../graphics/scene/texts.testkit.ts';
import { writeWordAct } from '../../lessons/captions/stepper/word-acts.ts';
import { parseScenarioFile } from '../../scenario/files/file.ts';
import { seconds } from '../../sim/engine/time.ts';

const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const isolate = (at: string, to: string[], on = true) => ({
  ...{ at, op: 'partition', from: ['W'], to, on },
});

/** A2 holds the log up to 1004. B2 lacks 1003 and 1004, but holds 1005 and 1006. */
function afterCrashOf(crashed: readonly string[]) {
  const file = {
    format: 'redoscope-scenario',
    version: 1,
    preset: 'six-copies',
    config: { source: 'records', replicas: 1, workload: { on: false } },
    interventions: [
      { at: '1ms', op: 'partition', from: NODES, to: NODES, on: true },
      { at: '2ms', op: 'records', groups: [0, 0] },
      isolate('10ms', ['B2', 'C2']),
      { at: '11ms', op: 'records', groups: [0, 0] },
      isolate('20ms', ['B2', 'C2'], false),
      isolate('20ms', ['A2', 'B1', 'C1', 'C2']),
      { at: '20ms', op: 'records', groups: [0, 0] },
      ...['W', ...crashed].map((target) => ({ at: '26ms', op: 'crash', target })),
    ],
  };
  const parsed = parseScenarioFile(JSON.stringify(file));
  if (!parsed.ok) throw new Error(parsed.problem);
  const source = new RunSource(parsed.value.run).to(seconds(20)).source();
  const options = { selected: null, hovered: null, columnPx: null, scrollColumns: 0, cursor: null };
  const log = renderLogPicture(
    copiesOf(source.view, [...source.eventsNewestFirst()].reverse(), 0),
    options,
    testViewport(),
  );
  const markers = deriveClusterModel(source, {}).log?.markers;
  return {
    caption: log.layout.caption.text,
    marker: markers?.find(({ id }) => id === 'vdl')?.wordings[0],
  };
}

describe('merging the replies', () => {
  it('is named when it keeps more than the highest SCL', () => {
    expect(afterCrashOf(['A1', 'B1', 'C1'])).toEqual({
      caption:
        'The highest SCL among the replies is 1004, but merging their records keeps the log up to 1006.',
      marker: 'recomputed VDL: 1006 (replies merged)',
    });
  });

  it.each([
    ['one reply has the whole log', ['A2', 'B1', 'C1'], 1006],
    ['no reply has the later records', ['A1', 'B2', 'C1'], 1004],
  ])('is not named when %s', (_, crashed, vdl) => {
    const { caption, marker } = afterCrashOf(crashed);
    expect(caption).toMatch(`The durable LSN (VDL) is ${vdl}.`);
    expect(marker).toBe(`recomputed VDL: ${vdl}`);
  });

  it.each([
    [
      ['B1', 'C1'],
      'The highest SCL among the replies is 1003, but merging their records keeps the log up to 1006.',
    ],
    [['B1', 'C2'], 'Recovery keeps the longest gap-free log among them'],
  ])('is named by the stepper only if it keeps more, after %j fail', async (crashed, rule) => {
    // Without a workload or page reads, the next message to a node is the reader's write.
    // On a later engine, gossip would fill the gaps while the target restarts.
    const screen = driveSandbox(idleSixCopiesRun({ cachePages: 40, engine: 12 }));
    const dropBatches = (...nodes: string[]) => {
      for (const target of nodes) screen.player.executeAct({ op: 'drop-next', target });
    };
    // Only B1 and C1 get both writes. A1 and A2 get the first, and B2 and C2 get the second.
    screen.player.executeAct({ op: 'partition', from: NODES, to: NODES, on: true });
    dropBatches('B2', 'C2');
    await screen.press(5);
    expect(screen.outcome()).toBe('committed');
    screen.stepper.stop();
    dropBatches('A1', 'A2');
    await screen.press(3);
    await screen.click(...crashed, 'W');
    await screen.press();
    // Recovery needs gossip to reopen the volume. The gaps are still there when the segments reply.
    await screen.presenter.controls.act({ op: 'partition', from: NODES, to: NODES, on: false });
    await screen.press();
    expect(screen.seen().id).toBe('failover.log-end');
    expect(screen.seen().detail).toContain(rule);
  });

  it('is named by #q=writer when the reader’s kills make it keep more', async () => {
    const { questions, caption, playUntilPaused, runAction } = await openTestQuestion('writer');
    const click = async (op: 'crash' | 'restore', ...targets: string[]) => {
      for (const target of targets) await questions.act({ op, target });
      playUntilPaused();
    };
    // B2 and C2 miss the first write, which commits here. A1 and A2 then miss the second.
    await click('crash', 'R2');
    await click('crash', 'A1', 'A2');
    await questions.act(writeWordAct(1_000, 'pot', 'W'));
    playUntilPaused();
    await click('crash', 'W', 'B1', 'C1');
    await click('restore', 'A1');
    await click('restore', 'A2');
    await runAction();
    await runAction();
    expect(caption().leadIn?.[0]?.detail).toBe(
      'The highest SCL among the replies is 1009, but merging their records keeps the log up to 1012. The new VCL (volume complete LSN) is 1012.',
    );
  });
});
