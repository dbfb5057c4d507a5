import { expect, it } from 'vitest';
import { RunSource } from '../../../analysis/cluster/run-source.testkit.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { pictureOf, viewportInWindow } from '../picture.testkit.ts';

const WINDOWS = [viewportInWindow(1_536, 695), viewportInWindow(393, 659)];

function expectWholePrices(run: RunSource): void {
  for (const viewport of WINDOWS) {
    const { texts } = pictureOf(run.until('commit-returned').source(), viewport);
    const values = texts.filter(({ id }) => id.endsWith('-value'));
    expect(values.length).toBeGreaterThan(12);
    for (const { text } of values) expect(text).toMatch(/^“?\$\d{4}”?$/);
  }
}

it('shows whole prices in the tenth minute', () => {
  expectWholePrices(new RunSource(createHomeRun()).to(seconds(590)));
});

it('shows whole prices after a burst', () => {
  const run = new RunSource(createHomeRun()).to(HOME_START_POSITION.timeUs);
  expectWholePrices(run.act({ op: 'write', count: 400 }).after(seconds(3)));
});
