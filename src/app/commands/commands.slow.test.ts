import { describe, expect, it } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import { activePanel } from '../store/active-panel.ts';
import type { EntityRef } from '../store/app-store.ts';

async function setUp() {
  const test = await createPausedTestApp();
  const { app } = test;
  app.player.seek({ timeUs: 1_000, n: 0 });
  const command = (id: string) => app.commands.find((each) => each.id === id)!;
  return {
    ...test,
    command,
    select: (kind: EntityRef['kind'], id: string) => app.store.getState().select({ kind, id }),
    acts: (): readonly Act[] => app.player.run().interventions.map(({ act }) => act),
    toasts: () => app.store.getState().toasts,
  };
}

describe('crash and restore', () => {
  it('kills the selected node, and offers undo in a toast only where no caption does', async () => {
    const { app, command, select, acts, toasts } = await setUp();
    select('node', 'B2');
    expect(command('crash').title()).toBe('Kill B2');
    void command('crash').run();
    expect(toasts()).toEqual([]);
    expect(acts()).toEqual([{ op: 'crash', target: 'B2' }]);
    app.store.getState().setTab('lab');
    void command('crash').run();
    expect(toasts()).toMatchObject([{ text: 'B2 restarted at 1.000 ms', action: 'undo' }]);
  });

  it('notifies subscribers once, after all immediate effects are applied', async () => {
    const { app, command, select } = await setUp();
    select('node', 'B2');
    let notificationCount = 0;
    app.player.subscribe(() => notificationCount++);
    void command('crash').run();
    expect(notificationCount).toBe(1);
    expect(app.store.getState().summary.view?.hosts.find(({ id }) => id === 'B2')?.state).toBe(
      'down',
    );
  });

  it('targets the node of a selected segment, or the whole of a selected zone', async () => {
    const { app, command, select } = await setUp();
    const [segment] = app.player.view().groups[0]!.segments;
    select('segment', segment!.id);
    expect(command('crash').title()).toBe(`Kill ${segment!.host}`);
    select('zone', 'C');
    expect(command('crash').title()).toBe('Kill Availability Zone C');
  });

  it('shows the cluster and says how to kill when nothing is selected', async () => {
    const { app, command } = await setUp();
    const { setAsTable, setTab } = app.store.getState();
    for (const leave of [() => setTab('log'), () => setAsTable(true)]) {
      leave();
      void command('crash').run();
      expect(app.store.getState()).toMatchObject({ asTable: false, tab: 'cluster' });
    }
    expect(JSON.stringify(app.store.getState().toasts)).toContain('to kill it');
    expect(app.player.run().interventions).toEqual([]);
  });

  it('restarts a killed writer, and disables writes while it is down', async () => {
    const { api, command, select, acts } = await setUp();
    select('instance', 'W');
    void command('crash').run();
    await api.seek(5_000);
    expect(command('crash').title()).toBe('Restart Writer');
    expect(command('write').enabled()).toBe('The writer is down.');
    void command('crash').run();
    expect(acts().at(-1)).toEqual({ op: 'restore', target: 'W' });
  });

  it('restarts a node that is down', async () => {
    const { api, command, select, acts } = await setUp();
    select('node', 'B2');
    void command('crash').run();
    await api.seek(2_000);
    expect(command('crash').title()).toBe('Restart B2');
    expect(command('slow').enabled()).toBe('B2 is down.');
    void command('crash').run();
    expect(acts().at(-1)).toEqual({ op: 'restore', target: 'B2' });
  });
});

describe('other faults', () => {
  it.each([
    ['slow', { op: 'slow', target: 'C1', on: true }],
    ['isolate', { op: 'isolate', target: 'C1', on: true }],
    ['drop', { op: 'drop-next', target: 'C1' }],
    ['crash-zone', { op: 'crash-zone', az: 'C' }],
    ['isolate-zone', { op: 'isolate-zone', az: 'C', on: true }],
  ] as const)('%s acts on the selected node', async (id, act) => {
    const { command, select, acts } = await setUp();
    select('node', 'C1');
    expect(command(id).enabled()).toBe(true);
    void command(id).run();
    expect(acts()).toEqual([act]);
  });

  it('the slow command toggles its fault on and off', async () => {
    const { api, command, select, acts } = await setUp();
    select('node', 'C1');
    void command('slow').run();
    await api.seek(2_000);
    expect([command('slow').isPressed?.(), command('slow').title()]).toEqual([
      true,
      'Restore speed of C1',
    ]);
    void command('slow').run();
    expect(acts().at(-1)).toEqual({ op: 'slow', target: 'C1', on: false });
  });

  it('are disabled until something is selected', async () => {
    const { command, acts } = await setUp();
    for (const id of ['slow', 'isolate', 'drop', 'crash-zone', 'isolate-zone', 'menu']) {
      expect(command(id).enabled()).toMatch(/^(Select|Only).+\.$/);
      void command(id).run();
    }
    expect(acts()).toEqual([]);
  });
});

describe('workload commands', () => {
  it('send a write and a burst, and send a read to the selected instance or, by default, to a replica', async () => {
    const { command, select, acts } = await setUp();
    for (const id of ['write', 'read', 'burst']) void command(id).run();
    select('instance', 'R2');
    void command('read').run();
    select('instance', 'W');
    void command('read').run();
    expect(acts()).toEqual([
      { op: 'write', count: 1 },
      { op: 'read', target: 'R1' },
      { op: 'write', count: 20 },
      { op: 'read', target: 'R2' },
      { op: 'read', target: 'W' },
    ]);
  });

  it('turn the steady workload off and on', async () => {
    const { command, acts } = await setUp();
    expect(command('workload').isPressed?.()).toBe(true);
    void command('workload').run();
    expect(command('workload').isPressed?.()).toBe(false);
    void command('workload').run();
    expect(acts().map((act) => act.op === 'workload' && act.workload.on)).toEqual([false, true]);
  });
});

describe('undo and branches', () => {
  it('an action in the past starts a branch and shows a toast that offers to switch back', async () => {
    const { api, app, command, select, toasts } = await setUp();
    select('node', 'B2');
    await api.seek(3_000);
    await api.seek(2_000);
    const hash = api.hash();
    void command('crash').run();
    expect(toasts()).toMatchObject([{ action: 'switch back' }]);
    expect(toasts()[0]!.text).toMatch(/This starts a new branch\./);
    void command('switch-back').run();
    expect([api.hash(), toasts()]).toEqual([hash, []]);
    expect(app.player.branches()).toHaveLength(1);
  });

  it('undo removes both the act and its toast', async () => {
    const { command, select, acts, toasts } = await setUp();
    select('node', 'B2');
    expect(command('undo').enabled()).toBe('There is nothing to undo.');
    void command('crash').run();
    void command('undo').run();
    expect([acts(), toasts()]).toEqual([[], []]);
    void command('redo').run();
    expect(acts()).toHaveLength(1);
  });
});

describe('the page', () => {
  describe('zoom', () => {
    it('forwards to the visible view, and reports when that view cannot zoom', async () => {
      const { app, command, select } = await setUp();
      expect(command('zoom-in').enabled()).toBe('This view cannot be zoomed.');
      const zoomCalls: string[] = [];
      app.store.getState().setZoomable({
        zoomIn: () => zoomCalls.push('in'),
        zoomOut: () => zoomCalls.push('out'),
        fit: () => zoomCalls.push('all'),
        zoomTo: ({ id }) => id === 'B2' && zoomCalls.push(id) > 0,
      });
      for (const id of ['zoom-in', 'zoom-out', 'zoom-fit']) void command(id).run();
      select('node', 'B2');
      void command('zoom-selection').run();
      expect(zoomCalls).toEqual(['in', 'out', 'all', 'B2']);
      select('node', 'C1');
      void command('zoom-selection').run();
      expect(app.store.getState().toasts.at(-1)?.text).toMatch(/not in this view/);
    });
  });

  it('toggles following the selected write, or the latest write if none is selected', async () => {
    const { api, app, command, select } = await setUp();
    await api.seek(8_000);
    void command('follow').run();
    const newest = app.store.getState().followedTxn;
    expect(newest).not.toBeNull();
    void command('follow').run();
    expect(app.store.getState().followedTxn).toBeNull();
    select('transaction', String(newest! - 1));
    void command('follow').run();
    expect(app.store.getState().followedTxn).toBe(newest! - 1);
  });

  it('Escape dismisses one layer at a time', async () => {
    const { app, command, select } = await setUp();
    const { followTxn, openDialog, openMenu } = app.store.getState();
    select('node', 'B2');
    followTxn(17);
    openDialog('help');
    openMenu({ kind: 'node', id: 'B2' });
    const layers = () => {
      const { selection, followedTxn, dialog, menu } = app.store.getState();
      return [menu, dialog, followedTxn, selection].filter((l) => l !== null).length;
    };
    for (let left = 4; left > 0; left--) {
      expect(layers()).toBe(left);
      void command('escape').run();
    }
    expect(layers()).toBe(0);
  });

  it('enables focus commands only for existing protection groups', async () => {
    const { app, command } = await setUp();
    const groups = app.player.view().groups.length;
    expect(command(`focus-group-${groups - 1}`).enabled()).toBe(true);
    expect(command(`focus-group-${groups}`).enabled()).toMatch(/no protection group/);
  });

  it('announces the time, workload, durable LSN, health, and failed components', async () => {
    const { api, command, announcements } = await setUp();
    await api.intervene({ op: 'crash', target: 'B2' });
    await api.intervene({ op: 'crash-zone', az: 'C' });
    await api.seek(3_000);
    announcements.length = 0;
    void command('say-status').run();
    expect(announcements[0]).toMatch(
      /^3\.000 milliseconds, paused\. Workload: 400 transactions per second\./,
    );
    expect(announcements[0]).toMatch(
      /Durable up to LSN \d+\. Group \d has 3 of 6 copies available: /,
    );
    expect(announcements[0]).toMatch(/Down: Availability Zone C and B2\./);
  });

  it('moves focus, changes the appearance, and toggles the panel', async () => {
    const { app, command, focused } = await setUp();
    for (const id of ['next-region', 'previous-region', 'filter']) void command(id).run();
    expect(focused).toEqual(['region 1', 'region -1', 'filter']);
    const themes = [1, 2, 3].map(() => {
      void command('theme').run();
      return app.store.getState().settings.theme;
    });
    expect(themes).toEqual(['light', 'dark', 'system']);
    void command('labels').run();
    expect(app.store.getState().settings.labels).toBe('few');
    expect(command('labels').title()).toBe('Show more message labels');
    void command('colours-tol').run();
    expect(app.store.getState().settings.palette).toBe('tol');
    expect([command('colours-tol').title(), command('colours-tol').isPressed?.()]).toEqual([
      'Colors: Tol',
      true,
    ]);
    void command('panel-events').run();
    void command('panel').run();
    expect(app.store.getState().settings.panel.open).toBe(null);
    expect(command('panel').title()).toBe('Open the panel');
    void command('panel').run();
    expect(activePanel(app.store.getState())).toBe('events');
  });

  it('changes speed in steps and reports when the maximum is reached', async () => {
    const { app, command } = await setUp();
    for (let i = 0; i < 10; i++) void command('faster').run();
    expect([app.player.rateUs(), command('faster').enabled()]).toEqual([
      60_000_000,
      'Already at the fastest speed.',
    ]);
    void command('default-speed').run();
    expect(app.player.rateUs()).toBe(1_000);
  });

  it('gives every command a title and a unique ID', async () => {
    const { app } = await setUp();
    const ids = app.commands.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    for (const command of app.commands) expect(command.title()).toMatch(/^[A-Z].*[^.]$/);
  });
});
