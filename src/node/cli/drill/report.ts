/** Builds the output of `redoscope drill`. Its keys are public. */
import {
  type ImportedCluster,
  instanceIdAt,
  nameByIdentifier,
} from '../../../analysis/drill/cluster.ts';
import { runDrills } from '../../../analysis/drill/drill-runner.ts';
import { DRILL_TIMING_NOTE, listDrills } from '../../../analysis/drill/drills.ts';
import { listFindings } from '../../../analysis/drill/findings.ts';
import { describeOmissions, describeTiming } from '../../../analysis/drill/fix-commands.ts';
import type { SkippedDatabase } from '../../../analysis/drill/import/import-clusters.ts';
import { encodeDrillLink, packAssumedFacts } from '../../../analysis/drill/links.ts';
import { listUndecided } from '../../../analysis/drill/undecided.ts';
import { createProgressPrinter } from '../long-running/progress.ts';

export type DrillReport = ReturnType<typeof createDrillReport>;

export function createDrillReport(cluster: ImportedCluster, skipped: readonly SkippedDatabase[]) {
  const { topology, names } = cluster;
  const identifierOf = nameByIdentifier(names.instances);
  const findings = listFindings(cluster, identifierOf);
  const undecided = listUndecided(cluster);
  const verdictWithoutFindings = undecided.length > 0 ? 'undecided' : 'clear';
  const results = runDrills(listDrills(topology), createProgressPrinter());
  return {
    cluster: names.cluster,
    region: (names.hasNamesake && names.region) || null,
    verdict: findings.length > 0 ? 'weak' : verdictWithoutFindings,
    findings: findings.map(({ id, headline, detail, instances, fix }) => ({
      id,
      message: `${headline} ${detail}`,
      instances: instances.map(identifierOf),
      fixCommand: fix.command,
      fixOmissions: describeOmissions(cluster, fix.command),
      fixTiming: describeTiming(fix.command),
    })),
    undecided,
    drills: results.map(({ drill, run, promoted, ...result }) => ({
      fault: drill.fault,
      title: drill.title,
      zone: drill.az && (names.zones[drill.az] ?? null),
      promoted: promoted && identifierOf(promoted),
      candidates: drill.candidates.map(identifierOf),
      writeOutageMs: result.writeOutageMs,
      recovered: result.recovered,
      lostCommits: result.lostCommits,
      published: drill.published,
      link: encodeDrillLink(run, packAssumedFacts(cluster)),
    })),
    instances: topology.map(({ az, tier, size }, index) => ({
      id: instanceIdAt(index),
      identifier: identifierOf(instanceIdAt(index)),
      az,
      zone: names.zones[az] ?? null,
      tier,
      size,
      isSizeAssumed: cluster.assumed.sizes.includes(instanceIdAt(index)),
    })),
    assumptions: cluster.assumptions,
    missingCommands: cluster.missingCommands,
    skipped,
    timing: DRILL_TIMING_NOTE,
  };
}
