import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ImportedCluster } from './cluster.ts';
import { applyFix, listFindings } from './findings.ts';
import { describeCluster, importOne } from './import/import.testkit.ts';
import { SAMPLE_OUTPUTS } from './samples.ts';

const idsOf = (cluster: ImportedCluster) => listFindings(cluster).map(({ id }) => id);
const clusterOf = (...specs: string[]) => importOne(...describeCluster(specs));

describe('findings', () => {
  it.each([
    [
      'three-tiers',
      'smaller-first-in-line',
      'R2 in tier 15',
      'aws rds modify-db-instance --db-instance-identifier orders-prod-reports --promotion-tier 15 --region eu-west-1',
    ],
    [
      'single',
      'single-instance',
      'a reader in AZ A',
      'aws rds create-db-instance --db-cluster-identifier wiki-prod --db-instance-identifier wiki-prod-reader-1 --engine aurora-mysql --db-instance-class db.t4g.medium --availability-zone us-east-2a --promotion-tier 1 --db-parameter-group-name default.aurora-mysql8.0 --no-publicly-accessible --ca-certificate-identifier rds-ca-rsa2048-g1 --auto-minor-version-upgrade --region us-east-2',
    ],
    [
      'one-zone',
      'one-zone',
      'a reader in AZ A',
      expect.stringContaining('--availability-zone us-east-1a'),
    ],
  ] as const)('of the %s sample: %s', (name, id, change, command) => {
    const { clusters, instances } = SAMPLE_OUTPUTS[name];
    expect(listFindings(importOne(clusters, instances))).toMatchObject([
      { id, fix: { change, command } },
    ]);
  });

  it.each([
    [['a 1 r6g.xlarge', 'b 1 r6g.xlarge', 'c 1 r6g.large'], []],
    [['a 1 r6g.large', 'b 0 r6g.xlarge'], []],
    [['a 1 r6g.xlarge', 'b 1 r7g.xlarge'], []],
    [['a 1 r6g.large', 'b 1 t4g.large'], ['smaller-first-in-line']],
    [
      ['a 1 r6g.xlarge', 'a 1 r6g.large'],
      ['one-zone', 'smaller-first-in-line'],
    ],
    [['a 1 r6g.large', 'b 1 r6g.large failed'], ['single-instance']],
  ])('of %j are %j', (specs, ids) => {
    expect(idsOf(clusterOf(...specs))).toEqual(ids);
  });

  it('mention a tie', () => {
    const cluster = clusterOf('a 1 r6g.xlarge', 'b 0 r6g.large', 'c 0 r7g.large', 'c 1 r6g.xlarge');
    expect(listFindings(cluster)).toMatchObject([
      {
        detail:
          "R1 and R2 are tied, so either may be promoted, with 2 vCPUs instead of the writer's 4.",
        fix: { change: 'R3 in tier 0' },
      },
    ]);
  });

  it.each([
    [['a 1 r6g.xlarge', 'b 1 r6g.large'], 'R2 as r6g.xlarge'],
    [['a 0 r6g.xlarge', 'b 1 r6g.large', 'c 2 r6g.xlarge'], 'R2 in tier 15'],
  ])("cover the loss of the writer's zone, given the readers %j", (readers, change) => {
    expect(listFindings(clusterOf('a 1 r6g.xlarge', ...readers))).toMatchObject([
      {
        id: 'smaller-first-in-line',
        headline: "Losing the writer's zone would promote a smaller instance.",
        instances: ['R2'],
        fix: { change },
      },
    ]);
  });

  it('never rest on an assumption', () => {
    const threeTiers = SAMPLE_OUTPUTS['three-tiers'];
    const oneZone = SAMPLE_OUTPUTS['one-zone'];
    const page = JSON.parse(oneZone.instances);
    const spread = ['a 1 r6g.xlarge', 'b 1 r6g.large', 'c 1 r6g.large', 'b 1 r6g.xlarge'];
    const uncertain = [
      [JSON.stringify(describeCluster(spread)).replaceAll('AvailabilityZone', 'AZ')],
      [threeTiers.clusters],
      [threeTiers.instances],
      [oneZone.clusters.replace('"MultiAZ": false,', '')],
      [{ ...page, NextToken: 'more' }],
      [page.DBInstances[0]],
      describeCluster(['a 1 r6g.xlarge', 'b 0 serverless']),
      describeCluster(['a 1 r6g.xlarge', 'b 0 r6g.large', 'c 0 new.class']),
    ];
    for (const inputs of uncertain) expect(idsOf(importOne(...inputs))).toEqual([]);
  });

  it('follow from one output if it states them', () => {
    for (const output of ['clusters', 'instances'] as const) {
      expect(idsOf(importOne(SAMPLE_OUTPUTS['one-zone'][output]))).toEqual(['one-zone']);
      expect(idsOf(importOne(SAMPLE_OUTPUTS.single[output]))).toEqual(['single-instance']);
    }
  });
});

describe('a fix', () => {
  it('removes its finding and adds none', async () => {
    const spec = fc
      .tuple(
        fc.constantFrom(...'aaaaabd'),
        fc.constantFrom(0, 1, 15),
        fc.constantFrom('t4g.medium', 'r6g.large', 'r6g.4xlarge', 'x2g.xlarge', 'serverless'),
      )
      .map((parts) => parts.join(' '));
    const removesFindings = (specs: string[]) => {
      const cluster = clusterOf(...specs);
      for (const { id, fix } of listFindings(cluster)) {
        const fixed = applyFix(cluster, fix);
        const others = idsOf(cluster).filter((other) => other !== id);
        expect(others).toEqual(expect.arrayContaining(idsOf(fixed)));
        expect(fixed.topology.length).toBeLessThanOrEqual(16);
      }
    };
    await fc.assert(fc.property(fc.array(spec, { minLength: 1, maxLength: 5 }), removesFindings), {
      numRuns: 500,
      seed: 1,
      examples: [[Array(16).fill('a 1 r6g.large')]],
    });
  });

  it("puts a large reader first in line outside the writer's zone too", () => {
    const cluster = clusterOf('a 1 r6g.xlarge', 'a 0 r6g.large', 'b 1 r6g.large');
    expect(listFindings(cluster)[0]?.fix).toMatchObject({
      change: 'R2 as r6g.xlarge in tier 0',
      command: expect.stringContaining('--db-instance-class db.r6g.xlarge --promotion-tier 0'),
    });
  });

  it('replaces the reader that is last in line if the cluster is full', () => {
    const specs = Array<string>(16).fill('a 1 r6g.large').with(4, 'a 15 r6g.large');
    expect(listFindings(clusterOf(...specs))[0]?.fix).toMatchObject({
      change: 'R4 in AZ B',
      command: expect.stringMatching(/^aws rds delete-db-instance .*_R4 /),
    });
  });

  const hasShell = process.platform !== 'win32';
  it.runIf(hasShell)('passes an identifier through a shell as one unchanged argument', () => {
    const name = `-a b'$(echo c)"; echo \`d\` *`;
    const cluster = importOne(...describeCluster(['a 1 r6g.xlarge', 'b 1 r6g.large'], {}, name));
    const script = `aws() { printf '%s\\n' "$@"; }; ${listFindings(cluster)[0]?.fix.command}`;
    expect(execFileSync('sh', ['-c', script], { encoding: 'utf8' }).split('\n')).toEqual([
      'rds',
      'modify-db-instance',
      `--db-instance-identifier=${name}-1`,
      '--db-instance-class',
      'db.r6g.xlarge',
      '--region',
      'us-east-1',
      '',
    ]);
  });
});
