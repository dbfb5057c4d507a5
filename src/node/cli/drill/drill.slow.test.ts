import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { describeCluster, importOne } from '../../../analysis/drill/import/import.testkit.ts';
import { SAMPLE_OUTPUTS } from '../../../analysis/drill/samples.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { bundledCliPath } from '../long-running/program.testkit.ts';
import { executeDrillCommand } from './drill.ts';
import { createDrillReport, type DrillReport } from './report.ts';
import { formatDrillTable } from './table.ts';

const folder = mkdtempSync(join(tmpdir(), 'redoscope-drill-'));
afterAll(() => rmSync(folder, { recursive: true }));

function writeInput(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const { clusters, instances } = SAMPLE_OUTPUTS['three-tiers'];
const healthy = JSON.stringify(describeCluster(['a 1 r6g.large', 'b 1 r6g.large']));

describe('redoscope drill', () => {
  beforeAll(() => void bundledCliPath(), 120_000);
  const drill = (input: string, ...args: string[]) =>
    spawnSync(process.execPath, [bundledCliPath(), 'drill', ...args], { input, encoding: 'utf8' });

  it('exits with 1 for a finding, and keeps identifiers out of the links', () => {
    const withCanaries = (text: string) =>
      text.replaceAll('orders', 'canary').replaceAll('eu-west', 'canary-region');
    const file = writeInput(
      'utf-16.json',
      Buffer.from(`\ufeff${withCanaries(instances)}`, 'utf16le'),
    );
    const { status, stdout } = drill(withCanaries(clusters), file, '-');
    const report: DrillReport = JSON.parse(stdout);
    expect(status).toBe(1);
    expect(report.findings).toMatchObject([{ instances: ['canary-prod-reports'] }]);
    expect(report.drills[0]).toMatchObject({
      fault: 'writer-crash',
      promoted: 'canary-prod-reports',
      writeOutageMs: expect.any(Number),
      lostCommits: 0,
    });
    for (const { link } of report.drills) {
      const decoded = JSON.stringify(decodeLink(link));
      expect(decoded).toContain('r6g.2xlarge');
      expect(decoded).not.toMatch(/canary|123456789012/i);
    }
  }, 60_000);

  it('drills the chosen cluster, and exits with 0 if it has no finding', () => {
    const { status, stdout } = drill(clusters + healthy, '-', '--cluster', 'SHOP', '--table');
    expect(status).toBe(0);
    expect(stdout).toContain('No findings.');
    expect(stdout).toMatch(/Zone A is lost \(us-east-1a\) +shop-1/);
    expect(stdout).toMatch(/\(simulated\).*\nThe writer crashes +shop-1 +\d+ s +0 +Typically/);
  }, 60_000);

  it('exits with 2 for input that it cannot use', () => {
    expect(drill('DBClusters:\n- Engine: aurora-mysql\n', '-')).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining('Standard input: This is YAML'),
    });
  });

  it('exits with 2 for a template, even beside a valid output', () => {
    const template = writeInput('stack.yaml', 'Resources:\n  Db:\n    Type: AWS::RDS::DBCluster\n');
    expect(drill(healthy, '-', template)).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining('stack.yaml: This is a CloudFormation template'),
    });
  });
});

describe('the input of a drill', () => {
  const v1 = JSON.stringify(describeCluster([], { EngineMode: 'serverless' }, 'old'));
  const several = writeInput('several.json', clusters + healthy + v1);

  it.each([
    [several, null, 'Choose one with --cluster ID: orders-prod, shop.'],
    [several, 'blog', 'no cluster named "blog". It has: orders-prod, shop.'],
    [
      writeInput('regions.json', clusters + clusters.replaceAll('eu-west', 'us-east')),
      'orders-prod',
      'ID@REGION: orders-prod@eu-west-1, orders-prod@us-east-1.',
    ],
    [several, 'old', 'Serverless v1'],
    [writeInput('large.json', ' '.repeat(5_000_000)), null, 'larger than 4 MB'],
    [join(folder, 'absent.json'), null, 'no such file'],
    [folder, null, 'directory'],
  ])('is refused with its cause (%#)', async (file, cluster, cause) => {
    expect(
      await executeDrillCommand({ name: 'drill', files: [file], ...(cluster && { cluster }) }),
    ).toEqual({
      ok: false,
      problem: expect.stringContaining(cause),
    });
  });
});

it('names the undecided checks, and the input that would decide them', () => {
  const report = createDrillReport(importOne(instances), []);
  expect(report).toMatchObject({
    verdict: 'undecided',
    findings: [],
    undecided: [
      { id: 'smaller-first-in-line', needs: [expect.stringContaining('describe-db-clusters')] },
    ],
  });
  const table = formatDrillTable(report);
  expect(table).toMatch(/^Cluster .*\n\nUndecided .*smaller instance\.\n.*describe-db-clusters/);
  expect(table).not.toContain('No findings');
}, 60_000);

it('says when a change takes effect, and never applies the deferred ones', () => {
  const cluster = importOne(...describeCluster(['a 1 r6g.xlarge', 'b 1 r6g.large']));
  const table = formatDrillTable(createDrillReport(cluster, []));
  expect(table).toMatch(/Fix: aws rds modify-db-instance .*\n.*next maintenance window/);
  expect(table).not.toContain('--apply-immediately');
}, 60_000);

it('prints assumptions, ties and unrecovered drills, but no control characters', () => {
  const [output] = describeCluster(Array(3).fill('a 1 r6g.large'), {}, 'x\x1b[2J\n\u202e$&');
  const table = formatDrillTable(createDrillReport(importOne(output), []));
  expect(table).toContain('Cluster x\ufffd[2J\ufffd\ufffd$&\n');
  expect(table.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
  expect(table).toMatch(/Zone A is lost +none left +NOT RECOVERED after 180 s/);
  expect(table).toContain('either may be promoted');
  expect(table).toContain('r6g.large (assumed)');
  expect(table).toContain('aws rds describe-db-instances');
}, 60_000);
