/**
 * Checks that failures and repairs are drawn in the expected place and are recognizable without
 * color.
 */
import { describe, expect, it } from 'vitest';
import type { ClusterView, HostView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { FailoverPhase, RecoveryPhase } from '../../sim/aurora/volume/control-views.ts';
import { renderClusterScene } from './columns/cluster-scene.ts';
import type { DisplayItem } from './drawing/display-list.ts';
import { DEFAULT_DISPLAY_OPTIONS, type DisplayOptions } from './drawing/display-options.ts';
import {
  membershipChangeView,
  mixedFaultsView,
  promotingView,
  recoveringView,
  withGroup,
  withInstance,
  zombieWriterView,
} from './failures.testkit.ts';
import { idleClusterView, makeFlightView } from './fixtures.testkit.ts';
import { layoutCluster, layoutTopologyOf } from './layout/layout.ts';
import { estimateTextWidth } from './measure.testkit.ts';
import { messageRoute } from './messages/routes.ts';

const base = idleClusterView();

function draw(view: ClusterView, options: DisplayOptions = DEFAULT_DISPLAY_OPTIONS) {
  const layout = layoutCluster(
    layoutTopologyOf(view),
    { widthPx: 1088, heightPx: 692 },
    {
      coarsePointer: false,
      focusGroup: options.focusGroup,
      selected: options.selection?.id ?? null,
    },
  );
  return renderClusterScene(view, view.timeUs, layout, options, estimateTextWidth);
}

/** Serializes an entity's items without their colors, so that only shapes are compared. */
function shapeKeysOf(items: readonly DisplayItem[], owner: string): string {
  const shapeKey = (item: DisplayItem): string =>
    JSON.stringify(item, (key, value) => {
      if (key === 'fill' || key === 'stroke') return value ? 'painted' : undefined;
      return key === 'alpha' || key === 'id' ? undefined : value;
    });
  return items
    .filter(({ of }) => of === owner)
    .map(shapeKey)
    .sort()
    .join('\n');
}

function expectDistinct(shown: readonly (readonly [string, string])[]): void {
  const seen = new Map<string, string>();
  for (const [name, shape] of shown) {
    expect(seen.get(shape), `${name} looks like`).toBeUndefined();
    seen.set(shape, name);
  }
}

const textsOf = (items: readonly DisplayItem[], owner: string): readonly string[] =>
  items.flatMap((item) => (item.kind === 'text' && item.of === owner ? [item.text] : []));

const find = (items: readonly DisplayItem[], id: string): DisplayItem | undefined =>
  items.find((item) => item.id === id);

describe('without color, the diagram distinguishes', () => {
  it('the states of an instance', () => {
    const states = ['open', 'recovering', 'attaching', 'restarting', 'down', 'fenced'] as const;
    const shown = states.map((state) => {
      const { actors } = draw(withInstance(base, 'R1', { state }));
      return [state, shapeKeysOf(actors, 'R1')] as const;
    });
    const isolated = draw(withInstance(base, 'R1', { isolated: true })).actors;
    const cut = draw(withInstance(base, 'R1', { cutFrom: ['control'] })).actors;
    expectDistinct([
      ...shown,
      ['isolated', shapeKeysOf(isolated, 'R1')],
      ['cut off', shapeKeysOf(cut, 'R1')],
    ]);
  });

  it('the states of a segment', () => {
    const patches: Readonly<Record<string, Partial<SegmentView>>> = {
      complete: {},
      'catching up': { state: 'catching up' },
      hydrating: { state: 'hydrating', percent: 38 },
      suspected: { state: 'suspected' },
      retired: { state: 'retired' },
      absent: { state: 'absent' },
      damaged: { damage: [{ page: 7, state: 'found' }] },
    };
    expectDistinct(
      Object.entries(patches).map(([name, patch]) => {
        const view = withGroup(base, 0, ({ segments }) => ({
          segments: segments.map((one) => (one.slot === 'a' ? { ...one, ...patch } : one)),
        }));
        const { actors } = draw(view);
        return [name, `${shapeKeysOf(actors, '0/a')} ${shapeKeysOf(actors, 'A1')}`] as const;
      }),
    );
  });

  it('a destroyed or patching node from one that is down or restarting', () => {
    const patches: Readonly<Record<string, Partial<HostView>>> = {
      lost: { state: 'lost' },
      down: { state: 'down' },
      patched: { state: 'restarting', patching: true },
      restarting: { state: 'restarting' },
      'cut off': { cutFrom: ['control'] },
    };
    expectDistinct(
      Object.entries(patches).map(([name, patch]) => {
        const hosts = base.hosts.map((host) => (host.id === 'A1' ? { ...host, ...patch } : host));
        return [name, shapeKeysOf(draw({ ...base, hosts }).actors, 'A1')] as const;
      }),
    );
  });

  it('full segments from tail segments, if the volume has both', () => {
    const { actors } = draw(mixedFaultsView());
    expect(textsOf(actors, '0/a')).toContain('F');
    expect(textsOf(actors, '0/b')).toContain('T');
    expect(textsOf(draw(base).actors, '0/a')).not.toContain('F');
  });
});

describe('a recovering instance', () => {
  const at = (phase: RecoveryPhase) => {
    const view = recoveringView();
    const [writer] = view.instances;
    const recovery = writer?.recovery ? { ...writer.recovery, phase } : null;
    return draw(withInstance(view, 'W', { recovery }));
  };

  it.each([
    ['claiming', 'raising the epoch'],
    ['polling', 'finding the VCL'],
    ['truncating', 'truncating the log'],
    ['completing', 'filling gaps'],
    ['opening', 'opening the volume'],
  ] as const)('labels the %s phase and has a dashed outline', (phase, label) => {
    const { actors } = at(phase);
    expect(textsOf(actors, 'W')).toContain(label);
    const capsule = find(actors, 'W.capsule');
    expect(capsule?.kind === 'rect' && capsule.dash).toHaveLength(2);
  });

  it('shows which segments have responded, in the hexagon and on their wires', () => {
    const { actors, ground } = at('polling');
    const filled = (slot: string) => {
      const sector = find(actors, `0/${slot}.sector`);
      return sector?.kind === 'path' && sector.fill !== undefined;
    };
    expect([...'abcdef'].map(filled)).toEqual([false, true, true, false, false, false]);
    const width = (slot: string) => {
      const wire = find(ground, `wire:0/${slot}.wire`);
      return wire?.kind === 'poly' ? wire.width : 0;
    };
    expect([width('a'), width('b')]).toEqual([1.25, 2]);
  });

  it('thickens the outline of the hexagon once a read quorum has responded', () => {
    expect(textsOf(at('polling').actors, 'W')).toEqual(expect.arrayContaining(['2', 'of 3']));
    const outline = (focusGroup: number) => {
      const item = find(
        draw(recoveringView(), { ...DEFAULT_DISPLAY_OPTIONS, focusGroup }).actors,
        'W.outline',
      );
      return item?.kind === 'path' ? item.width : 0;
    };
    expect(outline(0)).toBe(1.25);
    expect(outline(1)).toBeGreaterThan(2);
  });
});

describe('a failover', () => {
  it.each([
    ['detecting', 'detecting the failure'],
    ['electing', 'choosing a new writer'],
    ['recovering', 'waiting for recovery'],
    ['reconnecting', 'updating the endpoint'],
  ] as const)('in the %s phase is labeled on the control plane', (phase, label) => {
    const view = promotingView();
    const failover = view.control.failover && {
      ...view.control.failover,
      phase: phase as FailoverPhase,
    };
    const { actors } = draw({ ...view, control: { ...view.control, failover } });
    expect(textsOf(actors, 'control')).toEqual([label]);
  });

  it('moves the client to the promoted replica and shows it as waiting', () => {
    const view = promotingView();
    const { actors } = draw(view);
    const [client, name] = [find(actors, 'clients.client'), find(actors, 'R1.name')];
    const [x, at] = [client, name].map((item) => (item && 'x' in item ? item.x : 0));
    expect(Math.abs(Number(x) - Number(at))).toBeLessThan(30);
    expect(client?.kind === 'circle' && client.width).toBe(2.5);
    const served = find(draw(zombieWriterView()).actors, 'clients.client');
    expect(served?.kind === 'circle' && served.width).toBeUndefined();
  });
});

describe('after a failover', () => {
  const { actors, front } = draw(zombieWriterView());
  it('the promoted replica is drawn as the writer, with the number of transactions to roll back', () => {
    const capsule = (id: string) => {
      const item = find(actors, `${id}.capsule`);
      return item?.kind === 'rect' && item.width;
    };
    expect([capsule('R1'), capsule('W')]).toEqual([2, 1.25]);
    expect(textsOf(actors, 'R1')).toContain('2 to roll back');
    expect(find(actors, 'R1.icon-undo')).toBeDefined();
  });
  it('the old writer is marked as a zombie', () => {
    expect(textsOf(actors, 'W').some((label) => label.startsWith('zombie'))).toBe(true);
    expect(find(actors, 'W.icon-ban')).toBeDefined();
  });
  it('a rejection is labeled with its reason', () => {
    const label = front.find((item) => item.kind === 'text' && item.text.startsWith('rejected'));
    expect(label?.kind === 'text' && label.text).toBe('rejected: stale volume epoch');
  });
});

describe('an instance', () => {
  it('is labeled when it is stalled', () => {
    const { actors } = draw(withInstance(base, 'W', { stalled: 'No LSN is left to give.' }));
    expect(textsOf(actors, 'W')).toContain('stalled');
  });
  it('shows an old read view that blocks garbage collection', () => {
    const { actors } = draw(withInstance(base, 'R1', { oldestReadView: 600 }));
    expect(textsOf(actors, 'R1')).toContainEqual(expect.stringMatching(/at 600$/));
  });
});

describe('a redo record that undoes a change', () => {
  const sent = (undoes: number) => {
    const toHost = base.groups[0]?.segments[0]?.host ?? '';
    const redo = makeFlightView({
      toHost,
      id: 7,
      kind: 'redo',
      from: 'W',
      to: '0/a',
      count: 1,
      undoes,
    });
    const scene = draw({ ...base, flights: [redo] });
    return scene.front.find(({ id }) => id === '7.glyph')?.kind;
  };

  it('has a distinct glyph while in flight', () => {
    expect([sent(0), sent(1)]).toEqual(['rect', 'poly']);
  });

  it('has an extra mark on the log track of each segment that stores it', () => {
    const ticks = (undoes: readonly number[]) => {
      const view = withGroup(base, 0, (group) => ({
        ...group,
        segments: group.segments.map((each) => ({ ...each, undoes })),
      }));
      const lines = find(draw(view).actors, '0/a.records');
      return lines?.kind === 'lines' ? lines.points.length : 0;
    };
    expect(ticks([1042])).toBe(ticks([]) + 4);
  });
});

describe('truncated LSN ranges', () => {
  const { actors } = draw(zombieWriterView());
  it('are hatched on segments that recorded the truncation, and only outlined on the others', () => {
    expect(find(actors, '0/a.cancelled-4-hatch')).toBeDefined();
    expect(find(actors, '0/f.cancelled-4-hatch')).toBeUndefined();
    const outline = find(actors, '0/f.cancelled-4-frame');
    expect(outline?.kind === 'rect' && outline.dash).toEqual([2, 2]);
  });
  it('are not drawn if nothing was truncated', () => {
    expect(draw(base).actors.filter(({ id }) => id.includes('cancelled'))).toEqual([]);
  });
});

describe('a membership change', () => {
  const { actors } = draw(membershipChangeView());
  it('shows both quorum sets as hexagons joined by "and", with the old member dashed and the new one dotted', () => {
    expect(textsOf(actors, 'W')).toContain('and');
    const dash = (id: string) => {
      const item = find(actors, id);
      return item?.kind === 'path' ? item.dash : undefined;
    };
    expect(dash('W.abcdef.old-f')).toEqual([5, 3]);
    expect(dash('W.abcdeg.new-g')).toEqual([1, 3]);
    expect(find(actors, 'W.abcdeg.letter-g')).toBeDefined();
  });
  it('shows four quorum sets if a second member fails during the change', () => {
    const options = { ...DEFAULT_DISPLAY_OPTIONS, focusGroup: 1 };
    const outlines = draw(membershipChangeView(), options).actors.filter(({ id }) =>
      /^W\.\w+\.outline$/.test(id),
    );
    expect(outlines).toHaveLength(4);
  });
  it('shows the hydration progress of the new segment', () => {
    expect(textsOf(actors, '0/g@C3')).toContain('38%');
  });
  it('draws the data flow from the source segment only during hydration', () => {
    const { front } = draw(membershipChangeView());
    expect(find(front, 'fill:0/g@C3.glyph')).toBeDefined();
    expect(find(front, 'fill:0/g@C3.way')).toBeDefined();
    expect(draw(base).front.filter(({ id }) => id.startsWith('fill:'))).toEqual([]);
  });
  it('is labeled on the control plane', () => {
    expect(textsOf(actors, 'control')).toEqual(['repairing PG 0: f → g, 38%']);
  });
});

describe('a service badge', () => {
  it('is hidden while the service has no status to report', () => {
    const usual = { backedUpTo: 1035, restorableToUs: base.timeUs, behind: 7 };
    const { actors } = draw({ ...base, store: usual });
    expect(actors.filter(({ of }) => ['control', 'S3', 'restored'].includes(of ?? ''))).toEqual([]);
  });
  it('is crossed out when the service is down', () => {
    const { actors } = draw(mixedFaultsView());
    expect(find(actors, 'control.off')).toBeDefined();
    expect(textsOf(actors, 'control')).toEqual(['control plane down']);
  });
  it('reports a large backup lag and a restored volume', () => {
    const { actors } = draw(mixedFaultsView());
    expect(textsOf(actors, 'S3')).toEqual(['S3 backup is 7 s behind']);
    expect(textsOf(actors, 'restored')).toEqual([expect.stringMatching(/^restored/)]);
  });
});

describe('a 3/4 quorum', () => {
  it('draws the two excluded slots as empty', () => {
    const { actors } = draw(mixedFaultsView(), { ...DEFAULT_DISPLAY_OPTIONS, focusGroup: 1 });
    const dotted = (slot: string) => {
      const sector = find(actors, `1/${slot}.sector`);
      return sector?.kind === 'path' && sector.dash !== undefined;
    };
    expect([...'abcdef'].map(dotted)).toEqual([false, false, false, false, true, true]);
  });
});

describe('background traffic', () => {
  const messages = [
    makeFlightView({ id: 1, kind: 'backup', from: '0/a', fromHost: 'A1', to: 'S3', toHost: 'S3' }),
    makeFlightView({ id: 2, kind: 'heartbeat', from: 'W', to: 'control' }),
  ];
  const view: ClusterView = {
    ...base,
    flights: messages,
    store: { backedUpTo: 1035, restorableToUs: 0, behind: 7 },
  };
  const drawn = (options: DisplayOptions, statusView = view) =>
    new Set(
      draw(statusView, options)
        .front.filter(({ role }) => role === 'flight')
        .map(({ of }) => of),
    );
  it('is hidden unless its destination is selected', () => {
    expect(drawn(DEFAULT_DISPLAY_OPTIONS)).toEqual(new Set());
    const selection = { kind: 'service', id: 'S3' };
    expect(drawn({ ...DEFAULT_DISPLAY_OPTIONS, selection })).toEqual(new Set(['1']));
  });
  it('is shown for the control plane while it has a status, but only at full detail', () => {
    const statusView: ClusterView = { ...view, control: { ...view.control, withoutZone: 'C' } };
    expect(drawn(DEFAULT_DISPLAY_OPTIONS, statusView)).toEqual(new Set(['2']));
    expect(drawn({ ...DEFAULT_DISPLAY_OPTIONS, lod: 1 }, statusView)).toEqual(new Set());
  });
  it('ends below the status label of the control plane', () => {
    const statusView = promotingView();
    const { actors } = draw(statusView);
    const layout = layoutCluster(
      layoutTopologyOf(statusView),
      { widthPx: 1088, heightPx: 692 },
      { coarsePointer: false, focusGroup: 0 },
    );
    const ends = { from: 'R1', to: 'control', fromHost: 'R1', toHost: 'control' };
    const [, y = 0] = messageRoute(layout, ends).samples.slice(-2);
    const label = find(actors, 'control.state');
    expect(label && 'y' in label && label.y + 10).toBeLessThan(y);
  });
});

describe('the component that blocks progress', () => {
  it.each(['B1', 'R1', 'C'])('has a ring around its power button: %s', (awaited) => {
    const { ground, actors } = draw(base, { ...DEFAULT_DISPLAY_OPTIONS, awaited });
    const rings = [...ground, ...actors].filter(({ id }) => id.endsWith('.awaited'));
    expect(rings.map(({ of }) => of)).toEqual([awaited]);
  });
});
