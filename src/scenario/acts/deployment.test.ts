import { describe, expect, it } from 'vitest';
import { spec } from '../../sim/aurora/deployment/deployment.testkit.ts';
import { actAt } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { DEFAULT_APPLICATION } from '../../sim/aurora/settings/application-config.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../../sim/aurora/settings/deployment.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { parseScenarioFile, serializeScenarioFile } from '../files/file.ts';
import { DEFAULT_LINK, decodeLink, encodeLink } from '../links/link.ts';
import { createWorld } from '../open.ts';
import { DEFAULT_RUN } from '../presets.ts';
import { presetConfig, reconfigureRun } from '../reconfigure.ts';
import type { Run } from '../run.ts';
import { participantDeclarations } from '../sequence/participants.ts';
import { ACTION_PROVIDERS } from './acts.ts';

const deployment = { ...DEFAULT_DEPLOYMENT_TUNING, instances: [spec('C', 2), spec('C', 0)] };
const application = DEFAULT_APPLICATION;
const ACTS: readonly Act[] = [
  { op: 'add-instance', az: 'B', tier: 0, size: 'r6g.4xlarge' },
  { op: 'add-instance', az: 'B', size: 't3.small' },
  { op: 'set-tier', target: 'W', tier: 15 },
  { op: 'remove-instance', target: 'R1' },
];

const runWith = (changes: Partial<ClusterConfig>, acts: readonly Act[] = []): Run => ({
  ...DEFAULT_RUN,
  scenario: { ...DEFAULT_RUN.scenario, config: { ...DEFAULT_RUN.scenario.config, ...changes } },
  interventions: acts.map((act, i) => actAt(i + 1, act)),
});
const viaLink = (run: Run) => decodeLink(encodeLink({ ...DEFAULT_LINK, run }));

describe('a run with a deployment and an application', () => {
  const run = runWith({ deployment, application }, [...ACTS, { op: 'add-instance', az: 'A' }]);

  it('survives a link, a file and a reset of the settings', () => {
    const results = [
      viaLink(run),
      parseScenarioFile(serializeScenarioFile(run)),
      reconfigureRun(run, presetConfig(run)),
    ] as const;
    const [link, file, reset] = results;
    expect(link.ok && link.value.link.run).toEqual(run);
    expect(file.ok && file.value.run).toEqual(run);
    expect(reset.ok && reset.value.value).toEqual(run);
  });

  it.each([{ deployment }, { application }])('is refused by an older engine version', (changes) => {
    const problem = expect.stringContaining(
      `"${Object.keys(changes)[0]}" needs engine version 7 or later, but the run uses version 6.`,
    );
    const old = runWith({ ...changes, engine: 6 });
    expect(viaLink(old)).toEqual({ ok: false, problem });
    expect(parseScenarioFile(serializeScenarioFile(old))).toEqual({ ok: false, problem });
  });

  it('says so if it lists more instances than "replicas" allows', () => {
    expect(
      parseScenarioFile(serializeScenarioFile(runWith({ deployment, replicas: 0 }))),
    ).toMatchObject({
      value: { adjusted: [expect.stringContaining('lists 2 instances, but "replicas" is 0')] },
    });
  });

  it('draws its instances in their zones in a sequence diagram', () => {
    expect(participantDeclarations(['W', 'R1'], { deployment })).toEqual([
      'box transparent Availability Zone C',
      'participant W',
      'participant R1',
      'end',
    ]);
  });
});

describe('the acts of a deployment', () => {
  it.each(ACTS)('are refused without one: %j', (act) => {
    expect(viaLink(runWith({}, [act]))).toEqual({
      ok: false,
      problem: expect.stringContaining('needs a "deployment"'),
    });
  });

  it('cannot carry an identifier as a size', () => {
    expect(
      viaLink(runWith({ deployment }, [{ op: 'add-instance', az: 'A', size: 'prod-orders' }])).ok,
    ).toBe(false);
  });

  it('are offered only with one', () => {
    const offered = (changes: Partial<ClusterConfig>, id: string) => {
      const view = buildClusterView(createWorld(runWith(changes)));
      return ACTION_PROVIDERS.filter((provider) =>
        /^(remove-instance|set-tier)/.test(provider.id),
      ).flatMap((provider) => {
        const action = provider.action(view, id);
        return action ? [action.reason ?? action.title] : [];
      });
    };
    expect(offered({}, 'R1')).toEqual([]);
    expect(offered({ deployment }, 'R1')).toEqual([
      'Delete R1',
      'Move R1 to promotion tier 1',
      'Move R1 to promotion tier 15',
    ]);
    expect(offered({ deployment, replicas: 0 }, 'W')[0]).toBe(
      'No replica is available to replace the writer.',
    );
  });
});
