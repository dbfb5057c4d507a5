import { expect, it } from 'vitest';
import {
  ACTION_PROVIDERS,
  describeActWithTime,
  timelineFlagText,
} from '../../scenario/acts/acts.ts';
import {
  actAt,
  idleConfig,
  TestCluster,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { diagnose } from '../../status/cluster/diagnose.ts';
import { remedyLabel } from './remedy.ts';

const KILL = ['Kill', 'killed'] as const;
const RESTART = ['Restart', 'restarted'] as const;

/** Returns the verb for a fault or its reversal, as a command and as a past participle. */
function verbOf(act: Act): readonly [command: string, past: string] | null {
  switch (act.op) {
    case 'crash':
    case 'crash-zone':
      return KILL;
    case 'restore':
    case 'restore-zone':
      return RESTART;
    case 'control':
      return act.on ? RESTART : KILL;
    case 'isolate':
    case 'isolate-zone':
    case 'partition':
      return act.on ? ['Partition', 'partitioned'] : ['Reconnect', 'reconnected'];
    case 'slow':
      return act.on ? ['Slow down', 'slowed down'] : ['Restore speed', 'restored'];
    case 'lose':
      return ['Destroy', 'destroyed'];
    default:
      return null;
  }
}

const CONFIG = idleConfig();
const NETWORK = new TestCluster(CONFIG).kernel.network;
const viewAfter = (...acts: readonly Act[]): ClusterView =>
  buildClusterView(
    new TestCluster(
      CONFIG,
      acts.map((act) => actAt(1, act)),
    ).runTo(2).kernel,
  );

/** Returns every action that the menus or the cluster's status offer, with its labels. */
function offeredIn(view: ClusterView): readonly { act: Act; labels: readonly string[] }[] {
  const actions = ACTION_PROVIDERS.flatMap((offer) =>
    ['A1', 'W', 'A'].map((id) => offer.action(view, id)),
  );
  const suggestion = diagnose(view, NETWORK).remedy.action;
  return [
    ...actions.flatMap((action) =>
      action?.act
        ? [{ act: action.act, labels: [action.title, action.shortTitle ?? action.title] }]
        : [],
    ),
    ...(suggestion ? [{ act: suggestion.act, labels: [remedyLabel(suggestion)] }] : []),
  ];
}

it('an action has the same verb in menus, captions, toasts and timeline flags', () => {
  const healthy = offeredIn(viewAfter());
  const faults = healthy.filter(({ act }) => verbOf(act));
  const commands = new Set<string>();
  for (const { act, labels } of [
    ...healthy,
    ...faults.flatMap(({ act }) => offeredIn(viewAfter(act))),
  ]) {
    const [command, past] = verbOf(act) ?? [];
    if (!command) continue;
    commands.add(command);
    for (const label of labels) expect(label).toMatch(new RegExp(`^${command}\\b`));
    for (const text of [timelineFlagText(act), describeActWithTime(act, 0, 'W')])
      expect(text).toContain(past);
  }
  expect([...commands].sort()).toEqual([
    'Destroy',
    'Kill',
    'Partition',
    'Reconnect',
    'Restart',
    'Restore speed',
    'Slow down',
  ]);
});
