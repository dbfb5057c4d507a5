import { describe, expect, it } from 'vitest';
import { objectStoreMachine } from '../../../sim/aurora/backup/object-store-chart.ts';
import { restoredVolumeMachine } from '../../../sim/aurora/backup/restored-chart.ts';
import { clientMachine } from '../../../sim/aurora/client/client.ts';
import { controlMachine } from '../../../sim/aurora/control/control.ts';
import {
  unlaunchedInstanceMachine,
  writerMachine,
} from '../../../sim/aurora/instance/instance-chart.ts';
import { segmentMachine } from '../../../sim/aurora/storage/segment-chart.ts';
import { storageNodeMachine } from '../../../sim/aurora/storage/storage-node-chart.ts';
import {
  type ChartState,
  type ChartView,
  chartView,
  flattenChartStates,
} from '../../../sim/aurora/view/view-chart.ts';
import {
  layoutStatechart,
  roundedArrowPath,
  STATE_HEADER_HEIGHT_PX,
  STATE_LINE_HEIGHT_PX,
  type StatechartLayout,
} from './layout.ts';

const MACHINES = [
  writerMachine,
  unlaunchedInstanceMachine,
  storageNodeMachine,
  segmentMachine,
  clientMachine,
  controlMachine,
  objectStoreMachine,
  restoredVolumeMachine,
];

/**
 * Returns one chart view for each state of the machine. Nested and parallel regions are in their
 * initial states.
 */
function viewsOfAllStates(machine: (typeof MACHINES)[number]): readonly ChartView[] {
  const { chart } = chartView({ machine, value: {} });
  const initialPaths = (state: ChartState): readonly string[] => [
    state.path,
    ...state.states
      .filter(({ name }) => state.kind === 'parallel' || name === state.initial)
      .flatMap(initialPaths),
  ];
  return flattenChartStates(chart).map((state) => {
    const parts = state.path.split('.');
    const outer = parts.map((_, i) => parts.slice(0, i + 1).join('.'));
    const top = chart.root.states.find(({ path }) => path === outer[0]);
    const inside =
      top?.kind === 'parallel' ? top.states.flatMap(initialPaths) : initialPaths(state);
    return { chart, active: [...new Set([...outer, ...inside])] };
  });
}

interface Rect {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

/** Returns the bounds of all text: state names, internal events and transition labels. */
const textBoundsOf = ({ boxes, labels }: StatechartLayout): readonly Rect[] => [
  ...boxes.map(({ name, x, y, w }) => ({
    name,
    x: x + 1,
    y: y + 6,
    w: w - 2,
    h: STATE_HEADER_HEIGHT_PX - 12,
  })),
  ...boxes.flatMap(({ internalEvents, w }) =>
    internalEvents.map(({ text, x, y }) => ({ name: text, x, y: y - 6, w: w - 20, h: 12 })),
  ),
  ...labels.map(({ lines, x, y, w }) => ({
    name: lines.join(' '),
    x,
    y: y - 6,
    w,
    h: 12 + STATE_LINE_HEIGHT_PX * (lines.length - 1),
  })),
];

type Point = readonly [x: number, y: number];

const isCrossed = (rect: Rect, [x1, y1]: Point, [x2, y2]: Point): boolean =>
  Math.min(x1, x2) < rect.x + rect.w &&
  Math.max(x1, x2) > rect.x &&
  Math.min(y1, y2) < rect.y + rect.h &&
  Math.max(y1, y2) > rect.y;

function crossings(layout: StatechartLayout): readonly string[] {
  return layout.arrows.flatMap(({ points, lines }) =>
    points.slice(1).flatMap((point, i) => {
      return textBoundsOf(layout)
        .filter((rect) => isCrossed(rect, points[i]!, point))
        .map((rect) => `${lines.join(' ')} crosses ${rect.name}`);
    }),
  );
}

describe('layoutStatechart', () => {
  for (const machine of MACHINES) {
    it(`draws every transition of ${machine.id} as an arrow`, () => {
      const [view] = viewsOfAllStates(machine);
      const { arrows, boxes } = layoutStatechart(view!, 'whole');
      const drawn = arrows.flatMap(({ from, to, events }) =>
        events.map((e) => `${from} ${e} ${to}`),
      );
      const expected = flattenChartStates(view!.chart).flatMap(({ path, transitions }) =>
        transitions.flatMap(({ event, to }) => (to === null ? [] : [`${path} ${event} ${to}`])),
      );
      expect([...drawn].toSorted()).toEqual([...new Set(expected)].toSorted());
      expect(boxes.map(({ path }) => path)).toEqual(
        flattenChartStates(view!.chart).map(({ path }) => path),
      );
    });

    it(`routes no arrow of ${machine.id} through text, and fits the inspector`, () => {
      for (const view of viewsOfAllStates(machine)) {
        expect(crossings(layoutStatechart(view, 'whole'))).toEqual([]);
        const here = layoutStatechart(view, 'here', 268);
        expect(crossings(here)).toEqual([]);
        expect(here.widthPx).toBeLessThanOrEqual(292);
      }
    });

    it(`keeps the states of ${machine.id} inside their parents and everything within bounds`, () => {
      for (const view of viewsOfAllStates(machine)) {
        const { boxes, arrows, widthPx, heightPx } = layoutStatechart(view, 'whole');
        for (const { path, x, y, w, h } of boxes) {
          const outer = boxes.find((box) => path.startsWith(`${box.path}.`));
          const bounds = outer ?? { x: 0, y: 0, w: widthPx, h: heightPx };
          expect(x).toBeGreaterThanOrEqual(bounds.x);
          expect(x + w).toBeLessThanOrEqual(bounds.x + bounds.w + 0.01);
          expect(y + h).toBeLessThanOrEqual(bounds.y + bounds.h + 0.01);
        }
        const xs = arrows.flatMap(({ points }) => points.map(([x]) => x));
        expect(Math.min(0, ...xs)).toBe(0);
        expect(Math.max(0, ...xs)).toBeLessThanOrEqual(widthPx);
      }
    });
  }

  it.each(['whole', 'here'] as const)(
    'matches the snapshot for a storage node at detail level %s',
    (detail) => {
      const view = viewsOfAllStates(storageNodeMachine).find(({ active }) =>
        active.includes('up'),
      )!;
      const { widthPx, heightPx, boxes, labels, arrows } = layoutStatechart(view, detail);
      const lines = [
        `${widthPx} × ${heightPx}`,
        ...boxes.map(
          ({ path, isActive, x, y, w, h }) =>
            `${path} ${x} ${y} ${w} ${h}${isActive ? ' lit' : ''}`,
        ),
        ...labels.map(({ lines, x, y }) => `"${lines.join(' ')}" ${x} ${y}`),
        ...arrows.map(({ from, to, points }) => `${from} → ${to} ${points.join(' ')}`),
      ];
      expect(
        lines.join('\n').replace(/\d+\.\d+/g, (n) => String(Math.round(Number(n)))),
      ).toMatchSnapshot();
    },
  );

  it('places parallel regions side by side', () => {
    const [view] = viewsOfAllStates(storageNodeMachine);
    const { boxes } = layoutStatechart(view!, 'whole');
    const [speed, link] = ['up.speed', 'up.link'].map(
      (path) => boxes.find((b) => b.path === path)!,
    );
    expect(speed!.y).toBe(link!.y);
    expect(speed!.x + speed!.w).toBeLessThan(link!.x);
  });

  it('collapses inactive states and points arrows at the collapsed parent', () => {
    const view = viewsOfAllStates(writerMachine).find(({ active }) =>
      active.includes('restarting'),
    )!;
    const { boxes, arrows } = layoutStatechart(view, 'here');
    expect(boxes.find(({ path }) => path === 'recovering')?.hiddenCount).toBe(5);
    expect(arrows.map(({ to }) => to).toSorted()).toEqual(['attaching', 'down', 'recovering']);
    expect(arrows.every(({ isActive }) => isActive)).toBe(true);
  });

  it('is deterministic and produces valid arrow paths', () => {
    const [view] = viewsOfAllStates(writerMachine);
    expect(layoutStatechart(view!, 'whole')).toEqual(layoutStatechart(view!, 'whole'));
    // The first and last lines are horizontal.
    for (const arrow of layoutStatechart(view!, 'whole').arrows)
      expect(roundedArrowPath(arrow)).toMatch(/^M[\d.]+,([\d.]+)L[\d.]+,\1Q.*,([\d.]+)L[\d.]+,\2$/);
  });
});
