import { describe, expect, it } from 'vitest';
import { clusterCaption } from '../../lessons/kit/status-caption.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { currentWriter } from '../../status/components/nodes.ts';
import { skipToEvent } from '../run/skip.ts';
import { isStatusChangeOrConsoleReply } from '../run/skip-target.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

describe('a custom cluster', () => {
  it('explains what blocks writes, and suggests an action that unblocks them', async () => {
    const { questions, playUntilPaused, player } = await openTestQuestion('own');
    const caption = () => clusterCaption(questions.moment(), '');
    const skip = () =>
      skipToEvent(
        player,
        (event) => isStatusChangeOrConsoleReply(player, event),
        () => caption().isWaiting === true,
      );
    const act = async (action: Act): Promise<void> => {
      await questions.act(action);
      playUntilPaused();
    };
    expect(caption()).toMatchObject({
      id: 'status.healthy',
      isWaiting: false,
    });
    await act({ op: 'crash-zone', az: 'C' });
    expect(caption()).toMatchObject({ id: 'cluster.zone-down', claim: { liveSegments: 4 } });
    await act({ op: 'crash', target: 'B1' });
    expect(caption()).toMatchObject({
      id: 'cluster.writes-stop',
      claim: { liveSegments: 3 },
      action: { label: 'Restart B1' },
      isWaiting: false,
    });
    await act({ op: 'crash', target: 'W' });
    for (let i = 0; i < 6 && caption().isWaiting; i++) {
      await skip();
      playUntilPaused();
    }
    expect(caption()).toMatchObject({
      id: 'cluster.recovery-blocked',
      claim: { liveSegments: 3, writeQuorum: 4 },
      action: { label: 'Restart B1' },
    });
    await act(caption().action!.acts![0]!);
    for (let i = 0; i < 6 && caption().isWaiting; i++) {
      await skip();
      playUntilPaused();
    }
    expect(caption()).toMatchObject({ id: 'cluster.zone-down', claim: { liveSegments: 4 } });
    expect(currentWriter(player.view())?.id).not.toBe('W');
    expect(questions.moment().lostCommitCount).toBe(0);
  });
});
