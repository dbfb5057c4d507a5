import { expect, it } from 'vitest';
import { currentWriter } from '../../status/components/nodes.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

it('loses no commit when the writer crashes, and continues on the promoted replica', async () => {
  const { caption, runToResult, openingDurationMs, player, questions } =
    await openTestQuestion('writer');
  expect(openingDurationMs).toBeLessThan(5_000);
  expect(caption().headline).toBe('Every write goes through one writer.');
  expect(await runToResult()).toBeLessThan(6_000);
  expect(caption().headline).toBe('A transaction survives if its commit record is kept.');
  expect(caption().leadIn?.[0]?.detail).toContain('These 6 reach LSN 1009, the new VCL.');
  expect(caption().isAnswered).toBeUndefined();
  expect(await runToResult()).toBeLessThan(5_000);
  expect(currentWriter(player.view())?.id).toBe('R1');
  expect(caption()).toMatchObject({
    headline: 'Failover: R1 is promoted, and no commit is lost.',
    detail: expect.stringContaining(
      'Writes paused for 7 seconds, omitting restart and DNS delays. Real failovers are typically under 60 s, often under 30 s',
    ),
    leadIn: [
      {
        headline: 'R1 opens the volume without replaying the log.',
        detail: expect.stringContaining('R1 raised the epoch to 2'),
      },
    ],
    isAnswered: true,
  });
  expect(questions.moment().lostCommitCount).toBe(0);
  expect(await runToResult()).toBeLessThan(5_000);
  expect(caption().headline).toBe('R1 now writes to the same six storage nodes.');
});

it('lets the user act while the previous action is still playing', async () => {
  const { caption, runToResult, player, questions, frames, playUntilPaused } =
    await openTestQuestion('writer');
  await questions.act({ op: 'crash', target: 'W' });
  playUntilPaused();
  const { action } = caption();
  if (!action) throw new Error('the caption has no action');
  void questions.runAction(action);
  frames.advance(100);
  const rateUs = player.rateUs();
  await questions.act({ op: 'restore', target: 'W' });
  frames.advance(100);
  expect(player.rateUs()).not.toBe(rateUs);
  playUntilPaused();
  expect(await runToResult()).toBeLessThan(6_000);
});

it('describes the logs after the user’s own kills, and again from the link', async () => {
  const { caption, runToResult, player, reload } = await openTestQuestion('writer', true);
  player.intervene({ op: 'crash', target: 'W' });
  player.intervene({ op: 'crash', target: 'C1' });
  player.intervene({ op: 'restore', target: 'W' });
  player.stepTo(({ notes }) => notes.some(({ type }) => type === 'recovery-points'));
  await player.settled();
  expect(caption().leadIn?.[0]?.detail).toContain('These 5 reach LSN 1009, the new VCL.');
  expect((await reload()).caption().detail).toBe(caption().detail);
  await runToResult();
  expect(caption().headline).toBe('The writer has recovered, and no commit is lost.');
});

it('returns to the moment before the crash on Undo', async () => {
  const { caption, runToResult, player, questions, playUntilPaused } =
    await openTestQuestion('writer');
  const before = [player.position(), caption().headline];
  await runToResult();
  questions.undo();
  playUntilPaused();
  expect([player.position(), caption().headline]).toEqual(before);
});
