import type { ImportedCluster, Topology } from '../../analysis/drill/cluster.ts';
import { DrillRunner } from '../../analysis/drill/drill-runner.ts';
import { createClusterRun, type Drill, listDrills } from '../../analysis/drill/drills.ts';
import {
  applyFix,
  type Finding,
  type FindingFix,
  listFindings,
} from '../../analysis/drill/findings.ts';
import { clusterFromLink, encodeReportLink, packAssumedFacts } from '../../analysis/drill/links.ts';
import { listUndecided, type UndecidedCheck } from '../../analysis/drill/undecided.ts';
import { EVENTS_PER_CLOCK_CHECK, type TimeSlice } from '../../app/clock/sliced-task.ts';
import { deepEqual } from '../../base/json-values.ts';
import { restoreAssumedFacts } from '../../lessons/released/drill-facts.ts';

/** The findings and drills of one cluster. The drills advance only while the report is on screen. */
export class Report {
  readonly cluster: ImportedCluster;
  /** The report on the cluster before any fix, or null if this is that report. */
  readonly original: Report | null;
  /** The fixes that lead from the original cluster to this one, in order. */
  readonly fixes: readonly FindingFix[];
  readonly findings: readonly Finding[];
  readonly undecided: readonly UndecidedCheck[];
  readonly drills: readonly Drill[];
  readonly runner: DrillRunner;

  constructor(
    cluster: ImportedCluster,
    original: Report | null = null,
    fixes: readonly FindingFix[] = [],
  ) {
    this.cluster = cluster;
    this.original = original;
    this.fixes = fixes;
    this.findings = listFindings(cluster);
    this.undecided = listUndecided(cluster);
    this.drills = listDrills(cluster.topology);
    this.runner = new DrillRunner(this.drills);
  }

  get isComplete(): boolean {
    return this.runner.results.length === this.drills.length;
  }

  /** The URL fragment that rebuilds this report without the user's names. */
  get link(): string {
    const { cluster } = this;
    return encodeReportLink(createClusterRun(cluster.topology), packAssumedFacts(cluster));
  }

  /** Simulates for one time slice. The original comes first, because each row is compared with it. */
  advance(slice: TimeSlice): void {
    const { runner } = this.original?.isComplete === false ? this.original : this;
    slice.start();
    while (!runner.advance(EVENTS_PER_CLOCK_CHECK) && !slice.isExpired());
  }

  withFix(fix: FindingFix): Report {
    return new Report(applyFix(this.cluster, fix), this.original ?? this, [...this.fixes, fix]);
  }
}

/**
 * The reports of this visit. The URL holds only an anonymous topology, so this list is what restores
 * the user's names after Watch or the Back button. It is never stored.
 */
export class ReportList {
  /** Newest first. */
  #reports: readonly Report[] = [];

  add(report: Report): void {
    this.#reports = [report, ...this.#reports.filter((each) => each !== report)];
  }

  /** Returns the newest report that a link describes, or else a new, anonymous one. */
  find(topology: Topology, assumedFlags: readonly number[]): Report {
    const linked = clusterFromLink(topology, restoreAssumedFacts(topology, assumedFlags));
    const isLinked = ({ cluster }: Report): boolean =>
      deepEqual(cluster.topology, topology) &&
      deepEqual(packAssumedFacts(cluster), packAssumedFacts(linked));
    const report = this.#reports.find(isLinked) ?? new Report(linked);
    this.add(report);
    return report;
  }
}
