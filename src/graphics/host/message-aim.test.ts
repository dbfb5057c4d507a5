import { expect, it } from 'vitest';
import { rect } from '../scene/drawing/geometry.ts';
import type { HitTarget } from '../scene/drawing/picture.ts';
import { MessageAim } from './message-aim.ts';

const at = (x: number, y = 22) => ({ x, y });
const message = (id: string, x: number): HitTarget => ({
  ...rect(x - 22, 0, 44, 44),
  drawn: rect(x - 4, 18, 8, 8),
  id,
  name: id,
  entity: null,
});

function aimAt(...targets: readonly HitTarget[]) {
  const aim = new MessageAim<HitTarget>();
  aim.onFrame(() => targets);
  return aim;
}

it('drops the nearest of two overlapping messages', () => {
  const aim = aimAt(message('a', 50), message('b', 60));
  expect([44, 66, 90].map((x) => aim.click(at(x), false))).toMatchObject([
    { id: 'a' },
    { id: 'b' },
    undefined,
  ]);
});

it.each([false, true])(
  'drops the pressed message, although it has moved on (over a machine: %s)',
  (isTaken) => {
    const aim = aimAt(message('a', 10));
    aim.press(at(10), isTaken);
    aim.onFrame(() => [message('a', 80)]);
    expect(aim.click(at(10), isTaken)).toMatchObject({ id: 'a' });
  },
);

it('does not kill the node that the pressed message has entered, unless the user clicks again', () => {
  const aim = aimAt(message('a', 100));
  aim.press(at(102), true);
  aim.onFrame(() => []);
  expect([aim.click(at(102), true), aim.click(at(102), true)]).toEqual(['arrived', undefined]);
});

it('leaves a press beside a message to the machine, even if the message then slides under it', () => {
  const aim = aimAt(message('a', 94));
  aim.press(at(102), true);
  aim.onFrame(() => [message('a', 100)]);
  expect(aim.click(at(102), true)).toBeUndefined();
});

it('builds no target during playback', () => {
  const aim = new MessageAim<HitTarget>();
  let built = 0;
  const build = () => [message('a', ++built)];
  for (let frame = 0; frame < 100; frame++) aim.onFrame(build);
  expect(built).toBe(0);
});
