import { expect, it } from 'vitest';
import { Pen } from '../drawing/pen.ts';
import { measure } from '../measure.testkit.ts';
import { shades } from '../theme/shades.ts';
import { CARD_SLOTS, layoutLanding } from './layout.ts';
import { drawQuorum } from './quorum.ts';

it('fills as many sectors as it counts answers, also for copies that answered and died', () => {
  const ink = shades('light');
  const pen = new Pen(ink, measure);
  const seats = CARD_SLOTS.map((slot, k) => ({
    slot,
    name: `N${k}`,
    state: k < 2 ? ('down' as const) : k < 5 ? ('acked' as const) : ('sent' as const),
    acked: k > 0 && k < 5,
  }));
  const count = { acked: 4, needed: 4, durable: true };
  drawQuorum(pen, layoutLanding(1200, 800), seats, count);
  const filled = pen.items.filter(
    (item) => item.kind === 'path' && item.role === 'sector' && item.fill === ink.ack,
  );
  expect(filled).toHaveLength(count.acked);
});
