import { within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { INCIDENTS } from '../../../lessons/incidents/incidents.ts';
import { serializeScenarioFile } from '../../../scenario/files/file.ts';
import { passTime, renderPage, runFramesUntil, user } from '../../../tests/kit/render.testkit.tsx';
import {
  alertWith,
  captionRegion,
  click,
  clusterButton,
  focus,
  get,
  getAll,
  inspect,
  inspector,
  openPanel,
  press,
  seek,
  selectBySearch,
} from '../../../tests/kit/workbench.testkit.ts';
import { SidePanels } from '../layout/panels.tsx';

async function expandVolumeDetails(): Promise<void> {
  await openPanel('Inspect');
  await user.click(within(inspector()).getByText('More'));
}

it.each([
  ['B2', 'B2'],
  ['Copy on B1', 'B1'],
  ['R1', 'R1'],
])('Look inside leads from %s to the opened machine', async (query, id) => {
  const { app } = await renderPage();
  await selectBySearch(query);
  await click('button', 'Look inside', inspector());
  expect(app.store.getState().opened).toEqual({ id });
});

it('moves the selection to a node that is opened, so that keys do not act on another', async () => {
  const { app } = await renderPage();
  await selectBySearch('B2');
  await click('button', 'Look inside A2');
  expect(app.store.getState().selection).toEqual({ kind: 'node', id: 'A2' });
});

describe('invariants', () => {
  it('hold in an unmodified run', async () => {
    await renderPage({ run: 'busy' });
    await expandVolumeDetails();
    expect(inspector()).toHaveTextContent(/All \d+ invariants hold/);
    expect(getAll('alert', 'Invariant violations')).toHaveLength(0);
  });

  it('that are broken deliberately are reported as expected, with links to the time and component', async () => {
    const { api } = await renderPage({
      run: { id: 'busy', config: { mutations: ['three-writes'] } },
    });
    await seek(20_000);
    await runFramesUntil(() => alertWith('I28: '), 100);
    const card = get('alert', 'Invariant violations');
    expect(card).toHaveTextContent(/As expected, .*: “Write quorum 3 of 6”/);
    await user.click(getAll('button', /^Go to /, card)[0]!);
    expect(api.time()).toBeLessThan(20_000);
    await click('button', /copy 0\/a/, card);
    expect(get('heading', 'Group 0 on A1', inspector())).toBeVisible();
    await click('button', /^Dismiss/, card);
    expect(card).not.toBeInTheDocument();
    await click('button', /invariants? violated$/);
    expect(get('alert', 'Invariant violations')).toBeVisible();
  });
});

describe('a term', () => {
  it('shows its definition while the pointer is on either', async () => {
    await renderPage({ ui: <SidePanels /> });
    await expandVolumeDetails();
    await user.hover(get('button', /^Volume complete LSN/));
    await passTime(600);
    expect(get('tooltip')).toHaveTextContent('every redo record has reached its write quorum');
    await user.hover(get('tooltip'));
    await passTime(600);
    expect(get('tooltip')).toBeVisible();
    await press('Escape');
    expect(getAll('tooltip')).toHaveLength(0);
  });

  it('shows its definition on focus, and Escape closes only the tooltip', async () => {
    await renderPage();
    await inspect(/^Storage node B2/);
    const term = get('button', 'Storage node', inspector());
    await focus(term);
    await press('Tab', 'Shift+Tab');
    expect(get('tooltip')).toHaveTextContent('stores redo records');
    expect(term).toHaveAccessibleDescription(/stores redo records/);
    await press('Escape');
    expect(getAll('tooltip')).toHaveLength(0);
    expect(get('heading', 'B2', inspector())).toBeVisible();
  });
});

it('a failing application is reported, and its pool can be inspected', async () => {
  await renderPage({ run: serializeScenarioFile(INCIDENTS['read-only'].run) });
  await seek(50_000_000);
  expect(captionRegion()).toHaveTextContent('The application is getting error 1290.');
  await user.click(clusterButton(/error 1290/));
  await click('tab', 'Details');
  expect(getAll('row', /cluster W failing 1290/)).toHaveLength(8);
  await selectBySearch('DNS');
  await click('tab', 'Statechart');
  expect(inspector()).toHaveTextContent('DNS query');
});
