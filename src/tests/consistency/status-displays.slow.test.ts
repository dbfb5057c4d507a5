/**
 * Checks that all parts of the UI agree on the status of each entity and on what clicking it does.
 *
 * `STATUS_CASES` puts each kind of entity into each status. `STATUS_DISPLAYS` lists the places that
 * show a status, and `statusNamesInText` maps their text back to status names. `POWER_CONTROLS`
 * lists the controls that kill or restart an entity.
 */
import { expect, it } from 'vitest';
import { groupStatusText } from '../../analysis/wording/group-status.ts';
import { clickActionFor } from '../../scenario/acts/click-action.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { ComponentStatus } from '../../status/components/component-status.ts';
import { nodeStatusWithSegments } from '../../status/components/node-with-segments.ts';
import { findNodeOrInstance, isNodeReachable } from '../../status/components/nodes.ts';
import { segmentStatus } from '../../status/components/segments.ts';
import { serviceStatus } from '../../status/components/service-status.ts';
import { findZoneView, zoneStatus } from '../../status/components/zones.ts';
import { type ClickOutcome, POWER_CONTROLS } from './power-controls.testkit.ts';
import { STATUS_CASES } from './status-cases.testkit.ts';
import {
  type EntityInView,
  STATUS_DISPLAYS,
  type StatusDisplay,
} from './status-displays.testkit.ts';
import { statusNamesInText } from './status-patterns.testkit.ts';

const allSegments = ({ groups }: ClusterView) => groups.flatMap(({ segments }) => segments);

/**
 * Returns the status that every display must agree with. For a protection group, this is its
 * ability to accept writes.
 */
function expectedStatus({
  kind,
  id,
  view,
}: EntityInView): Pick<ComponentStatus, 'name'> & Partial<ComponentStatus> {
  const node = findNodeOrInstance(view, id);
  if (node) return nodeStatusWithSegments(view, node);
  const zone = findZoneView(view, id);
  if (zone) return zoneStatus(view, zone);
  const segment = allSegments(view).find((each) => each.id === id);
  if (segment) return segmentStatus(view, segment);
  const group = kind === 'group' ? view.groups[Number(id)] : undefined;
  const status = group
    ? { name: group.health, label: groupStatusText(view, group) }
    : serviceStatus(view, id);
  if (status) return status;
  throw new Error(`No status found for ${id}.`);
}

/** The statuses in which a segment, zone or service keeps working. */
const MINOR_STATUSES = new Set(['catching up', 'damaged', 'suspected', 'partly down', 'healthy']);

/**
 * True if the entity keeps working in its current status, in which case a display may omit that
 * status.
 */
function isWorking({ id, view }: EntityInView, name: string): boolean {
  const node = findNodeOrInstance(view, id);
  return node ? isNodeReachable(node) : MINOR_STATUSES.has(name);
}

function matchesStatus(
  text: string,
  { omits, usesLabel }: StatusDisplay,
  subject: EntityInView,
): boolean {
  const { name, icon, label } = expectedStatus(subject);
  const statusNames = statusNamesInText(text);
  if (omits === 'all but down') return statusNames.length > 0 === ['down', 'lost'].includes(name);
  if (statusNames.length === 0) return omits !== 'minor' || isWorking(subject, name);
  const hasExpectedLabel = !usesLabel || name === 'healthy' || text.includes(label ?? name);
  // A narrow badge shows only the icon, or only the current recovery phase.
  const isAbridged = text === `(${icon})` || text === 'raising the epoch';
  return statusNames.includes(name) && (hasExpectedLabel || isAbridged);
}

/** Returns a message for each display whose text disagrees with the entity's status. */
const displayMismatches = (subject: EntityInView): readonly string[] =>
  STATUS_DISPLAYS.filter(({ kinds }) => kinds.includes(subject.kind)).flatMap((display) => {
    const text = display.textFor(subject);
    return text === null || matchesStatus(text, display, subject)
      ? []
      : [`${display.name} says “${text}”, but the status is ${expectedStatus(subject).name}`];
  });

/** Returns a message for each power control whose action differs from that of `clickActionFor`. */
function controlMismatches(subject: EntityInView): readonly string[] {
  const { kind, id, view } = subject;
  if (!['node', 'instance', 'zone', 'segment'].includes(kind)) return [];
  const expected = clickActionFor(
    view,
    allSegments(view).find((segment) => segment.id === id)?.host ?? id,
  );
  const isExpected = ({ act, reason }: ClickOutcome): boolean =>
    JSON.stringify([act, reason]) === JSON.stringify([expected.act, expected.reason]);
  return POWER_CONTROLS.flatMap(({ name, outcomesFor }) => {
    const all = outcomesFor(subject);
    return all.length === 0 || all.some(isExpected)
      ? []
      : [`${name} does ${JSON.stringify(all[0])}, expected ${JSON.stringify(expected)}`];
  });
}

it.each(STATUS_CASES)(
  'all displays and controls agree on $kind $id ($label)',
  ({ kind, id, buildView }) => {
    const subject = { kind, id, view: buildView() };
    expect([...displayMismatches(subject), ...controlMismatches(subject)]).toEqual([]);
  },
);
