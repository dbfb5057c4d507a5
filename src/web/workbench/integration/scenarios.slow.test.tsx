import { within } from '@testing-library/react';
import { beforeEach, describe, expect, it } from 'vitest';
import { serializeScenarioFile } from '../../../scenario/files/file.ts';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import { renderPage, user } from '../../../tests/kit/render.testkit.tsx';
import {
  alertWith,
  click,
  fill,
  get,
  getAll,
  intervene,
  openScenarioFile,
  press,
  readView,
  seek,
  selectBySearch,
} from '../../../tests/kit/workbench.testkit.ts';
import { ActiveDialog } from '../dialogs/dialogs.tsx';

describe('the settings dialog', () => {
  const dialog = () => get('dialog', 'Scenario settings');
  const field = (label: string) => {
    const labels = [...dialog().querySelectorAll('label')];
    return labels.find(({ textContent }) => textContent.startsWith(label))!.control!;
  };
  const apply = () => click('button', 'Apply and restart', dialog());

  async function setGroupOpen(title: string, isOpen = true): Promise<void> {
    const summary = within(dialog()).getByText(title);
    if (summary.closest('details')!.open !== isOpen) await user.click(summary);
  }

  async function enterReplicaCount(count: string): Promise<void> {
    await selectBySearch('Scenario settings');
    await setGroupOpen('Instances and storage nodes');
    await fill(field('Read replicas'), count);
  }

  it('keeps unapplied changes across Escape and a reload, until they are discarded', async () => {
    const { tab } = await renderPage();
    await enterReplicaCount('4');
    await press('Escape');
    tab.unload();
    await renderPage({ tab });
    await selectBySearch('Scenario settings');
    expect(field('Read replicas')).toHaveValue('4');
    await click('button', 'Discard changes', dialog());
    await press('Escape');
    await selectBySearch('Scenario settings');
    expect(field('Read replicas')).toHaveValue('1');
  });

  it('restarts the run with settings that are saved in the link and can be undone', async () => {
    const { api } = await renderPage();
    await seek(20_000);
    const before = api.run();
    await enterReplicaCount('4');
    expect(dialog()).toHaveTextContent('Default: 1.');
    await user.click(field('6 of 6'));
    await setGroupOpen('Network and disks');
    await user.clear(field('Message loss'));
    await user.keyboard('0.5');
    await setGroupOpen('Deliberately break a protocol rule');
    await user.click(field('No gossip'));
    expect(field('No gossip')).toHaveAccessibleDescription(
      /never ask their peers.*Detected by invariant L2/,
    );
    await apply();
    expect(getAll('dialog')).toHaveLength(0);

    const [run, { hash }] = [api.run(), new URL(api.url())];
    expect([run.seed, api.time()]).toEqual([before.seed, 0]);
    expect(run.scenario.config).toEqual({
      ...before.scenario.config,
      replicas: 4,
      quorumModel: '6/6',
      lossPpm: 5_000,
      mutations: ['silent-gossip'],
    });
    expect(readView().instances.filter(({ role }) => role === 'replica')).toHaveLength(4);
    await click('button', 'Undo', get('region', 'Notices'));
    expect(api.run()).toEqual(before);
    const other = await renderPage({ ui: null, hash });
    expect(other.api.run()).toEqual(run);
  });

  it('flags an invalid number on its field and applies nothing', async () => {
    const { api } = await renderPage({ ui: <ActiveDialog /> });
    const before = api.run();
    await enterReplicaCount('99');
    expect(field('Read replicas')).toHaveAttribute('aria-invalid', 'true');
    expect(field('Read replicas')).toHaveAccessibleDescription(/Enter a whole number from 0 to 15/);
    await setGroupOpen('Instances and storage nodes', false);
    await apply();
    expect(field('Read replicas')).toBeVisible();
    expect(field('Read replicas')).toHaveFocus();
    expect(get('alert')).toHaveTextContent('invalid');
    await click('button', 'Reset to defaults');
    expect(field('Read replicas')).toHaveDisplayValue('1');
    await press('Escape');
    expect(getAll('dialog')).toHaveLength(0);
    expect(api.run()).toEqual(before);
  });

  it('rejects settings that conflict with an existing intervention', async () => {
    await renderPage({ ui: <ActiveDialog /> });
    await intervene({ op: 'crash', target: 'R1' });
    await enterReplicaCount('0');
    await apply();
    expect(get('alert')).toHaveTextContent('Action 1: "R1" is not in this');
  });
});

describe('a file', () => {
  beforeEach(() => renderPage());

  it('that is not a scenario is rejected with a message', async () => {
    await openScenarioFile('{"not": "a scenario"}');
    expect(alertWith('This is not a scenario file')).toBeVisible();
  });

  it('with several out-of-range settings produces one notice that lists them', async () => {
    const config = { allocationLimit: 1e12, connections: 1e9 };
    await openScenarioFile(
      JSON.stringify({ format: 'redoscope-scenario', version: 1, preset: 'first-write', config }),
    );
    const notice = within(alertWith('2 warnings')!);
    await user.click(notice.getByText('Opened with 2 warnings.'));
    expect(notice.getAllByRole('listitem')).toHaveLength(2);
  });

  it('has its own description shown as plain text', async () => {
    const says = 'Homework 3: <b>kill</b> two nodes. <img src="x">';
    await openScenarioFile(
      serializeScenarioFile({ ...DEFAULT_RUN, scenario: { ...DEFAULT_RUN.scenario, says } }, ''),
    );
    const description = get('region', 'Scenario description');
    expect(description).toHaveTextContent(says);
    expect(description.querySelector('b, img')).toBeNull();
  });
});
