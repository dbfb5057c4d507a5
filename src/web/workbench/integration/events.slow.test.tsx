import { screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { renderPage, user } from '../../../tests/kit/render.testkit.tsx';
import {
  advanceMs,
  click,
  expectEventsListed,
  fill,
  get,
  openPanel,
  press,
  readCommitCount,
  readView,
  seek,
} from '../../../tests/kit/workbench.testkit.ts';
import { SidePanels } from '../layout/panels.tsx';

const eventList = () => get('group', 'Event list');
const rows = () => within(eventList()).getAllByRole('listitem');
const seekButton = (row: number) => within(rows().at(row)!).getAllByRole('button')[0]!;

async function renderEvents(run?: unknown): Promise<void> {
  await renderPage({ ui: <SidePanels />, run });
  await openPanel('Events');
}

it('a stepped event can be expanded to show its reason, protocol rule and source', async () => {
  await renderEvents();
  await press('w', ']', ']', ']', ']');
  await click('button', /^Why:/, rows().at(-1));
  for (const field of ['Why', 'Protocol rule', 'Source'])
    expect(screen.getByText(field)).toBeVisible();
});

it('clicking an event seeks to it, and a second click expands its explanation', async () => {
  await renderEvents();
  await press('w', ']', ']', ']', ']');
  const { timeUs } = readView();
  await user.click(seekButton(0));
  expect(readView().timeUs).toBeLessThan(timeUs);
  expect(eventList()).not.toHaveTextContent('Protocol rule');
  await user.click(seekButton(0));
  expect(eventList()).toHaveTextContent('Protocol rule');
});

it('stepping by key event follows a write through its acknowledgments to the commit', async () => {
  await renderEvents({ scenario: 'quiet', seed: 41, interventions: [] });
  await seek(5_000);
  await press('w');
  for (let steps = 0; steps < 30 && readCommitCount() === 0; steps++) await press(']');
  await expectEventsListed('', [
    /logs a mini-transaction/,
    /sends LSNs? 100\d/,
    /acks LSN 1003\D+1 of 6/,
    /acks LSN 1003\D+2 of 6/,
    /acks LSN 1003\D+3 of 6/,
    /acks LSN 1003\D+4 of 6/,
    /durable/,
    /acknowledges the commit/,
  ]);
});

it('the empty panel offers two ways to start writing', async () => {
  await renderEvents({ id: 'first-write', config: { workload: { on: false } } });
  expect(get('complementary', 'Events')).toHaveTextContent('No events yet.');
  await click('button', /^Start a steady workload/);
  await click('button', /^Write one/);
  await advanceMs(5);
  expect(rows()[0]).toBeVisible();
});

it('an empty selection shows the volume summary, and a filter with no matches can be cleared', async () => {
  await renderPage({ ui: <SidePanels /> });
  await advanceMs(3);
  await openPanel('Inspect');
  expect(get('heading', 'Cluster volume')).toBeVisible();
  await openPanel('Events');
  await fill(get('searchbox', 'Filter events'), 'xyzzy');
  expect(document.body).toHaveTextContent('No events match.');
  await click('button', 'Clear filters');
  expect(document.body).not.toHaveTextContent('No events match.');
  expect(get('searchbox', 'Filter events')).toHaveValue('');
});
