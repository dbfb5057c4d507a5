/** No caption or arrow has a storage node sending or receiving once it is dead or cut off. */
import { describe, expect, it } from 'vitest';
import { openLesson } from '../../app/lessons/lesson.testkit.ts';
import { play } from '../../app/sandbox/clock/play.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';

const FAULTS: Record<string, (from: string, to: string) => Act> = {
  'the sender dies': (target) => ({ op: 'crash', target }),
  'the sender is partitioned': (target) => ({ op: 'isolate', target, on: true }),
  'the receiver is partitioned': (_, target) => ({ op: 'isolate', target, on: true }),
};

describe.each(Object.entries(FAULTS))('when %s', (_, faultOf) => {
  it('the story’s gossip ends, and no step repeats', async () => {
    const { app, press, move, caption } = await openLesson('#q=failures');
    for (let k = 0; k < 3; k++) await move(1);
    await press(() => app.questions.guide.act({ op: 'restore', target: 'C2' }));
    await move(1);
    const transfer = caption().claim.gossipSent!;
    await move(1);
    await press(() => app.questions.guide.act(faultOf(transfer.from, transfer.to)));
    for (let k = 0; k < 4 && !caption().isAnswered; k++) {
      const { headline } = caption();
      await move(1);
      expect(caption().claim.gossipSent).not.toEqual(transfer);
      expect(caption().headline).not.toBe(headline);
    }
  });

  it('the sandbox’s gossip ends', async () => {
    const { presenter, wait } = await play([2, 'B1', 6, 'B1']);
    const sent = () => presenter.screen().caption.claim.gossipSent;
    for (let k = 0; k < 30 && !sent(); k++) wait(0.5);
    const transfer = sent()!;
    await presenter.controls.act(faultOf(transfer.from, transfer.to));
    for (let k = 0; k < 10; k++) {
      wait(0.5);
      expect(sent()).not.toEqual(transfer);
      expect(presenter.screen().model.copies).not.toContainEqual(expect.objectContaining(transfer));
    }
  });
});
