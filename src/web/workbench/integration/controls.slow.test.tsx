/**
 * A button for every tool would crowd out the simulation, so most tools are in menus and tabs. This
 * test lists the controls that must stay within two clicks.
 */
import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { renderPage, user } from '../../../tests/kit/render.testkit.tsx';
import { get, getAll, seek } from '../../../tests/kit/workbench.testkit.ts';

type Control = readonly [role: string, name: string | RegExp];

/** The workbench's controls, grouped by the sequence of clicks that reveals them. */
const CONTROL_PATHS: readonly (readonly [
  clicks: readonly Control[],
  controls: readonly Control[],
])[] = [
  [
    [],
    [
      ...['Cluster', 'Log', 'Space-time', 'Metrics', 'Compare'].map(
        (name) => ['tab', name] as const,
      ),
      ...['Fewer tools', 'Share', 'Play', 'Step', 'Skip to what happens next'].map(
        (name) => ['button', name] as const,
      ),
      ['slider', 'Time'],
    ],
  ],
  [
    [['button', /^Scenario: /]],
    [
      ['option', 'Disk latency spikes'],
      ['textbox', 'Seed'],
      ['button', /^Settings/],
    ],
  ],
  [
    [['button', 'Search']],
    [
      ...[/^Show the legend/, /^Show the view as a table/, /^Follow one write/].map(
        (name) => ['option', name] as const,
      ),
      ...[/\d+ invariants hold/, /^Keyboard shortcuts/, /^Settings/, /^Dark theme/, /^Print/].map(
        (name) => ['option', name] as const,
      ),
      ...[/^Open a scenario file/, /^Save this run as a file/, /^About/].map(
        (name) => ['option', name] as const,
      ),
    ],
  ],
  [
    [['tab', 'SQL']],
    [
      ...[/^Read one order/, /^Add an order/, /^Update the order/, /^Start a transaction/].map(
        (name) => ['button', name] as const,
      ),
      ['textbox', 'SQL'],
      ['combobox', 'Send to'],
      ['button', 'Run'],
    ],
  ],
  [
    [
      ['tab', 'SQL'],
      ['button', 'Load and session options'],
    ],
    [
      ['menuitem', /^Read/],
      ['menuitem', /^Write(?! 20)/],
      ['menuitem', /^Write 20/],
      ['menuitem', /steady workload/],
      ['menuitem', 'Open another session'],
      ['menuitemradio', '100 transactions per second'],
    ],
  ],
  [
    [['tab', 'Events']],
    [
      ['searchbox', 'Filter events'],
      ['button', /^Why: /],
    ],
  ],
  [
    [
      ['tab', 'Events'],
      ['searchbox', 'Filter events'],
    ],
    [
      'Key events',
      'All events',
      'Trace',
      'Selection',
      'Transaction',
      'Failures',
      'Reads',
      'Changes',
    ].map((name) => ['button', name] as const),
  ],
  [
    [
      ['tab', 'Inspect'],
      ['group', 'More'],
    ],
    [
      ...[/^Volume complete LSN/, /^Volume durable LSN/, /^Volume epoch/, /^Geometry epoch/].map(
        (name) => ['button', name] as const,
      ),
    ],
  ],
  [
    [['button', 'Simulated time tools']],
    [
      ...[/^Previous event/, /^Next event/, /^Previous key event/, /^Next key event/].map(
        (name) => ['menuitem', name] as const,
      ),
      ...[/^Next commit/, /^Go to the latest event/, /^Pause on/].map(
        (name) => ['menuitem', name] as const,
      ),
      ['menuitemcheckbox', /^Loop around/],
      ['menuitemcheckbox', /^Scale the timeline/],
    ],
  ],
  [
    [['button', /^Speed: /]],
    [
      ['menuitemradio', '50 ms'],
      ['menuitemcheckbox', /^Skip idle time/],
    ],
  ],
];

for (const [clicks, controls] of CONTROL_PATHS) {
  const path = clicks.map(([, name]) => String(name)).join(', then ') || 'no clicks';
  it(`controls are at most two clicks away: after ${path}`, async () => {
    expect(clicks.length).toBeLessThanOrEqual(2);
    await renderPage();
    await seek(5_000);
    for (const [role, name] of clicks)
      await user.click(
        name === 'More' ? screen.getByText(name, { selector: 'summary' }) : get(role, name),
      );
    for (const [role, name] of controls)
      expect(getAll(role, name)[0], `${role} ${name}`).toBeVisible();
  });
}
