import { describe, expect, it } from 'vitest';
import { runSql } from '../../../tests/kit/sql.testkit.ts';
import {
  advanceMs,
  captionRegion,
  chooseMenuItem,
  click,
  clusterButton,
  clusterButtons,
  expectCommitsContinue,
  expectEventsListed,
  expectInvariantsHold,
  inspect,
  inspector,
  intervene,
  press,
  pressOn,
  readCommitCount,
  readView,
  renderWarmedUpRun,
  reopenLink,
  selectBySearch,
} from '../../../tests/kit/workbench.testkit.ts';
import { SidePanels } from '../layout/panels.tsx';

describe('recovery', () => {
  it('loses no durable writes, and commits resume', async () => {
    await renderWarmedUpRun();
    expect(readCommitCount()).toBeGreaterThan(0);
    await pressOn(/^Writer, healthy/, 'x');
    expect(clusterButton(/^Writer, down/)).toBeVisible();
    const down = readView();
    await advanceMs(200);
    expect(readCommitCount()).toBe(down.counters.commits);
    await press('x');
    expect(clusterButton(/^Writer, restarting/)).toBeVisible();
    await advanceMs(300);
    expect(clusterButton(/^Writer, healthy/)).toBeVisible();
    await expectEventsListed('epoch', [
      /raises the volume epoch to 2 for Writer/,
      /Writer opens the volume in epoch 2 after/,
    ]);
    expect(readView().volume.epoch).toBe(2);
    expect(readView().volume.vdl).toBeGreaterThanOrEqual(down.volume.vdl);
    await expectCommitsContinue();
    await expectInvariantsHold();
  });

  it('starts over in a new epoch if it is interrupted', async () => {
    await renderWarmedUpRun();
    await pressOn(/^Writer, healthy/, 'x', 'x');
    const recovering = /^Writer, recovering/;
    for (let i = 0; i < 40 && clusterButtons(recovering).length === 0; i++) await advanceMs(5);
    expect(clusterButton(recovering)).toBeVisible();
    await press('x');
    expect(clusterButton(/^Writer, down/)).toBeVisible();
    await press('x');
    await advanceMs(400);
    expect(clusterButton(/^Writer, healthy/)).toBeVisible();
    expect(readView().volume.epoch).toBe(3);
    await expectInvariantsHold();
  });
});

describe('failover', () => {
  it('follows if the writer stays down: a replica opens the volume and the endpoint moves', async () => {
    await renderWarmedUpRun();
    await pressOn(/^Writer, healthy/, 'x');
    // The endpoint still points to the failed writer until the control plane detects the failure.
    await advanceMs(1_000);
    expect(readView().endpoint).toMatchObject({ writer: 'W', moving: true });
    await advanceMs(16_000);
    for (let i = 0; i < 50 && readView().endpoint.moving; i++) await advanceMs(100);
    expect(clusterButton(/^Writer \(R1\), healthy/)).toBeVisible();
    expect(clusterButton(/^Replica \(W\), down/)).toBeVisible();
    expect(clusterButtons(/^Replica R1/)).toHaveLength(0);
    await expectEventsListed('Control plane', [
      /considers Writer down and starts a failover/,
      /promotes R1 to replace/,
      /raises the volume epoch to 2 for R1/,
    ]);
    expect(readView().endpoint).toMatchObject({ writer: 'R1', moving: false });
    expect(readView().volume.epoch).toBe(2);
    await expectCommitsContinue();
    await expectEventsListed('commit', [/Writer \(R1\) acknowledges the commit/]);
    await expectInvariantsHold();
  });

  it('by manual promotion restarts the old writer, which rejoins as a replica', async () => {
    await renderWarmedUpRun();
    await chooseMenuItem(/^Replica R1, healthy/, 'Fail over to it');
    await advanceMs(11_050);
    expect(clusterButton(/^Replica \(W\), restarting/)).toBeVisible();
    expect(readView().endpoint.writer).toBe('R1');
    await advanceMs(3_500);
    expect(clusterButton(/^Replica \(W\), healthy/)).toBeVisible();
    expect(readView().instances.filter(({ role }) => role === 'writer')).toMatchObject([
      { id: 'R1' },
    ]);
    await expectCommitsContinue();
    await expectInvariantsHold();
  });

  it('respects a changed tier when it replaces a deleted writer', async () => {
    const instances = [
      { az: 'B', tier: 1, size: 'r6g.large' },
      { az: 'C', tier: 0, size: 'r6g.large' },
      { az: 'A', tier: 1, size: 'r6g.xlarge' },
    ];
    const deployment = { instances, promotionUs: 300_000 };
    const config = { replicas: 2, workload: { perSecond: 20 }, deployment };
    await renderWarmedUpRun({ run: { id: 'first-write', config } });
    await inspect(/^Replica R1, healthy/);
    expect(inspector()).toHaveTextContent('AZ C, tier 0, r6g.large');
    await selectBySearch('Move R1 to promotion tier 15');
    await advanceMs(10);
    expect(inspector()).toHaveTextContent('AZ C, tier 15, r6g.large');
    await chooseMenuItem(/^Writer, healthy/, /^Delete Writer/);
    await advanceMs(500);
    expect(readView().instances.map(({ id, role }) => `${id} ${role}`)).toEqual([
      'R1 replica',
      'R2 writer',
    ]);
    await expectInvariantsHold();
  });

  it('makes a later COMMIT report the lost connection', async () => {
    await renderWarmedUpRun({ ui: <SidePanels />, run: 'quiet' });
    await runSql("BEGIN; INSERT INTO orders VALUES (7,'tea')");
    await intervene({ op: 'promote', target: null });
    await advanceMs(15_000);
    expect(await runSql('COMMIT')).toHaveTextContent('the open transaction was rolled back');
    expect(await runSql('SELECT * FROM orders WHERE id = 7')).toHaveTextContent('0 rows');
    await expectInvariantsHold();
  });
});

it('a cluster whose only instance is in a failed AZ offers to create one in another AZ', async () => {
  await renderWarmedUpRun({ run: { id: 'quiet', config: { replicas: 0 } } });
  await intervene({ op: 'crash-zone', az: 'A' });
  await advanceMs(10_000);
  expect(captionRegion()).toHaveTextContent(/The writer ran in AZ A.*No read replica is available/);
  await click('button', 'Create an instance in AZ B', captionRegion());
  expect(captionRegion()).toHaveTextContent('R1 is starting');
  await advanceMs(130_000);
  expect(await runSql("INSERT INTO orders VALUES (7,'tea')")).toHaveTextContent('1 row inserted');
});

describe('patching the writer', () => {
  it('waits for an open transaction and then restarts the writer', async () => {
    await renderWarmedUpRun();
    await runSql('BEGIN');
    await chooseMenuItem(/^Writer/, /^Patch the writer/);
    await advanceMs(20);
    expect(captionRegion()).toHaveTextContent('The patch is waiting for transactions to end.');
    await runSql('COMMIT');
    await advanceMs(20);
    expect(captionRegion()).toHaveTextContent('The writer is restarting for its patch.');
    expect(clusterButton(/^Writer/)).toHaveAccessibleName(/patching/);
    await advanceMs(150);
    await expectEventsListed('patch', [
      /waits to patch/,
      /restarts for its patch/,
      /is patched after/,
    ]);
    await expectInvariantsHold();
  });

  it('from the console API is saved in the link', async () => {
    await renderWarmedUpRun({ ui: null });
    await intervene({ op: 'patch', target: 'W' });
    await advanceMs(30);
    await reopenLink();
    // A link opens with its summary, which a seek replaces with the live caption.
    await advanceMs(1);
    expect(document.body).toHaveTextContent('The writer is restarting for its patch.');
  });
});
