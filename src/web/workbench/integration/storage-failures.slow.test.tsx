import { describe, expect, it } from 'vitest';
import { passTime, renderPage, user } from '../../../tests/kit/render.testkit.tsx';
import {
  advanceMs,
  captionRegion,
  chooseMenuItem,
  click,
  clusterButton,
  clusterButtons,
  expectCommitsContinue,
  expectInvariantsHold,
  get,
  getAll,
  press,
  pressOn,
  readCommitCount,
  readFingerprint,
  readView,
  renderWarmedUpRun,
  seek,
} from '../../../tests/kit/workbench.testkit.ts';

describe('killing a node', () => {
  it('works by keyboard with arrows and Enter', async () => {
    await renderPage();
    await pressOn(/^Kill B1/, 'ArrowDown', 'Enter');
    expect(readView().hosts.find(({ id }) => id === 'B2')?.state).toBe('down');
    expect(document.activeElement).toHaveAccessibleName(/^Restart B2/);
  });

  it.each(['the button', 'Ctrl+Z'])(
    'is undone by %s, which restores the same state and URL',
    async (method) => {
      const { api, tab } = await renderPage();
      await seek(6_000);
      const [before, link] = [readFingerprint(), api.url()];
      await user.click(clusterButton(/^Kill B2$/));
      expect(captionRegion()).toHaveTextContent('B2 keeps its disk');
      expect(api.hash()).not.toBe(before.hash);
      if (method === 'Ctrl+Z') await press('Control+z');
      else await click('button', 'Undo', captionRegion());
      expect(clusterButton(/^Storage node B2, healthy/)).toBeVisible();
      expect(readFingerprint()).toEqual(before);
      expect(getAll('button', 'Undo')).toHaveLength(0);
      await passTime(1_000);
      expect(tab.href()).toBe(link);
    },
  );

  it('is redone by Ctrl+Shift+Z', async () => {
    await renderPage();
    await user.click(clusterButton(/^Kill B2$/));
    await click('button', 'Undo', captionRegion());
    expect(clusterButtons(/^Storage node B2, down/)).toHaveLength(0);
    await press('Control+Shift+Z');
    expect(clusterButton(/^Storage node B2, down/)).toBeVisible();
  });

  it('does not stop commits', async () => {
    await renderPage();
    await user.click(clusterButton(/^Kill B2$/));
    expect(clusterButton(/^Storage node B2, down/)).toBeVisible();
    await advanceMs(20);
    expect(readCommitCount()).toBeGreaterThan(4);
  });
});

describe('losing an AZ and one more node', () => {
  const BLOCKED = /three nodes left( in groups 0 and 2)?: writes stop/i;

  it('blocks the open transactions, which complete after a restart', async () => {
    await renderPage({ run: 'one-group' });
    await advanceMs(10);
    await user.click(clusterButton(/^Kill Availability Zone C/));
    await advanceMs(10);
    const withoutZone = readView();
    expect(withoutZone.groups[0]).toMatchObject({ healthy: 4, health: 'writes continue' });
    await advanceMs(10);
    expect(readCommitCount()).toBeGreaterThan(withoutZone.counters.commits);

    await user.click(clusterButton(/^Kill B2$/));
    expect(captionRegion()).toHaveTextContent(BLOCKED);
    // Writes that were already acknowledged may still commit, so let them finish first.
    await advanceMs(10);
    const blocked = readView();
    expect(blocked.groups[0]).toMatchObject({ healthy: 3, health: 'writes wait' });
    await advanceMs(20);
    expect(readCommitCount()).toBe(blocked.counters.commits);
    const blockedTxns = readView().transactions.map(({ txn }) => txn);
    expect(blockedTxns.length).toBeGreaterThan(0);

    await click('button', 'Restart B2', captionRegion());
    // A node takes 50 ms to restart.
    await advanceMs(80);
    expect(captionRegion()).not.toHaveTextContent(BLOCKED);
    expect(readCommitCount()).toBeGreaterThan(blocked.counters.commits);
    expect(readView().transactions.filter(({ txn }) => blockedTxns.includes(txn))).toEqual([]);
  });

  it('holds back the VDL of a volume with several groups until the node restarts', async () => {
    await renderWarmedUpRun();
    await pressOn(/^Availability Zone C, up/, 'x');
    expect(clusterButton(/^Availability Zone C, down/)).toBeVisible();
    const commitsAtZoneFailure = readCommitCount();
    await advanceMs(300);
    expect(readCommitCount()).toBeGreaterThan(commitsAtZoneFailure);

    await pressOn(/^Storage node B1, healthy/, 'x');
    expect(captionRegion()).toHaveTextContent(/Three nodes left in groups \d/);
    await advanceMs(500);
    expect(captionRegion()).toHaveTextContent(BLOCKED);
    const waiting = readView();
    await advanceMs(500);
    expect(readCommitCount()).toBe(waiting.counters.commits);
    expect(readView().volume.vdl).toBe(waiting.volume.vdl);

    await click('button', 'Restart B1', captionRegion());
    await advanceMs(300);
    expect(captionRegion()).not.toHaveTextContent(BLOCKED);
    await expectCommitsContinue();
    await expectInvariantsHold();
  });

  it('ends when repair has rebuilt a fourth segment from the remaining three', async () => {
    await renderWarmedUpRun();
    await pressOn(/^Availability Zone C, up/, 'x');
    await chooseMenuItem(/^Storage node B1, healthy/, 'Destroy its disk');
    await press('Escape');
    expect(get('combobox', 'Protection group')).toHaveTextContent('writes blocked');
    await advanceMs(2_000);
    expect(captionRegion()).toHaveTextContent('writes stop');
    expect(captionRegion()).toHaveTextContent(/The repair has copied \d+%\./);
    const { groups, counters } = readView();
    expect(groups.some(({ writesOk }) => !writesOk)).toBe(true);
    // A replacement segment does not count as healthy while it is still being copied.
    const repairing = groups.find(({ places }) => places.some((p) => p.replacement !== null));
    expect(repairing!.healthy).toBe(3);

    await advanceMs(12_000);
    expect(captionRegion()).not.toHaveTextContent('writes stop');
    expect(get('combobox', 'Protection group')).not.toHaveTextContent('writes blocked');
    expect(clusterButton(/^Availability Zone C, down/)).toBeVisible();
    expect(readView().groups.every(({ healthy, writesOk }) => writesOk && healthy === 4)).toBe(
      true,
    );
    expect(readCommitCount()).toBeGreaterThan(counters.commits);
    await expectCommitsContinue();
    await expectInvariantsHold();
  });
});

it('a destroyed node is replaced while commits continue, as is a second node destroyed during the repair', async () => {
  const members = () => readView().groups[0]!.segments.map(({ id }) => id);
  const epoch = () => readView().groups[0]!.membershipEpoch;
  await renderWarmedUpRun();
  const original = members();
  await chooseMenuItem(/^Storage node B2, healthy/, 'Destroy its disk');
  await advanceMs(2_000);
  // The group contains both the lost segment and its replacement until the copy finishes.
  const afterFirstLoss = members();
  expect(epoch()).toBe(2);
  expect(afterFirstLoss).toEqual([...original, expect.any(String)]);

  await chooseMenuItem(/^Storage node C2, healthy/, 'Destroy its disk');
  await advanceMs(2_000);
  expect(members()).toHaveLength(8);
  expect(members()).toEqual(expect.arrayContaining(afterFirstLoss));
  await expectCommitsContinue();

  await advanceMs(16_000);
  expect(members()).toHaveLength(6);
  expect(epoch()).toBe(5);
  expect(original.filter((id) => !members().includes(id))).toEqual(['0/d', '0/f']);
  await expectCommitsContinue();
  await expectInvariantsHold();
});
