import { deepEqual } from '../../base/json-values.ts';
import { billRun } from '../../scenario/cost/run-bill.ts';
import { UsageMeter } from '../../scenario/cost/usage.ts';
import { OLDER_ENGINE_REMARK } from '../../scenario/links/load-warnings.ts';
import { createStallReport } from '../../scenario/links/stall-link.ts';
import { createWorld } from '../../scenario/open.ts';
import { createRedactor } from '../../scenario/redaction/redactor.ts';
import { type Run, withEngine } from '../../scenario/run.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { ok } from '../../sim/engine/result.ts';
import { StallError } from '../../sim/engine/stall.ts';
import { InvariantChecker } from '../../verify/checker.ts';
import { stallToViolation } from '../../verify/stall-violation.ts';
import { defaultEndUs, loadScenarioInput } from './input.ts';
import { createProgressReporter } from './long-running/progress.ts';
import type { CommandNamed } from './program.ts';
import { openTraceFile, type TraceFileWriter } from './trace-file.ts';
import { describeRunFile, stallLinkOrReason } from './user-data/exported-link.ts';

/** The JSON report that the `run` command prints. Its keys are public. */
export type RunReport = ReturnType<typeof simulateRun>['report'];

const VIOLATION_DETAILS_REMARK =
  'The details of the violations may quote your rows. Add them with --include-link.';

export function executeRunCommand(command: CommandNamed<'run'>) {
  const input = loadScenarioInput(command);
  if (!input.ok) return input;
  const { run: inputRun } = input.value;
  const run = command.engine === undefined ? inputRun : withEngine(inputRun, command.engine);
  const untilUs = command.until ?? defaultEndUs(input.value);
  const trace = command.trace === undefined ? ok(null) : openTraceFile(command.trace, run);
  if (!trace.ok) return trace;
  const result = simulateRun(run, untilUs, trace.value, command.engineOnly);
  const { stall, billWarning } = result;
  // A violation may quote the rows that a client read.
  const { message: redact } = createRedactor(run, command.includeLink === true);
  const violations = result.report.violations.map((each) => ({ ...each, says: redact(each.says) }));
  const report = { ...result.report, violations };
  const isRedacted = !deepEqual(violations, result.report.violations);
  const remarks = [
    // The user who names an engine needs no notice about the run's own.
    ...input.value.remarks.filter((each) => !command.engine || each !== OLDER_ENGINE_REMARK),
    ...(trace.value ? describeRunFile('trace', run) : []),
    ...(billWarning ? [billWarning] : []),
    ...(isRedacted ? [VIOLATION_DETAILS_REMARK] : []),
  ];
  if (stall === null) return ok({ report, remarks });
  const { message, link } = createStallReport(stall, run);
  return ok({ report, remarks: [...remarks, message, stallLinkOrReason(link, command)] });
}

function simulateRun(run: Run, untilUs: number, trace: TraceFileWriter | null, engineOnly = false) {
  const startMs = performance.now();
  const world = createWorld(run);
  const checker = engineOnly ? null : new InvariantChecker(world);
  const usage = new UsageMeter();
  const reportProgress = createProgressReporter(() => untilUs);
  let messages = 0;
  let commits = 0;
  let stall: StallError | null = null;
  try {
    for (const event of world.runUntil(untilUs)) {
      // Messages within one host are delivered instantly and never cross the network, so they are
      // not counted.
      messages += event.sent.filter(({ atUs, sentUs }) => atUs > sentUs).length;
      commits += countCommits(event.notes);
      usage.read(event);
      trace?.add(event);
      checker?.observe(event, world);
      reportProgress(event);
    }
  } catch (error) {
    if (!(error instanceof StallError)) throw error;
    stall = error;
  } finally {
    trace?.close();
  }
  checker?.runPeriodicChecks();
  const wallMs = performance.now() - startMs;
  const view = buildClusterView(world);
  const { volume } = view;
  const { bill, instances } = billRun(usage, untilUs, view, run.scenario.config);
  const { standard, optimized } = bill.total;
  const stalls = stall === null ? [] : [stallToViolation(stall, world.count)];
  const report = {
    scenario: run.scenario.id,
    seed: run.seed,
    untilUs,
    events: world.count,
    messages,
    commits,
    vcl: volume.vcl,
    vdl: volume.vdl,
    volumeEpoch: volume.epoch,
    hash: world.hash(),
    billed: {
      writeIos: usage.writeIos,
      readIos: usage.readIos,
      // A month at this rate, at published prices.
      monthInDollars: { standard: roundToCents(standard), optimized: roundToCents(optimized) },
      instanceClasses: instances.classes,
      vcpusNeeded: instances.vcpusNeeded && Math.ceil(instances.vcpusNeeded * 100) / 100,
    },
    violations: [...(checker?.violations ?? []), ...stalls],
    wallMs: Math.round(wallMs * 10) / 10,
    eventsPerSecond: Math.round((world.count * 1_000) / Math.max(wallMs, 1)),
  };
  return { report, stall, billWarning: instances.warning };
}

const countCommits = (notes: readonly AuroraNote[]): number =>
  notes.filter(({ type }) => type === 'commit-returned').length;

const roundToCents = (dollars: number): number => Math.round(dollars * 100) / 100;
