import { beforeEach, expect, it } from 'vitest';
import { renderPage, user } from '../../../tests/kit/render.testkit.tsx';
import {
  captionRegion,
  click,
  clusterButton,
  get,
  getAll,
  inspect,
  inspector,
  press,
  pressOn,
  selectBySearch,
} from '../../../tests/kit/workbench.testkit.ts';

beforeEach(() => renderPage());

it('Fail over is disabled while the control plane is down and enabled after it restarts', async () => {
  await selectBySearch('Control plane');
  const action = (name: RegExp) => get('button', name, get('group', 'Actions'));
  await user.click(action(/^Kill/));
  expect(clusterButton(/^Control plane, down/)).toBeVisible();
  expect(action(/^Fail over/)).toHaveAttribute('aria-disabled', 'true');
  await user.click(action(/^Restart/));
  expect(action(/^Fail over/)).toHaveAttribute('aria-disabled', 'false');
});

it('a node menu explains its less obvious actions, and Destroy can be undone', async () => {
  await inspect(/^Storage node B2/);
  await click('button', /^More/, inspector());
  expect(get('menuitem', /^Replace B2/)).toHaveTextContent('from its peers, while writes continue');
  expect(get('menuitem', /^Patch B2/)).toBeVisible();
  await click('menuitem', /^Destroy B2/);
  expect(captionRegion()).toHaveTextContent('B2’s disk is destroyed');
  await press('Control+z');
  expect(clusterButton(/^Storage node B2/)).toHaveAccessibleName(/healthy/);
});

it('replicas, the writer and AZs each have a menu with their own actions', async () => {
  for (const [target, item] of [
    [/^Replica R1/, 'Fail over to it'],
    [/^Writer/, /^Fail over/],
    [/^Availability Zone C/, 'Add a replica'],
  ] as const) {
    await pressOn(target, 'm');
    expect(get('menuitem', item)).toBeVisible();
    await press('Escape');
    expect(getAll('menu')).toHaveLength(0);
    expect(clusterButton(target)).toHaveFocus();
  }
});
