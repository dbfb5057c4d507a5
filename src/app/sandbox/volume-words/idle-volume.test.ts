import { expect, test } from 'vitest';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../scenario/terabyte-run.ts';
import { millis } from '../../../sim/engine/time.ts';
import { openSandbox } from '../answers/sandbox.testkit.ts';

test('offers a repair without any load, because the control plane checks every node', async () => {
  const { act, click, wait, player, presenter } = openSandbox(
    createTerabyteRun(),
    TERABYTE_START_POSITION,
  );
  await act({ op: 'workload', workload: { ...player.run().scenario.config.workload, on: false } });
  await wait(millis(100));
  await click('B6');
  await wait(millis(10));
  expect(presenter.screen().links).toContainEqual(['Let Aurora repair it', expect.any(Function)]);
});
