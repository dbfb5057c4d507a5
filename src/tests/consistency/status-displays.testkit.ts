import { RunSource } from '../../analysis/cluster/run-source.testkit.ts';
import { deriveWorkbenchModel } from '../../analysis/cluster/workbench-model.ts';
import { downComponentNames, statusAnnouncement } from '../../app/feeds/announcer.ts';
import { pictureOf } from '../../app/sandbox/picture.testkit.ts';
import { sandboxCaption } from '../../app/sandbox/sandbox-caption.ts';
import { findSegment } from '../../app/selectors/segments.ts';
import type { EntityKind, EntityRef } from '../../app/store/app-store.ts';
import { createClusterRenderer } from '../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display-list.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { LIGHT_WORKLOAD } from '../../scenario/demonstrations/base-config.ts';
import { createWorld } from '../../scenario/open.ts';
import { createSixCopiesRun } from '../../scenario/six-copies-run.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { diagnose } from '../../status/cluster/diagnose.ts';
import { downNodeNames } from '../../web/share/link-description.ts';
import { entityDetails } from '../../web/workbench/inspector/facts/entity-details.ts';
import { entityAccessibleName } from '../../web/workbench/views/cluster/accessible-names.ts';
import { clusterTableRows } from '../../web/workbench/views/cluster/cluster-rows.ts';

/** No case loses messages, so they can share a network. */
const NETWORK = createWorld(createSixCopiesRun()).network;

/** An entity, together with the cluster view in which to inspect it. */
export interface EntityInView extends EntityRef {
  readonly view: ClusterView;
}

/** A part of the UI that shows an entity's status. */
export interface StatusDisplay {
  readonly name: string;
  readonly kinds: readonly EntityKind[];
  /**
   * The statuses that the display may omit:
   * - `minor`: minor statuses, in which the entity keeps working.
   * - `anything`: any status.
   * - `all but down`: every status except down and destroyed.
   */
  readonly omits: 'minor' | 'anything' | 'all but down';
  /** True if the display shows the status's own label rather than a paraphrase. */
  readonly usesLabel?: true;
  /**
   * Returns the display's text for the entity, or null if the display does not show this entity.
   */
  textFor(subject: EntityInView): string | null;
}

const VIEWPORT = { widthPx: 1_200, heightPx: 860 } as const;

const joinTextItems = ({ ground, actors, front }: Scene, matches: (item: DisplayItem) => boolean) =>
  [...ground, ...actors, ...front]
    .flatMap((item) => (item.kind === 'text' && matches(item) ? [item.text] : []))
    .join(' ');

/**
 * Returns the text of an entity's badge, or the names of its icons in parentheses if the badge has
 * no space for text.
 */
function badgeText(scene: Scene, id: string): string {
  const text = joinTextItems(scene, (item) => [`${id}.badge`, `${id}.state`].includes(item.id));
  const icons = scene.actors.flatMap((item) => item.id.split(`${id}.icon-`)[1] ?? []);
  const iconNames = icons
    .filter((icon) => !['power', 'open'].includes(icon))
    .map((icon) => `(${icon})`);
  // An entity that is down is drawn with hatching and may have no text.
  const isHatched = [...scene.ground, ...scene.actors].some((item) => item.id === `${id}.down`);
  return text || iconNames.join(' ') || (isHatched ? 'down' : '');
}

function workbenchScene(view: ClusterView): Scene {
  const model = deriveWorkbenchModel({ ...IDLE_SOURCE, view, group: view.groups[0]! });
  const display = {
    theme: 'dark',
    shownUs: view.timeUs,
    rateUs: 500,
    reducedMotion: true,
  } as const;
  const render = createClusterRenderer(estimateTextWidth);
  return render(model, clusterViewportIn(VIEWPORT), display).scene;
}

/** A status depends only on the view, so any run can supply the rest of a picture's source. */
const IDLE_SOURCE = new RunSource(createSixCopiesRun()).source();

export const sandboxPictureOf = (view: ClusterView, group = view.groups[0]!) =>
  pictureOf({ ...IDLE_SOURCE, view, group });

/** Returns a protection group that has no segment on `host`. */
export const findGroupNotOnHost = ({ groups }: ClusterView, host: string): GroupView =>
  groups.find(({ segments }) => segments.every((each) => each.host !== host))!;

export const STATUS_DISPLAYS: readonly StatusDisplay[] = [
  {
    name: 'sandbox: machine',
    kinds: ['node', 'instance'],
    omits: 'minor',
    usesLabel: true,
    textFor: ({ id, view }) => badgeText(sandboxPictureOf(view).scene, id),
  },
  {
    name: 'sandbox: node outside the followed group',
    kinds: ['node'],
    omits: 'minor',
    usesLabel: true,
    textFor: ({ id, view }) =>
      badgeText(sandboxPictureOf(view, findGroupNotOnHost(view, id)).scene, id),
  },
  {
    name: 'sandbox: caption',
    kinds: ['node', 'instance', 'zone', 'group'],
    omits: 'anything',
    textFor: ({ kind, id, view }) => {
      const group = view.groups[0]!;
      const { headline } = sandboxCaption({
        view,
        group,
        diagnosis: diagnose(view, NETWORK),
        interventions: [],
      });
      const namePattern = id === 'W' ? /writer|database/i : new RegExp(`\\b${id}\\b`);
      return kind === 'group' || namePattern.test(headline) ? headline : '';
    },
  },
  {
    name: 'Share panel: down nodes',
    kinds: ['node', 'instance'],
    omits: 'all but down',
    textFor: ({ id, view }) => {
      const name = id === 'W' ? /writer/ : new RegExp(`\\b${id}\\b`);
      return name.test(downNodeNames(view).join()) ? 'dead' : '';
    },
  },
  {
    name: 'stage: badge',
    kinds: ['node', 'instance', 'zone'],
    omits: 'minor',
    usesLabel: true,
    textFor: ({ kind, id, view }) =>
      badgeText(workbenchScene(view), kind === 'zone' ? `zone:${id}` : id),
  },
  {
    name: 'stage: service badge',
    kinds: ['service'],
    omits: 'minor',
    textFor: ({ id, view }) => badgeText(workbenchScene(view), id),
  },
  {
    name: 'stage: segment badge',
    kinds: ['segment'],
    omits: 'anything',
    textFor: ({ id, view }) => badgeText(workbenchScene(view), findSegment(view, id)!.host),
  },
  {
    name: 'stage: accessible name',
    kinds: ['node', 'instance', 'zone', 'segment', 'service'],
    omits: 'minor',
    usesLabel: true,
    textFor: ({ kind, id, view }) => entityAccessibleName(view, { kind, id }),
  },
  {
    name: 'inspector',
    kinds: ['node', 'instance', 'zone', 'segment', 'group', 'service'],
    omits: 'minor',
    usesLabel: true,
    textFor: ({ kind, id, view }) => {
      const facts = entityDetails(view, { kind, id });
      return facts?.status?.label ?? facts?.description ?? '';
    },
  },
  {
    name: 'cluster table',
    kinds: ['node'],
    omits: 'minor',
    usesLabel: true,
    textFor: ({ id, view }) => String(clusterTableRows(view).find(([name]) => name === id)?.[2]),
  },
  {
    name: 'screen reader announcement: group',
    kinds: ['group'],
    omits: 'minor',
    textFor: ({ view }) =>
      statusAnnouncement(view, { shownUs: 0, state: 'paused', workload: LIGHT_WORKLOAD }),
  },
  {
    name: 'screen reader announcement',
    kinds: ['node', 'instance', 'zone'],
    omits: 'all but down',
    textFor: ({ id, view }) => {
      const names = { W: 'the writer', A: 'Availability Zone A' } as Readonly<
        Record<string, string>
      >;
      return downComponentNames(view).includes(names[id] ?? id) ? 'down' : '';
    },
  },
];
