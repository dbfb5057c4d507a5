import { describe, expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { createSixCopiesRun } from '../../../scenario/six-copies-run.ts';
import { openFirstScreen } from '../stepping.testkit.ts';

describe.each([
  ['with spare nodes', createHomeRun],
  ['without spare nodes', createSixCopiesRun],
])('a stepped write %s', (_, createRun) => {
  it.each([
    ['A1 B1 C1', []],
    ['A1 B1 C1', ['W']],
    ['A1 A2 B1 C1', ['C2']],
  ])('offers no restart once %s are destroyed, with %j down', async (destroyed, killed) => {
    const { presenter, press, click, seen } = openFirstScreen(createRun());
    await press();
    for (const target of destroyed.split(' ')) await presenter.controls.act({ op: 'lose', target });
    await click(...killed);
    for (let left = 8; left > 0 && seen().steps?.action === 'step'; left--) await press();
    const { steps, detail } = seen();
    expect(['remedy', 'resume']).toContain(steps?.action);
    expect(steps?.label).not.toMatch(/Restart|backup/);
    expect(detail).toContain('destroyed');
  });
});
