import type { Stage, StageResult } from './stage.ts';

/**
 * Starts each stage as soon as those that it waits for have ended. A failure stops only the stages
 * that need the failed one. A stage can wait only for those listed before it. If it needs any other,
 * the result in `earlier` counts, and without one the user is trusted to have run that stage.
 */
export function runStages(
  stages: readonly Stage[],
  execute: (stage: Stage) => Promise<StageResult>,
  earlier: readonly StageResult[] = [],
): Promise<StageResult[]> {
  const started = new Map<string, Promise<StageResult>>();
  const resultOf = ({ name }: Stage) =>
    started.get(name) ?? earlier.find((result) => result.name === name);

  async function runWhenReady(stage: Stage): Promise<StageResult> {
    const { name, command, needs = [], after = [] } = stage;
    const [needed] = await Promise.all([Promise.all(needs.map(resultOf)), ...after.map(resultOf)]);
    const details = needed.flatMap((result) =>
      result && result.status !== 'passed' ? [`Needs “${result.name}”.`] : [],
    );
    if (details.length === 0) return execute(stage);
    return { name, status: 'not run', seconds: 0, details, rerun: command };
  }

  for (const stage of stages) started.set(stage.name, runWhenReady(stage));
  return Promise.all(started.values());
}
