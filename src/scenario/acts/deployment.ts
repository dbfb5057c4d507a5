import { DEFAULT_TIER, MAX_TIER } from '../../sim/aurora/settings/deployment.ts';
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { findInstanceView } from '../../status/components/nodes.ts';
import {
  type ActDefinitions,
  type Action,
  type ActionProvider,
  createAction,
} from './act-definition.ts';
import { currentDisplayName } from './current-name.ts';
import { controlPlaneDownReason, whyCannotRemoveInstance } from './preconditions.ts';

/** Returns an instance if the scenario has a deployment, without which it has no size. */
function findDeployedInstance(view: ClusterView, id: string): InstanceView | undefined {
  const instance = findInstanceView(view, id);
  return instance?.size === undefined ? undefined : instance;
}

function removeInstanceAction(view: ClusterView, id: string): Action | null {
  if (!findDeployedInstance(view, id)) return null;
  return createAction({
    title: `Delete ${currentDisplayName(view, id)}`,
    act: { op: 'remove-instance', target: id },
    reason: whyCannotRemoveInstance(view, id),
    shortTitle: 'Delete instance',
    description:
      id === view.endpoint.writer
        ? 'A failover promotes a replica first.'
        : 'Its connections drop. The data stays in the shared volume.',
  });
}

const setTierProvider = (tier: number, meaning: string): ActionProvider => ({
  id: `set-tier-${tier}`,
  group: 'Change',
  targets: ['instance'],
  action(view: ClusterView, id: string) {
    const instance = findDeployedInstance(view, id);
    if (!instance || instance.tier === tier) return null;
    const title = `Move ${currentDisplayName(view, id)} to promotion tier ${tier}`;
    return createAction({
      title,
      act: { op: 'set-tier', target: id, tier },
      reason: controlPlaneDownReason(view),
      shortTitle: `Move to tier ${tier}`,
      description: `Tier ${tier} is ${meaning}. Changing a tier causes no failover.`,
    });
  },
});

/** Acts that apply only to a scenario with a deployment. */
export const DEPLOYMENT_ACTS = {
  'remove-instance': {
    fields: { target: ['instance'] },
    describe: ({ target }, nameOf) => `Deletion of ${nameOf(target)} requested`,
    flagText: ({ target }) => `delete ${target}`,
    providers: [
      {
        id: 'remove-instance',
        group: 'Change',
        targets: ['instance'],
        action: removeInstanceAction,
      },
    ],
  },
  'set-tier': {
    fields: { target: ['instance'], tier: { min: 0, max: MAX_TIER } },
    describe: ({ target, tier }, nameOf) => `${nameOf(target)} moved to promotion tier ${tier}`,
    flagText: ({ target, tier }) => `${target} tier ${tier}`,
    providers: [
      setTierProvider(0, 'promoted first'),
      setTierProvider(DEFAULT_TIER, 'the default'),
      setTierProvider(MAX_TIER, 'promoted last'),
    ],
  },
} satisfies Partial<ActDefinitions>;
