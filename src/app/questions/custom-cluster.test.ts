import { describe, expect, it } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import { currentWriter } from '../../status/components/nodes.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

describe('a custom cluster', () => {
  it('explains what blocks writes, and suggests an action that unblocks them', async () => {
    const { questions, caption, runAction, playUntilPaused, player } =
      await openTestQuestion('own');
    const act = async (action: Act): Promise<void> => {
      await questions.act(action);
      playUntilPaused();
    };
    expect(caption()).toMatchObject({
      id: 'own.healthy',
      isWaiting: false,
    });
    await act({ op: 'crash-zone', az: 'C' });
    expect(caption()).toMatchObject({ id: 'status.degraded', claim: { liveSegments: 4 } });
    await act({ op: 'crash', target: 'B1' });
    expect(caption()).toMatchObject({
      id: 'status.no-write-quorum',
      claim: { missingSegments: 1 },
      action: { label: 'Restart B1' },
      isWaiting: false,
    });
    await act({ op: 'crash', target: 'W' });
    for (let i = 0; i < 6 && caption().isWaiting; i++) {
      await questions.skipToNextEvent();
      playUntilPaused();
    }
    expect(caption()).toMatchObject({
      id: 'status.cannot-reopen',
      claim: { starting: [expect.stringMatching(/^R/)], missingSegments: 1 },
      action: { label: 'Restart B1' },
    });
    await runAction();
    for (let i = 0; i < 6 && caption().isWaiting; i++) {
      await questions.skipToNextEvent();
      playUntilPaused();
    }
    expect(caption()).toMatchObject({ id: 'status.degraded', claim: { liveSegments: 4 } });
    expect(currentWriter(player.view())?.id).not.toBe('W');
    expect(questions.moment().lostCommitCount).toBe(0);
  });
});
