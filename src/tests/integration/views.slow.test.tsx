import { waitFor } from '@testing-library/react';
import { beforeEach, describe, expect, it } from 'vitest';
import { expand, pageText } from '../kit/lessons.testkit.ts';
import { currentPage, renderPage } from '../kit/render.testkit.tsx';
import {
  advanceMs,
  captionRegion,
  click,
  focus,
  get,
  getAll,
  intervene,
  press,
  readCommitCount,
  readView,
  renderWarmedUpRun,
  seek,
  selectBySearch,
} from '../kit/workbench.testkit.ts';

const readout = () => document.querySelector('#view-readout')!.textContent;
const inspector = () => get('complementary');

describe('on the first screen’s run', () => {
  beforeEach(async () => {
    await renderPage({ run: 'one-row' });
    await seek(200_000);
  });

  it('Metrics offers the commits that fill its tracks', async () => {
    await click('tab', 'Metrics');
    expect(readCommitCount()).toBeLessThan(10);
    await click('button', /^Skip .* for more commits/);
    expect(readCommitCount()).toBeGreaterThan(20);
    expect(getAll('button', /for more commits/)).toEqual([]);
  });

  it('Log drops a write, and not the gossip between writes', async () => {
    await click('tab', 'Log');
    await click('button', 'Drop a message to C1');
    await advanceMs(3);
    const { segments, pgcl } = readView().groups[0]!;
    expect(segments.filter(({ scl }) => scl < pgcl).map(({ host }) => host)).toEqual(['C1']);
  });

  it('a selected node stays folded above the controls of a view', async () => {
    await selectBySearch('A1');
    await click('tab', 'Space-time');
    expect(get('heading', 'A1', inspector())).toBeVisible();
    expect(get('button', 'Gap repair', inspector())).toBeVisible();
    expect(getAll('tab', 'Statechart')).toEqual([]);
    await click('button', 'Details of A1');
    expect(get('tab', 'Statechart')).toBeVisible();
  });
});

describe('at 1 TB, with B6 killed', () => {
  beforeEach(async () => {
    await renderPage({ run: 'terabyte' });
    await seek(100_000);
    await intervene({ op: 'crash', target: 'B6' });
    await advanceMs(100);
  });

  it('Compare gives no verdict on faults that only Aurora has', async () => {
    await click('tab', 'Compare');
    await waitFor(() => expect(captionRegion()).toHaveTextContent('no counterpart on MySQL'));
    await expand('Figures and controls');
    expect(pageText()).toContain('one node of 48 is no fair match for one disk of four');
    await intervene({ op: 'isolate', target: 'W', on: true });
    await advanceMs(10);
    expect(captionRegion()).toHaveTextContent('this outage does not compare them');
  });
});

it('Search opens the bill below the tracks, even from the table, and it follows the playhead', async () => {
  await renderWarmedUpRun();
  await click('tab', 'Metrics');
  expect(getAll('row', /^Write I\/Os/)).toEqual([]);
  await press('Shift+T');
  await selectBySearch('Show estimated cost');
  expect(get('slider', /^Metrics: /)).toBeVisible();
  const countWrites = () => Number(get('row', /^Write I\/Os/).children[1]!.textContent);
  const before = countWrites();
  await advanceMs(1_000);
  expect(countWrites()).toBeGreaterThan(before);
});

describe('Space-time', () => {
  beforeEach(async () => {
    await renderPage();
    await seek(14_000);
    await click('tab', 'Space-time');
  });

  it('describes each mark that the arrow keys reach, and selects it on Enter', async () => {
    await focus(get('group', /^Space-time: /));
    await press('ArrowLeft');
    expect(readout()).toMatch(/\d+\.\d{3} ms, the writer|the writer.* \d+\.\d{3} ms/);
    await press('ArrowDown');
    expect(readout()).toMatch(/\bR\d/);
    await press('ArrowLeft', 'Enter');
    expect(getAll('heading', /volume/, inspector())).toEqual([]);
    expect(get('button', /^Clear the selection/, inspector())).toBeVisible();
    // The view's own controls remain in the inspector, below the selection.
    await click('button', 'Quorum write', inspector());
    expect(readout()).toMatch(/^Quorum write: /);
  });

  it('seeks to a match of a pattern, or reports that there is none', async () => {
    const { time } = currentPage().api.api;
    await click('button', 'Quorum write');
    expect(readout()).toMatch(/^Quorum write: the writer .*commit.* \d+/);
    const first = time();
    await expand('More');
    await click('button', 'Previous: Quorum write');
    expect(time()).toBeLessThan(first);
    await click('button', 'Failover');
    expect(readout()).toMatch(/^Failover: none in the recorded history/);
  });
});
