import { expect, it } from 'vitest';
import { Pen } from '../drawing/pen.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { findUnlabeledCounts } from '../texts.testkit.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import { CARD_SLOTS, layoutLanding } from './layout.ts';
import { drawQuorumHexagon } from './quorum.ts';

it('fills one sector per counted ack, including those of nodes that failed after acknowledging', () => {
  const colors = sceneColors('light');
  const pen = new Pen(colors, estimateTextWidth);
  const slots = CARD_SLOTS.map((slot, k) => ({
    slot,
    name: `N${k}`,
    state: k < 2 ? ('down' as const) : k < 5 ? ('acked' as const) : ('sent' as const),
    acked: k > 0 && k < 5,
  }));
  const count = { acked: 4, needed: 4, durable: true };
  drawQuorumHexagon(pen, layoutLanding(1200, 800), slots, count);
  const filled = pen.items.filter(
    (item) => item.kind === 'path' && item.role === 'sector' && item.fill === colors.ack,
  );
  expect(filled).toHaveLength(count.acked);
});

it.each([
  [1_440, 900],
  [844, 390],
  [390, 844],
  [320, 568],
  [400, 300],
])('says what its number counts at %i × %i', (width, height) => {
  for (const durable of [false, true]) {
    const pen = new Pen(sceneColors('light'), estimateTextWidth);
    drawQuorumHexagon(pen, layoutLanding(width, height), [], { acked: 4, needed: 4, durable });
    const scene = { width, height, background: '', ground: [], actors: pen.items, front: [] };
    expect(findUnlabeledCounts(scene)).toEqual([]);
  }
});
