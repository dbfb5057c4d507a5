import { compare, PUBLISHED, type SystemComparison } from '../../scenario/comparison/compare.ts';
import {
  type AboutIos,
  aboutIos,
  calibrationOf,
  DECIDES,
} from '../../scenario/comparison/explained.ts';
import { reportingStall } from '../../scenario/links/stall-link.ts';
import type { Run } from '../../scenario/run.ts';
import { ok, type Result } from '../../sim/engine/result.ts';
import { inputFrom } from './input.ts';
import { progressTo } from './long/progress.ts';
import type { CliCommand } from './program.ts';

type CompareCommand = Extract<CliCommand, { readonly name: 'compare' }>;

/** What the two systems did with the same work, beside what was once measured on real ones. */
interface Compared extends SystemComparison {
  readonly decides: string;
  readonly scenario: string;
  readonly seed: number;
  readonly untilUs: number;
  readonly published: typeof PUBLISHED;
  readonly aboutIos: AboutIos;
  readonly calibration: ReturnType<typeof calibrationOf>;
}

interface Finished {
  readonly report: Compared;
  /** What has to be said beside it. */
  readonly remarks: readonly string[];
}

/** Carries a run out on both systems. */
export function compareCommand(command: CompareCommand): Result<Finished> {
  const input = inputFrom(command.input);
  if (!input.ok) return input;
  const { run: inputRun, remarks } = input.value;
  const run: Run = { ...inputRun, seed: command.seed ?? inputRun.seed };
  const untilUs = command.untilUs ?? run.scenario.lengthUs;
  const { id: scenario } = run.scenario;
  const { seed } = run;
  const passed = progressTo(() => untilUs);
  const report = {
    decides: DECIDES,
    scenario,
    seed,
    untilUs,
    ...reportingStall(run, () => compare(run, untilUs, passed)),
    published: PUBLISHED,
    aboutIos: aboutIos(run.scenario.config.engine),
    calibration: calibrationOf(run.scenario.config.engine),
  };
  return ok({ report, remarks });
}
