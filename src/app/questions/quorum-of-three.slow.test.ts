import { describe, expect, it } from 'vitest';
import { createTimeline } from '../../scenario/open.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

const SELECT_NEW_ROW: Statement = {
  kind: 'select',
  table: { database: 'shop', table: 'orders' },
  columns: 'all',
  where: [{ column: 'id', is: '=', value: 7 }],
  limit: null,
};

/**
 * Returns the number of rows that a SELECT for the new row would return from the endpoint at the
 * current position.
 */
function rowsAt(player: RunPlayer, endpoint: string): number | undefined {
  const act = {
    op: 'sql',
    session: 102,
    endpoint,
    statements: [SELECT_NEW_ROW],
    text: '',
  } as const;
  const { interventions, ...run } = player.run();
  const timeline = createTimeline({
    ...run,
    interventions: [...interventions, { at: player.position(), act }],
  });
  for (let left = 5_000; left > 0; left--) {
    const replied = timeline
      .stepForward()
      ?.notes.find((note) => note.type === 'replied' && note.session === 102);
    if (replied?.type === 'replied') return replied.rows;
  }
  return undefined;
}

describe.each([114, 2, 33])('a write quorum of three, with seed %i', (seed) => {
  it('loses a committed row that a write quorum of four keeps', async () => {
    const { caption, runToResult, openingDurationMs, player, questions, playUntilPaused } =
      await openTestQuestion('three');
    expect(openingDurationMs).toBeLessThan(5_000);
    if (seed !== 114) {
      const opening = questions.question?.opening();
      if (!opening) throw new Error('the question has no opening run');
      await questions.runAction({
        label: '',
        opensRun: { ...opening, run: { ...opening.run, seed } },
      });
      playUntilPaused();
    }
    expect(caption()).toMatchObject({
      id: 'three.committed',
      claim: { writeQuorum: 3, segmentsWithWrite: 3 },
    });
    expect(caption().isAnswered).toBeUndefined();
    expect(player.view().groups[0]?.writeText).toBe('3/6 of abcdef');
    expect(rowsAt(player, 'W')).toBe(1);

    expect(await runToResult()).toBeLessThan(5_000);
    expect(caption().id).toBe('three.lost');
    expect(rowsAt(player, 'R1')).toBe(0);

    expect(await runToResult()).toBeLessThan(5_000);
    expect(caption()).toMatchObject({ id: 'three.waited', claim: { writeQuorum: 4 } });
    expect(player.view().groups[0]?.writeText).toBe('4/6 of abcdef');

    expect(await runToResult()).toBeLessThan(5_000);
    expect(caption()).toMatchObject({ id: 'three.survived', isAnswered: true });
    expect(rowsAt(player, 'R1')).toBe(1);
  });
});

describe('when the user deviates from the suggested actions', () => {
  it('reports no lost commit if the write was never committed', async () => {
    const { caption, runToResult, player, questions, playUntilPaused } =
      await openTestQuestion('three');
    await runToResult();
    await runToResult();
    player.seek({ timeUs: 3_600, n: 0 });
    expect(caption()).toMatchObject({
      id: 'three.reach',
      claim: { reaches: { instance: 'W', segments: 3 } },
    });
    await questions.act({ op: 'crash', target: 'W' });
    playUntilPaused();
    expect(caption().id).toBe('three.writer-down');
    await runToResult();
    expect(caption()).toMatchObject({
      id: 'three.reach',
      claim: { reaches: { instance: 'R1', segments: 3 } },
      action: { label: 'Reconnect the network' },
    });
    await runToResult();
    expect(caption().id).toBe('three.unconfirmed');
  });

  it('keeps the row if the partition heals in time', async () => {
    const { caption, runToResult, player, questions, playUntilPaused } =
      await openTestQuestion('three');
    await questions.act({ op: 'crash', target: 'C2' });
    playUntilPaused();
    await runToResult();
    expect(caption()).toMatchObject({
      id: 'three.reach',
      claim: { reaches: { instance: 'R1', segments: 2 } },
      action: { label: 'Reconnect the network' },
    });
    await runToResult();
    expect(caption().id).toBe('three.survived');
    expect(rowsAt(player, 'R1')).toBe(1);
  });

  it('cannot undo the question’s setup', async () => {
    const { player, runToResult } = await openTestQuestion('three');
    expect(player.canUndo()).toBe(false);
    await runToResult();
    expect(player.canUndo()).toBe(true);
    player.undo();
    expect(player.canUndo()).toBe(false);
    expect(player.run().interventions).toHaveLength(3);
  });
});
