import { assert, expect, it } from 'vitest';
import { deriveClusterModel } from '../../analysis/cluster/cluster-model.ts';
import { sandboxCaption } from '../../app/sandbox/sandbox-caption.ts';
import { describeClusterStatus } from '../../lessons/captions/cluster/cluster-status.ts';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import {
  actAt,
  idleConfig,
  TestCluster,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { diagnose } from '../../status/cluster/diagnose.ts';
import type { Caption } from '../../text/caption.ts';

const kill = (ms: number, target: string) => actAt(ms, { op: 'crash', target });

/** Returns a caption's ID, and the replicas and new instances that its words name. */
const summarize = ({ id, headline, detail }: Caption): string =>
  [id, ...new Set(`${headline} ${detail}`.match(/\b[RW]\d/g)?.sort())].join(' ');

/** Returns the first screen's caption and the lessons' fallback at each of the given times. */
function textsAt(times: readonly number[], replicas: number, acts: readonly Intervention[]) {
  const config = idleConfig({ ...SIX_COPIES_PRESET.config, replicas });
  const cluster = new TestCluster(config, acts);
  return times.flatMap((ms) => {
    const view = buildClusterView(cluster.runTo(ms).kernel);
    const interventions = acts.filter(({ at }) => at.timeUs <= view.timeUs);
    const [group] = view.groups;
    assert(group);
    const diagnosis = diagnose(view, cluster.kernel.network);
    const caption = sandboxCaption({
      view,
      group,
      diagnosis,
      interventions,
    });
    return [caption, describeClusterStatus(view, cluster.kernel.network)].map(
      (text) => `${ms}: ${text ? summarize(text) : 'healthy'}`,
    );
  });
}

it('describes a writer that is recreated in its own zone', () => {
  const acts = [actAt(1_000, { op: 'crash-zone', az: 'A' }), kill(20_000, 'R1')];
  expect(textsAt([21_000, 30_000, 160_000], 1, acts)).toMatchInlineSnapshot(`
    [
      "21000: cluster.writer-away",
      "21000: cluster.writer-away",
      "30000: cluster.writer-away W3",
      "30000: cluster.writer-away W3",
      "160000: cluster.zone-down W3",
      "160000: cluster.zone-down W3",
    ]
  `);
});

it('describes a live instance that replaces one being created', () => {
  const acts = [
    kill(1_000, 'W'),
    kill(21_000, 'R1'),
    actAt(31_000, { op: 'restore', target: 'R1' }),
  ];
  expect(textsAt([31_050, 32_000, 52_000], 1, acts)).toMatchInlineSnapshot(`
    [
      "31050: cluster.target-changed R1 W3",
      "31050: cluster.target-changed R1 W3",
      "32000: cluster.target-changed R1 W3",
      "32000: cluster.target-changed R1 W3",
      "52000: cluster.promoted R1",
      "52000: cluster.replica-away",
    ]
  `);
});

it('describes a recovery that gives way to the next candidate', () => {
  const acts = [
    actAt(0, { op: 'partition', from: ['R1'], to: ['A1', 'A2', 'C1'], on: true }),
    kill(1_000, 'W'),
  ];
  expect([
    ...textsAt([21_000, 42_000], 2, acts),
    ...textsAt([31_000], 1, acts),
  ]).toMatchInlineSnapshot(`
    [
      "21000: cluster.recovery-cut-off R1",
      "21000: cluster.recovery-cut-off R1",
      "42000: cluster.promoted R2",
      "42000: cluster.replica-away",
      "31000: cluster.recovery-cut-off R1 W2",
      "31000: cluster.recovery-cut-off R1 W2",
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
