import { describe, expect, it } from 'vitest';
import type { ImportedCluster } from '../../analysis/drill/cluster.ts';
import { describeCluster, importOne } from '../../analysis/drill/import/import.testkit.ts';
import { sliderStepsFromLink } from '../../app/url/link-ui.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { Report, ReportList } from './report.ts';
import { displayName, shortenName, summarize } from './report-text.ts';

const importSpecs = (...specs: readonly string[]) => importOne(...describeCluster(specs));
const MIXED = ['a 1 r6g.xlarge', 'b 1 r6g.xlarge', 'c 0 r6g.large'];

function follow(list: ReportList, link: string): Report {
  const decoded = decodeLink(link);
  if (!decoded.ok) throw new Error(decoded.problem);
  const { run, ui } = decoded.value.link;
  return list.find(run.scenario.config.deployment?.instances ?? [], sliderStepsFromLink(ui));
}

function fixFirstFinding(report: Report): Report {
  const [finding] = report.findings;
  if (!finding) throw new Error('The report has no finding');
  return report.withFix(finding.fix);
}

describe('the link of a report', () => {
  it.each<readonly [string, ImportedCluster, number]>([
    ['both outputs', importSpecs(...MIXED), 1],
    ['an assumed writer', importOne(describeCluster(MIXED)[1]), 0],
    ['an assumed size', importSpecs('a 1 r6g.xlarge', 'b 1 serverless'), 0],
    ['16 instances', importSpecs(...Array(15).fill('a 1 r6g.large'), 'a 2 serverless'), 1],
  ])('rebuilds the findings without names, given %s', (_, cluster, count) => {
    const report = new Report(cluster);
    const rebuilt = follow(new ReportList(), report.link);
    expect(rebuilt.findings).toHaveLength(count);
    expect(summarize(rebuilt).detail).toBe(summarize(report).detail);
    expect(rebuilt.cluster).toMatchObject({ topology: cluster.topology, assumed: cluster.assumed });
    expect(JSON.stringify([rebuilt.cluster, rebuilt.findings])).not.toMatch(/shop|us-east/);
  });

  it('leads back to the named report during the same visit', () => {
    const list = new ReportList();
    const original = new Report(importSpecs(...MIXED));
    const fixed = fixFirstFinding(original);
    for (const report of [original, fixed]) list.add(report);
    expect(follow(list, original.link)).toBe(original);
    expect(follow(list, fixed.link)).toBe(fixed);
  });
});

describe('a report', () => {
  it('accumulates fixes, and compares with the original', () => {
    const original = new Report(importSpecs('a 1 r6g.xlarge', 'a 0 r6g.large'));
    const fixed = fixFirstFinding(fixFirstFinding(original));
    expect(fixed.original).toBe(original);
    expect(summarize(fixed).headline).toBe(
      'With a reader in AZ B and R1 in tier 15, no finding remains.',
    );
  });

  it('does not give a replacement the name of the instance that it replaces', () => {
    const fixed = fixFirstFinding(new Report(importSpecs(...Array(16).fill('a 1 r6g.large'))));
    expect(fixed.cluster.names.instances).toMatchObject({ R14: 'shop-14' });
    expect(fixed.cluster.names.instances).not.toHaveProperty('R15');
  });

  it('claims no weaknesses only if nothing was assumed', () => {
    const outputs = describeCluster(['a 1 r6g.large', 'b 1 r6g.large', 'c 1 r6g.large']);
    expect(summarize(new Report(importOne(...outputs)))).toEqual({
      headline: 'No weaknesses found in your topology.',
      detail: expect.stringContaining('R1 and R2 are tied'),
    });
    expect(summarize(new Report(importOne(outputs[0])))).toEqual({
      headline: 'Could not check the readers, the zones, or the failover order.',
      detail: 'Add the full output of "aws rds describe-db-instances --output json".',
    });
  });
});

it('shows names without control characters, and shortens them from the front', () => {
  expect(displayName('a\u202eb')).toBe('a\ufffdb');
  expect(displayName('x'.repeat(1_000))).toHaveLength(81);
  expect(shortenName('orders-prod-12', (text) => text.length <= 8)).toBe('…prod-12');
  expect(shortenName('orders', () => true)).toBe('orders');
});
