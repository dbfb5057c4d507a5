import type { Rect } from '../drawing/display-list.ts';
import { bottom, right } from '../drawing/geometry.ts';
import { layoutChips } from './chips.ts';
import { seatedInstances } from './instances.ts';
import type { LandingMoment } from './landing-moment.ts';
import type { LandingLayout } from './layout.ts';
import { placeZoneLabels } from './zone-labels.ts';

/** A zone's label, an instance or a storage node, and where it is drawn. */
export interface PlacedComponent {
  readonly id: string;
  readonly kind: 'zone' | 'instance' | 'node';
  readonly box: Rect;
}

/** Returns everything in the scene that can be killed. `hosts` must be in slot order. */
export const placeComponents = (
  moment: LandingMoment,
  hosts: readonly string[],
  layout: LandingLayout,
): readonly PlacedComponent[] => [
  ...placeZoneLabels(moment, layout).map(({ az, box }) => ({ id: az, kind: 'zone', box }) as const),
  ...seatedInstances(moment).map(
    ({ id, az }) => ({ id, kind: 'instance', box: layout.seats[az].box }) as const,
  ),
  ...layoutChips(moment, hosts, layout).flatMap(({ node, box }): PlacedComponent[] =>
    node ? [{ id: node.id, kind: 'role' in node ? 'instance' : 'node', box }] : [],
  ),
  ...layout.cards.flatMap((box, k): PlacedComponent[] =>
    hosts[k] ? [{ id: hosts[k], kind: 'node', box }] : [],
  ),
];

const MIN_TOUCH_TARGET_PX = 44;

/**
 * Grows each box toward a finger's height, but at most halfway to a neighbor, so that a tap never
 * kills the wrong component.
 */
export const touchAreas = (components: readonly PlacedComponent[]): readonly PlacedComponent[] =>
  components.map((component) => {
    const { box } = component;
    const column = components
      .map((other) => other.box)
      .filter((other) => other.x < right(box) && right(other) > box.x);
    const space = (gapTo: (other: Rect) => number): number =>
      Math.min(...column.map(gapTo).filter((gap) => gap >= 0)) / 2;
    const wanted = Math.max(0, MIN_TOUCH_TARGET_PX - box.h) / 2;
    const up = Math.min(
      wanted,
      space((other) => box.y - bottom(other)),
    );
    const down = Math.min(
      wanted,
      space((other) => other.y - bottom(box)),
    );
    return { ...component, box: { ...box, y: box.y - up, h: box.h + up + down } };
  });
