/**
 * The picture of a deployment, which all incidents and failover drills share: the application and
 * its connections, DNS, three Availability Zones with their instances, and the shared storage.
 *
 * `layoutDeployment` positions the parts, and `drawDeployment` draws them. `incident-layout.ts` adds
 * the strips (`strips.ts`), which plot each attempt over time.
 */

import { groups } from 'd3-array';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findHostView, isNodeReachable } from '../../../status/components/nodes.ts';
import { hasRunningInstance, isZoneDown } from '../../../status/components/zones.ts';
import { formatCount } from '../../../text/format.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import { hexagonPath, sectorPath } from '../drawing/hexagon.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawApplication, drawConnections } from './application.ts';
import type { DeploymentLayout, DeploymentOptions, ZoneLayout } from './deployment-layout.ts';
import { FONTS } from './fonts.ts';
import { drawInstances, instanceRole } from './instances.ts';

const isHostUp = (view: ClusterView, id: string): boolean => {
  const host = findHostView(view, id);
  return host !== undefined && isNodeReachable(host);
};

function drawZone(pen: Pen, view: ClusterView, zone: ZoneLayout, isNarrow: boolean): void {
  const { az, box, label } = zone;
  const isDown = isZoneDown(view, az) && !hasRunningInstance(view, az);
  const { colors } = pen;
  pen.rect('band', 'band', box, 10, { fill: isDown ? colors.bandDown : colors.band });
  if (isDown) pen.hatch('down', box, 10, colors.fail, 0.12, 8);
  pen.text('name', `AZ ${az}${isDown ? ' down' : ''}`, label.x, label.y, {
    face: isNarrow ? FONTS.tinyStrong : FONTS.smallStrong,
    fill: isDown ? colors.failText : colors.muted,
  });
}

function drawStorage(pen: Pen, view: ClusterView, layout: DeploymentLayout, isBrief: boolean) {
  const { colors } = pen;
  const { x, y, r } = layout.hexagon;
  const cards = Object.values(layout.instances);
  const xs = [...Object.values(layout.nodes), ...cards].map((box) => center(box).x);
  const drops = cards.flatMap((card) => [center(card).x, bottom(card), center(card).x, y]);
  pen.lines('storage-wires', 'edge', [Math.min(...xs), y, Math.max(...xs), y, ...drops], {
    stroke: colors.wire,
    width: 1.25,
  });
  for (const [id, box] of Object.entries(layout.nodes))
    pen.withOwner(id, 1, () => {
      const isUp = isHostUp(view, id);
      const stroke = isUp ? colors.lineStrong : colors.failText;
      pen.rect('card', 'frame', box, 4, { fill: colors.card, stroke, width: 1.25 });
      if (!isUp) drawIcon(pen, 'cross', center(box).x, y, box.h - 2, stroke);
    });
  const group = view.groups[0];
  pen.path('hexagon', 'seal', hexagonPath(r), [x, y, 1], {
    fill: colors.card,
    stroke: group?.writesOk ? colors.lineStrong : colors.failText,
    width: 1.25,
  });
  const shape = { r: r * 0.84, hole: 0.42, gap: 2, pairGap: 2 };
  for (const { id, slot, host, state } of group?.segments ?? []) {
    if (state === 'retired') continue;
    const style = isHostUp(view, host)
      ? { fill: colors.lineStrong }
      : { stroke: colors.failText, width: 1 };
    pen.path(`sector-${id}`, 'sector', sectorPath(slot, shape), [x, y, 1], style);
  }
  const lastZone = layout.zones.at(-1)?.box;
  if (isBrief || !lastZone) return;
  const style = { face: FONTS.tiny, fill: colors.muted };
  if (!layout.isNarrow) pen.text('storage', 'storage', x + 56, y + 25, style);
  else if (lastZone.w > 112)
    pen.text('storage', 'storage', right(lastZone) - 8, y + 24, { ...style, align: 'right' });
}

/** Draws everything but the application's note (`drawApplicationNote`). */
export function drawDeployment(
  pen: Pen,
  view: ClusterView,
  layout: DeploymentLayout,
  options: DeploymentOptions,
): void {
  const isBrief = options.isBrief ?? false;
  for (const zone of layout.zones)
    pen.withOwner(zone.az, 1, () => drawZone(pen, view, zone, layout.isNarrow));
  drawStorage(pen, view, layout, isBrief);
  if (view.application) drawConnections(pen, view.application, layout);
  drawInstances(pen, view, layout, options);
  if (view.application) drawApplication(pen, view.application, layout, isBrief);
}

export function describeDeployment(
  view: ClusterView,
  { nodes }: DeploymentLayout,
  { firstInLine, extraLabels, sizeLabelOf }: DeploymentOptions,
): string {
  const connections = view.application?.connections ?? [];
  const instances = view.instances.map((instance) => {
    const { id, az, tier, size } = instance;
    const own = connections.filter((each) => each.instance === id);
    const counts = groups(own, ({ state }) => state).map(([state, { length }]) =>
      formatCount(length, `${state} connection`),
    );
    const facts = [
      extraLabels?.[id],
      instanceRole(instance),
      size && `tier ${tier}, ${sizeLabelOf?.(id) ?? size}`,
      id === firstInLine && 'first in line for promotion',
      ...counts,
    ];
    return `${id} in AZ ${az}: ${facts.filter(Boolean).join(', ')}.`;
  });
  const records = (view.application?.dns ?? []).map(
    ({ endpoint, instances }) =>
      `DNS resolves the ${endpoint} endpoint to ${instances.join(' or ') || 'no instance'}.`,
  );
  const ids = Object.keys(nodes);
  const upCount = ids.filter((id) => isHostUp(view, id)).length;
  return [...instances, ...records, `${upCount} of ${ids.length} storage nodes are up.`].join(' ');
}
