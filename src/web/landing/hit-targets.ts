import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';
import {
  type PlacedComponent,
  placeComponents,
  touchAreas,
} from '../../graphics/scene/landing/components.ts';
import { volumeOwner } from '../../graphics/scene/landing/instances.ts';
import type { LandingMoment } from '../../graphics/scene/landing/landing-moment.ts';
import type { LandingLayout } from '../../graphics/scene/landing/layout.ts';
import { type ClickAction, clickActionFor } from '../../scenario/acts/click-action.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';

function componentName(view: ClusterView, { id, kind }: PlacedComponent): string {
  if (kind === 'zone') return `Availability Zone ${id}`;
  if (id !== 'W') return id;
  return volumeOwner(view)?.id === id ? 'the writer' : 'the old writer';
}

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
): readonly HitTarget[] {
  const { view } = moment;
  return touchAreas(placeComponents(moment, hosts, layout)).map((component) => {
    const { id, kind, box } = component;
    const action = clickActionFor(view, id);
    return {
      id,
      name: `${actionVerb(action)} ${componentName(view, component)}`,
      entity: { kind, id },
      action,
      isDeferred: kind === 'zone',
      ...box,
    };
  });
}
