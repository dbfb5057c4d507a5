import { expect, it } from 'vitest';
import { advanceMs, click, intervene, renderWarmedUpRun } from '../../testing/workbench.testkit.ts';
import { CaptionBar } from '../caption/caption-bar.tsx';

async function renderAfterCrash(...targets: readonly string[]): Promise<void> {
  await renderWarmedUpRun({ ui: <CaptionBar /> });
  for (const target of targets) await intervene({ op: 'crash', target });
}

it('blocked writes show their cause and a button that unblocks them', async () => {
  await renderAfterCrash('A1', 'B1', 'C1');
  await advanceMs(300);
  expect(document.body).toHaveTextContent(
    /^Writes are blocked: the write quorum needs one more segment in PG \d\./,
  );
  await click('button', /^Restart [ABC]1/);
  await advanceMs(2_000);
  expect(document.body).not.toHaveTextContent('Writes are blocked');
});

it('below the read quorum, the caption shows how many records are not backed up', async () => {
  await renderAfterCrash('A1', 'A2', 'B1', 'B2');
  expect(document.body).toHaveTextContent(/^PG \d has no write quorum: it needs two more segments/);
  expect(document.body).toHaveTextContent(/\d+ redo records? (is|are) not backed up yet\./);
});

it('with no replicas left, the caption warns that failover would take longer', async () => {
  await renderAfterCrash('R1', 'R2');
  expect(document.body).toHaveTextContent(
    'Writes continue. No read replica is left.A failover would have to create a new instance, which takes longer.',
  );
});
