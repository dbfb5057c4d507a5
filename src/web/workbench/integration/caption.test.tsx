import { expect, it } from 'vitest';
import {
  advanceMs,
  captionRegion,
  click,
  intervene,
  renderWarmedUpRun,
} from '../../../tests/kit/workbench.testkit.ts';

async function renderAfterCrash(...targets: readonly string[]): Promise<void> {
  await renderWarmedUpRun();
  for (const target of targets) await intervene({ op: 'crash', target });
}

it('blocked writes show their cause and a button that unblocks them', async () => {
  await renderAfterCrash('A1', 'B1', 'C1');
  await advanceMs(300);
  expect(captionRegion()).toHaveTextContent(/Three nodes left in groups 0 and 2: writes stop\./);
  await click('button', /^Restart [ABC]1/, captionRegion());
  await advanceMs(2_000);
  expect(captionRegion()).not.toHaveTextContent('writes stop');
});

it('below the read quorum, the caption shows how many records are not backed up', async () => {
  await renderAfterCrash('A1', 'A2', 'B1', 'B2');
  expect(captionRegion()).toHaveTextContent(/Two nodes left in groups 0 and 2/);
  expect(captionRegion()).toHaveTextContent(/\d+ redo records? (is|are) not backed up yet\./);
});

it('with no replicas left, the caption warns that none is ready for failover', async () => {
  await renderAfterCrash('R1', 'R2');
  expect(captionRegion()).toHaveTextContent(/Writes continue.*no replica is ready for failover/);
});
