import { expect, it } from 'vitest';
import { clickActionFor } from '../../scenario/acts/click-action.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { ComponentStatus } from '../../status/components/component-status.ts';
import { groupStatusText } from '../../status/components/groups.ts';
import { findNodeOrInstance, isNodeReachable } from '../../status/components/nodes.ts';
import { nodeStatusWithSegments, segmentStatus } from '../../status/components/segments.ts';
import { serviceStatus } from '../../status/components/services.ts';
import { findZoneView, zoneStatus } from '../../status/components/zones.ts';
import { type ClickOutcome, POWER_CONTROLS } from './power-controls.testkit.ts';
import { STATUS_CASES } from './status-cases.testkit.ts';
import {
  type EntityInView,
  STATUS_DISPLAYS,
  type StatusDisplay,
} from './status-displays.testkit.ts';
import { statusNamesInText } from './status-patterns.testkit.ts';

const copiesIn = ({ groups }: ClusterView) => groups.flatMap(({ segments }) => segments);

/** How a thing stands; of a group, what follows from it for writes. */
function truthOf({
  kind,
  id,
  view,
}: EntityInView): Pick<ComponentStatus, 'name'> & Partial<ComponentStatus> {
  const machine = findNodeOrInstance(view, id);
  if (machine) return nodeStatusWithSegments(view, machine);
  const zone = findZoneView(view, id);
  if (zone) return zoneStatus(view, zone);
  const copy = copiesIn(view).find((each) => each.id === id);
  if (copy) return segmentStatus(view, copy);
  const group = kind === 'group' ? view.groups[Number(id)] : undefined;
  const truth = group
    ? { name: group.health, label: groupStatusText(view, group) }
    : serviceStatus(view, id);
  if (truth) return truth;
  throw new Error(`Nobody knows how ${id} stands.`);
}

/** What does not keep a copy, a zone or a service from its work. */
const TRIFLES = new Set(['catching up', 'damaged', 'suspected', 'partly down', 'well']);

/** Whether a thing does its work: a face need not tell of what does not keep it from that. */
function works({ id, view }: EntityInView, name: string): boolean {
  const machine = findNodeOrInstance(view, id);
  return machine ? isNodeReachable(machine) : TRIFLES.has(name);
}

function isTrue(says: string, { omits, usesLabel }: StatusDisplay, subject: EntityInView): boolean {
  const { name, icon, label } = truthOf(subject);
  const meant = statusNamesInText(says);
  if (omits === 'the living') return meant.length > 0 === ['down', 'lost'].includes(name);
  if (meant.length === 0) return omits !== 'trifles' || works(subject, name);
  const isInVoice = !usesLabel || name === 'well' || says.includes(label ?? name);
  // A narrow badge shows only the sign, or only the phase of a recovery.
  const isAbridged = says === `(${icon})` || says === 'raising the epoch';
  return meant.includes(name) && (isInVoice || isAbridged);
}

/** Faces that say something else of a thing than the source. */
const liars = (subject: EntityInView): readonly string[] =>
  STATUS_DISPLAYS.filter(({ kinds }) => kinds.includes(subject.kind)).flatMap((face) => {
    const says = face.textFor(subject);
    return says === null || isTrue(says, face, subject)
      ? []
      : [`${face.name} says “${says}”, and it is ${truthOf(subject).name}`];
  });

/** Switches by which a press does something else than the source says. */
function strays(subject: EntityInView): readonly string[] {
  const { kind, id, view } = subject;
  if (!['node', 'instance', 'zone', 'segment'].includes(kind)) return [];
  const wanted = clickActionFor(view, copiesIn(view).find((copy) => copy.id === id)?.host ?? id);
  const isWanted = ({ act, reason }: ClickOutcome): boolean =>
    JSON.stringify([act, reason]) === JSON.stringify([wanted.act, wanted.reason]);
  return POWER_CONTROLS.flatMap(({ name, outcomesFor }) => {
    const all = outcomesFor(subject);
    return all.length === 0 || all.some(isWanted)
      ? []
      : [`${name} does ${JSON.stringify(all[0])}, and not: ${JSON.stringify(wanted)}`];
  });
}

it.each(STATUS_CASES)(
  'of $kind $id, $is, all faces say and do the same',
  ({ kind, id, buildView }) => {
    const subject = { kind, id, view: buildView() };
    expect([...liars(subject), ...strays(subject)]).toEqual([]);
  },
);
