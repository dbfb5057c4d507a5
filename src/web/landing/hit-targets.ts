import type { MeasureText, Rect } from '../../graphics/scene/drawing/display-list.ts';
import type { EntityKind, HitTarget } from '../../graphics/scene/drawing/picture.ts';
import { layoutInstanceCard } from '../../graphics/scene/landing/instance-card.ts';
import type { LandingMoment } from '../../graphics/scene/landing/landing-moment.ts';
import type { LandingLayout } from '../../graphics/scene/landing/layout.ts';
import { layoutOtherHosts } from '../../graphics/scene/landing/other-hosts.ts';
import { zoneLabelWidth } from '../../graphics/scene/landing/zones.ts';
import { type ClickAction, clickActionFor } from '../../scenario/acts/click-action.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';

/** A clickable area and the entity that it belongs to. */
interface TargetArea {
  readonly id: string;
  readonly kind: EntityKind;
  readonly name: string;
  readonly rect: Rect;
}

const MIN_TOUCH_TARGET_PX = 44;

const memberNodeAreas = (
  hosts: readonly string[],
  { cards }: LandingLayout,
): readonly TargetArea[] =>
  hosts.flatMap((id, k) => {
    const rect = cards[k];
    return rect && id ? [{ id, kind: 'node', name: id, rect }] : [];
  });

function withMinTouchHeight(box: Rect): Rect {
  const h = Math.max(box.h, MIN_TOUCH_TARGET_PX);
  return { ...box, y: box.y - (h - box.h) / 2, h };
}

const zoneAreas = (
  { zones: zoneLabels }: LandingLayout,
  measure: MeasureText,
): readonly TargetArea[] =>
  zoneLabels.map((zone) => {
    const w = zoneLabelWidth(zone, measure) + 16;
    const rect = withMinTouchHeight({ ...zone.box, x: zone.x - w / 2, w });
    return { id: zone.az, kind: 'zone', name: `Availability Zone ${zone.az}`, rect };
  });

function instanceAreas(
  moment: LandingMoment,
  layout: LandingLayout,
  measure: MeasureText,
): readonly TargetArea[] {
  const card = layoutInstanceCard(moment, layout, measure);
  if (!card) return [];
  const { id, bounds } = card;
  return [
    {
      id,
      kind: 'instance',
      name: id === 'W' ? 'the writer' : id,
      rect: withMinTouchHeight(bounds),
    },
  ];
}

/**
 * Returns the areas of the storage nodes that hold no segment of the displayed protection group.
 * These are drawn next to their zone's label.
 */
const otherNodeAreas = (
  view: ClusterView,
  hosts: readonly string[],
  layout: LandingLayout,
): readonly TargetArea[] =>
  layoutOtherHosts(view, hosts, layout).map(({ id, box }) => ({
    id,
    kind: 'node',
    name: id,
    rect: box,
  }));

function actionVerb({ on, act }: ClickAction): string {
  if (!on) return 'Kill';
  return act?.op === 'isolate' || act?.op === 'isolate-zone' ? 'Reconnect' : 'Restart';
}

/**
 * Returns a hit target for each node, instance and zone that the user can kill, restart or
 * reconnect.
 */
export function powerToggleTargets(
  moment: LandingMoment,
  hosts: readonly string[],
  layout: LandingLayout,
  measure: MeasureText,
): readonly HitTarget[] {
  const { view } = moment;
  const labelAreas = [...zoneAreas(layout, measure), ...instanceAreas(moment, layout, measure)];
  // Where targets overlap, the later one receives the click.
  const all = [
    ...labelAreas,
    ...otherNodeAreas(view, hosts, layout),
    ...memberNodeAreas(hosts, layout),
  ];
  return all.map(({ id, kind, name, rect }) => {
    const action = clickActionFor(view, id);
    return {
      id,
      name: `${actionVerb(action)} ${name}`,
      entity: { kind, id },
      action,
      isDeferred: kind === 'zone',
      ...rect,
    };
  });
}
