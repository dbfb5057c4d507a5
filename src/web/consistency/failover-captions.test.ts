import { assert, expect, it } from 'vitest';
import { deriveClusterModel } from '../../analysis/cluster-model/cluster-model.ts';
import { groupQuorumStatus } from '../../analysis/history/group-status.ts';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import {
  actAt,
  idleConfig,
  TestCluster,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { describeClusterStatus } from '../../status/cluster/cluster-status.ts';
import { landingCaption } from '../landing/landing-caption.ts';

const kill = (ms: number, target: string) => actAt(ms, { op: 'crash', target });

/** Returns the first screen's caption and the workbench's status at each of the given times. */
function textsAt(times: readonly number[], replicas: number, acts: readonly Intervention[]) {
  const config = idleConfig({ ...SIX_COPIES_PRESET.config, replicas });
  const cluster = new TestCluster(config, acts);
  return times.flatMap((ms) => {
    const view = buildClusterView(cluster.runTo(ms).kernel);
    const interventions = acts.filter(({ at }) => at.timeUs <= view.timeUs);
    const [group] = view.groups;
    assert(group);
    const quorumStatus = groupQuorumStatus(view, group, null);
    const caption = landingCaption({
      view,
      group,
      quorumStatus,
      interventions,
      lostCommitCount: 0,
    });
    return [caption, describeClusterStatus(view, config.detection)].map(
      (text) => `${ms}: ${text ? `${text.headline} ${text.detail}` : 'healthy'}`,
    );
  });
}

it('describes a writer that is recreated in its own zone', () => {
  const acts = [actAt(1_000, { op: 'crash-zone', az: 'A' }), kill(20_000, 'R1')];
  expect(textsAt([21_000, 30_000, 160_000], 1, acts)).toMatchInlineSnapshot(`
    [
      "21000: The writer is down. Storage still has the data. No read replica is available for failover.",
      "21000: No writer is available. Storage still has every committed write.",
      "30000: The writer is down. Storage still has the data. W3 is starting and will become the writer.",
      "30000: W3 is starting. Creating an instance takes much longer than promoting a replica.",
      "160000: Availability Zone A is down: writes continue. Four nodes are up. W3 in AZ B is now the writer.",
      "160000: Writes continue with four segments. W3, the new writer, needs only a write quorum, not every segment.",
    ]
  `);
});

it('describes a live instance that replaces one being created', () => {
  const acts = [
    kill(1_000, 'W'),
    kill(10_000, 'R1'),
    actAt(20_000, { op: 'restore', target: 'R1' }),
  ];
  expect(textsAt([20_050, 21_000, 30_000], 1, acts)).toMatchInlineSnapshot(`
    [
      "20050: R1 is back and will become the writer. It is ready sooner than W3, which is still being created.",
      "20050: No writer: R1 will be promoted. It is ready sooner than W3, which is still being created.",
      "21000: R1 is back and will become the writer. It is ready sooner than W3, which is still being created.",
      "21000: No writer: R1 will be promoted. It is ready sooner than W3, which is still being created.",
      "30000: R1 is now the writer. No commit was lost. No data was copied. This run omits restart and DNS delays. Real failovers are typically under 60 s, often under 30 s (Aurora User Guide).",
      "30000: Writes continue. W3 is starting. Next it asks the control plane for its role: writer or replica.",
    ]
  `);
});

it('describes a recovery that gives way to the next candidate', () => {
  const acts = [
    actAt(0, { op: 'partition', from: ['R1'], to: ['A1', 'A2', 'C1'], on: true }),
    kill(1_000, 'W'),
  ];
  expect([
    ...textsAt([10_000, 20_000], 2, acts),
    ...textsAt([20_000], 1, acts),
  ]).toMatchInlineSnapshot(`
    [
      "10000: R1 cannot reach a write quorum. After a timeout, the control plane tries another instance.",
      "10000: R1 cannot recover: it cannot reach a quorum. After a timeout, the control plane tries another instance.",
      "20000: R2 is now the writer. No commit was lost. No data was copied. This run omits restart and DNS delays. Real failovers are typically under 60 s, often under 30 s (Aurora User Guide).",
      "20000: healthy",
      "20000: R1 cannot reach a write quorum. W2 is being created to replace it.",
      "20000: R1 cannot recover: it cannot reach a quorum. W2 is being created to replace it.",
    ]
  `);
});

it('draws an instance as the new writer only until a live one is preferred', () => {
  const acts = [kill(1_000, 'W'), actAt(10_000, { op: 'restore', target: 'W' })];
  const cluster = new TestCluster(idleConfig({ ...SIX_COPIES_PRESET.config, replicas: 0 }), acts);
  const roles = [9_000, 10_500].map((ms) => {
    const view = buildClusterView(cluster.runTo(ms).kernel);
    const { zones } = deriveClusterModel({
      view,
      group: view.groups[0]!,
      write: null,
      page: null,
      eventsNewestFirst: () => [],
      inspect: (read) => read(cluster.kernel),
    });
    const newest = view.instances.at(-1)?.id;
    return zones.flatMap(({ instances }) => instances).find(({ id }) => id === newest)?.role;
  });
  expect(roles).toEqual(['New writer', 'Read replica']);
});
