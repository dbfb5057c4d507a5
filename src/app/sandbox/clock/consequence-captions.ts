/** The captions of the long waits, and of what they lead to. */

import { describeStuckCopy, explainObstacle } from '../../../analysis/wording/repair.ts';
import { deepEqual } from '../../../base/json-values.ts';
import { joinSentences, pointAt } from '../../../lessons/captions/cluster/caption-parts.ts';
import { withFacts } from '../../../lessons/captions/cluster/facts.ts';
import { targetRestartCaption } from '../../../lessons/captions/cluster/writer-captions.ts';
import { TAKEOVER } from '../../../lessons/captions/library/failover.ts';
import {
  COPYING,
  describeReplaced,
  describeReplacing,
  nameAll,
  nodesOfRepairs,
  REPLACED,
  SUSPECTING,
} from '../../../lessons/captions/library/repair.ts';
import type { StepCaption } from '../../../lessons/captions/library/step.ts';
import type {
  ActOf,
  ActTable,
  CommandOp,
  MessageFaultOp,
  SlowdownOp,
} from '../../../scenario/acts/act-families.ts';
import { zoneOfHost } from '../../../sim/aurora/volume/topology.ts';
import { blocksWrites } from '../../../status/cluster/condition.ts';
import { claimStates, hasManyNodes } from '../../../status/components/nodes.ts';
import { REAL_LAUNCH } from '../../../text/caveat-wordings.ts';
import { isAbout, partsOf } from '../../../text/subject.ts';
import { formatSeconds } from '../../../text/time.ts';
import type { Caption } from '../captions/caption-parts.ts';
import type { Offer } from '../captions/choose-caption.ts';
import type { Aftermath } from '../healing/aftermath.ts';
import { findReplacedWriter, newInstances } from '../healing/long-wait.ts';
import type { SandboxState } from '../sandbox-state.ts';
import type { VolumeWords } from '../volume-words/volume-words.ts';

interface Extras {
  readonly volume: VolumeWords | undefined;
  /** The user's own remedy, for when Aurora has none. */
  readonly prompt: string | undefined;
  /** The caption of the replica that the act has added, once it is open. */
  readonly newReplica: Caption | undefined;
}

/** With several protection groups, the picture has rows only for the nodes of one. */
function asRepairCaption({ view, group }: SandboxState, step: StepCaption): Caption {
  const caption = withFacts(step, 'repair');
  if (hasManyNodes(view)) return caption;
  const { subject } = caption;
  const hosts = group.segments.map(({ host }) => host);
  const parts = subject.parts.filter(
    (part) => part === 'messages:gossip' || hosts.some((host) => part === `machine:${host}`),
  );
  const isDrawn = hosts.some((host) => isAbout(subject, host));
  return { ...caption, subject: isDrawn ? { ...subject, parts } : pointAt('', 'nodes') };
}

function suspectingCaption(state: SandboxState): Caption {
  const { segmentUs: intervalUs, checksNodes } = state.inspect(
    ({ network }) => network.cluster.config.detection,
  );
  const nodes = state.repair.waiting;
  return asRepairCaption(state, SUSPECTING.caption({ nodes, intervalUs, checksNodes }));
}

function copyingCaption(state: SandboxState, volume?: VolumeWords): Caption {
  if (volume) return volume.rebuildingCaption(state);
  const { copying, waiting } = state.repair;
  // Several repairs start and end at different times, and the headline must hold still.
  const all = nodesOfRepairs([...copying, ...(state.aftermath?.repairs ?? [])]);
  const isSingle = all.spares.length + waiting.length === 1;
  return asRepairCaption(state, COPYING.caption({ repairs: copying, isSingle }));
}

function repairedCaption(
  state: SandboxState,
  { repairs }: Aftermath,
  volume?: VolumeWords,
): Caption {
  if (volume) return asRepairCaption(state, volume.rebuiltCaption(state));
  const { healthy: left, writesOk } = state.group;
  const caption = REPLACED.caption({ repairs, left, writesOk });
  const blocked = blockedCaption(state);
  const rest = blocked ? `${blocked.headline} ${blocked.detail}` : 'No node had to be restarted.';
  return asRepairCaption(state, { ...caption, detail: `${caption.detail} ${rest}` });
}

function blockedCaption(state: SandboxState): Caption | null {
  const { blocked } = state.repair;
  const [first] = blocked;
  if (!first) return null;
  const nodes = blocked.flatMap(({ node, obstacle }) =>
    deepEqual(obstacle, first.obstacle) ? node : [],
  );
  return asRepairCaption(state, {
    id: 'repair.blocked',
    headline: `Aurora cannot replace ${nameAll(nodes)}.`,
    detail: explainObstacle(first.obstacle),
    claim: { liveSegments: state.group.healthy },
    subject: pointAt('a missing copy', ...partsOf('machine', nodes)),
  });
}

function creatingCaption(
  { view, waitContext }: SandboxState,
  { launchUs }: ActOf<'add-instance'>,
): Caption {
  const instances = newInstances(view, waitContext);
  const ids = instances.map(({ id }) => id);
  const caveat = launchUs
    ? `We set that to ${formatSeconds(launchUs)}; ${REAL_LAUNCH}.`
    : undefined;
  return {
    id: 'wait.creating',
    headline: `Aurora is creating ${nameAll(ids, 'replica')}.`,
    detail: joinSentences(
      'A replica copies no data, so the wait is for a machine to start.',
      caveat,
    ),
    caveat,
    claim: claimStates(instances),
    subject: pointAt('a new replica starts', ...partsOf('machine', ids)),
  };
}

/** The usual captions follow a failover only once the old writer has stopped. */
function plannedFailoverCaption(state: SandboxState, { act }: Aftermath): Caption | null {
  const { view, healing, diagnosis } = state;
  const writer = view.control.failover?.target;
  if (act.op !== 'promote' || !writer) return null;
  const restart = diagnosis.writes === 'commit' && targetRestartCaption(state);
  if (restart && healing?.kind === 'target restarting')
    return {
      ...restart,
      headline: `${writer} restarts as the writer. The old one still commits.`,
      facts: ['trouble'],
    };
  if (healing?.kind !== 'ordered' && healing?.kind !== 'recovery') return null;
  return {
    ...TAKEOVER.caption({ writer, isRestart: false }),
    ...(healing.kind === 'ordered' && { detail: 'The control plane has sent the order.' }),
    id: 'cluster.promoting',
    facts: ['trouble'],
    claim: { notDown: [writer] },
  };
}

function waitCaption(state: SandboxState, volume?: VolumeWords): Caption | null {
  const { view, wait, aftermath } = state;
  switch (wait) {
    case SUSPECTING.stop:
      return suspectingCaption(state);
    case COPYING.stop:
      return copyingCaption(state, volume);
    case 'creating':
      return aftermath?.act.op === 'add-instance' ? creatingCaption(state, aftermath.act) : null;
    case 'demoting':
      if (!aftermath?.hasRecovered) return null;
      return {
        id: 'wait.demoting',
        headline: 'Storage refuses the old writer.',
        detail: 'It can commit nothing more, and will restart as a read replica.',
        claim: { hasWriter: true },
        subject: pointAt('no longer the writer', `machine:${findReplacedWriter(view)?.id}`),
      };
    case 'redirecting':
      if (!aftermath?.hasRecovered) return null;
      return {
        id: 'wait.redirecting',
        headline: 'The application must find the writer through DNS.',
        detail: view.application?.problem ?? 'A cached record can still name the old writer.',
        claim: { hasWriter: true },
        subject: pointAt('looks up the writer', 'client'),
      };
    case 'patching':
      return {
        id: 'wait.patching',
        headline: 'Storage is patched one node at a time.',
        detail: 'To the quorum, a node’s restart is just a brief failure.',
        claim: { canWrite: true },
        subject: pointAt(
          'the zone being patched',
          `zone:${zoneOfHost(view.control.patching[0] ?? 'A1')}`,
        ),
      };
    default:
      return null;
  }
}

const isTargetReplaced = ({ act, repairs }: Aftermath): boolean =>
  repairs.some(({ from }) => 'target' in act && from === act.target);

/** Returns the caption of a repair, unless something else has a better claim to the headline. */
function repairCaption(
  state: SandboxState,
  aftermath: Aftermath,
  { volume, prompt = '' }: Extras,
): Caption | null {
  const isRequested = state.waitContext.request === 'repair';
  if (aftermath.hasRecovered && !isRequested && !isTargetReplaced(aftermath)) return null;
  if (state.repair.copying.length > 0 || !(isRequested || CAN_CAUSE_REPAIR[aftermath.act.op]))
    return null;
  const caption =
    aftermath.repairs.length > 0
      ? repairedCaption(state, aftermath, volume)
      : isRequested && blockedCaption(state);
  return caption && blocksWrites(state.diagnosis) ? { ...caption, prompt } : caption || null;
}

const CAN_CAUSE_REPAIR: ActTable<
  boolean,
  CommandOp | SlowdownOp | MessageFaultOp | 'partition' | 'control' | 'corrupt'
> = {
  crash: true,
  'crash-zone': true,
  lose: true,
  isolate: true,
  'isolate-zone': true,
  replace: true,
};

/** Returns a sentence about the work that goes on behind a caption which is about something else. */
function describeMeanwhile(
  state: SandboxState,
  { act, repairs, hasLaterRequest }: Aftermath,
): string | null {
  const { repair, wait, view } = state;
  if (repair.copying.length > 1 && hasManyNodes(view))
    return `Aurora is rebuilding the copies of ${nameAll(nodesOfRepairs(repair.copying).old)}`;
  if (repair.copying.length > 0) return describeReplacing(repair.copying);
  const stuck = repair.blocked.find(({ hasBegun }) => hasBegun);
  if (stuck) return describeStuckCopy(stuck.obstacle);
  if (repairs.length > 0) return describeReplaced(repairs);
  if (wait !== 'creating' || (act.op === 'add-instance' && !hasLaterRequest)) return null;
  return `Aurora is creating ${nameAll(
    newInstances(view, state.waitContext).map(({ id }) => id),
    'replica',
  )}`;
}

function ownCaption(state: SandboxState, aftermath: Aftermath, extras: Extras): Caption | null {
  const { healing, wait, waitContext } = state;
  if (healing) return plannedFailoverCaption(state, aftermath);
  // A link, a replay or a tour reaches a repair without a request for it.
  const isCopying = aftermath.hasBegunRepair && state.repair.copying.length > 0;
  if (isCopying && !wait && !blocksWrites(state.diagnosis))
    return copyingCaption(state, extras.volume);
  if (aftermath.hasLaterRequest && !waitContext.request) return null;
  if (wait) return waitCaption(state, extras.volume);
  return repairCaption(state, aftermath, extras) ?? extras.newReplica ?? null;
}

/** Offers a caption during a long wait and at its outcome, and a mention of a repair for any other. */
export function consequenceOffers(state: SandboxState, extras: Extras): readonly Offer[] {
  const { aftermath, waitContext } = state;
  if (!aftermath) return [];
  const yieldsTo = waitContext.request === 'repair' ? [] : (['commits-lost'] as const);
  const own = ownCaption(state, aftermath, extras);
  const meanwhile = describeMeanwhile(state, aftermath);
  return [
    own && { rank: 'consequence', caption: withFacts(own, 'background-work'), yieldsTo },
    !!meanwhile && {
      text: `Meanwhile, ${meanwhile}.`,
      facts: ['background-work'],
      yieldsTo: [...yieldsTo, 'repair', 'picked-group'],
    },
  ];
}
