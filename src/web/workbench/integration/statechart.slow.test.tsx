import { within } from '@testing-library/react';
import { beforeEach, expect, it } from 'vitest';
import {
  advanceMs,
  chooseMenuItem,
  click,
  focus,
  get,
  inspect,
  inspector,
  intervene,
  press,
  readView,
  renderWarmedUpRun,
  seek,
  selectBySearch,
} from '../../../tests/kit/workbench.testkit.ts';

const state = (name: RegExp, chart = inspector()) => get('treeitem', name, chart);

beforeEach(() => renderWarmedUpRun());

it('Search opens the statechart of the writer, or of the selection', async () => {
  await selectBySearch('xstate');
  expect(get('tree', 'Statechart of Writer')).toBeVisible();
  await inspect(/^Storage node B2/);
  await click('tab', 'Details');
  await selectBySearch('state machine');
  expect(get('tree', /^Statechart of .*B2/)).toBeVisible();
});

it('a storage node’s statechart highlights the current state and names the last event', async () => {
  await inspect(/^Storage node B2/);
  await click('tab', 'Statechart');
  expect(state(/^up \(current state\): kill leads to down;/)).toBeVisible();
  expect(state(/^normal \(current state\): slow down leads to slow/)).toBeVisible();
  await click('button', /^Kill/, get('group', 'Actions'));
  expect(state(/^down \(current state\): restart leads to restarting/)).toBeVisible();
  expect(inspector()).toHaveTextContent(/Last event ?kill from the user at .*: up → down/);
  expect(inspector()).toHaveTextContent(/Accepted events.*restart/);
  expect(readView().hosts.find(({ id }) => id === 'B2')?.state).toBe('down');
  await seek(100_000);
  expect(state(/^up \(current state\)/)).toBeVisible();
});

it('the statechart can be navigated by keyboard and opened in a larger dialog', async () => {
  await inspect(/^Writer/);
  await click('tab', 'Statechart');
  await focus(state(/^open/));
  await press('ArrowDown');
  expect(state(/^recovering/)).toHaveFocus();
  await press('End');
  expect(state(/^absent/)).toHaveFocus();
  await click('button', 'Full statechart', inspector());
  const dialog = get('dialog', 'Statechart of Writer: instance');
  const chart = get('tree', 'Full statechart of Writer', dialog);
  expect(within(chart).getAllByRole('treeitem')).toHaveLength(13);
  await focus(state(/^recovering:/, chart));
  await press('ArrowRight');
  expect(state(/^claiming/, chart)).toHaveFocus();
  await press('ArrowLeft');
  expect(state(/^recovering:/, chart)).toHaveFocus();
  await press('Escape');
  expect(dialog).not.toBeInTheDocument();
});

it('the Statechart tab stays open and follows the selection across kinds of component', async () => {
  await selectBySearch('R1');
  await click('tab', 'Statechart');
  expect(state(/^following \(current state\)/)).toBeVisible();
  for (const [name, currentState] of [
    ['Copy on B1', /^complete \(current state\)/],
    ['Control plane', /^available \(current state\)/],
    ['S3', /^available \(current state\)/],
  ] as const) {
    await selectBySearch(name);
    expect(state(currentState)).toBeVisible();
  }
});

it('a node’s context menu opens its statechart', async () => {
  await chooseMenuItem(/^Storage node B2/, /^Show statechart/);
  expect(get('tab', 'Statechart')).toHaveAttribute('aria-selected', 'true');
  expect(get('tree', 'Statechart of B2')).toBeVisible();
  // The menu item also works when the node is already selected and another tab is open.
  await click('tab', 'Details');
  await intervene({ op: 'crash', target: 'B2' });
  await advanceMs(1);
  await chooseMenuItem(/^Storage node B2/, /^Show statechart/);
  expect(get('tab', 'Statechart')).toHaveAttribute('aria-selected', 'true');
});
