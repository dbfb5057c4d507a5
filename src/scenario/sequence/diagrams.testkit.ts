import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { DemonstrationRunner } from '../demonstrations/demonstration.testkit.ts';
import { insertOrderStatement, sqlAct, userSessionId } from '../demonstrations/demonstration.ts';
import { DEMONSTRATIONS } from '../demonstrations/demonstrations.ts';
import { findPresetRun } from '../preset-run.ts';
import { PRESETS } from '../presets.ts';
import { buildSequenceDiagram, type SequenceDiagramScope } from './sequence.ts';

export const SAMPLE_LINK = '#v1.d.abc-_&t=12.850ms';

/** The IDs of all demonstrations and presets that the diagram tests cover. */
export const RUN_IDS: readonly string[] = [
  ...new Set([
    ...DEMONSTRATIONS.map(({ scenario }) => scenario.id),
    ...PRESETS.map(({ id }) => id),
  ]),
];

/**
 * Runs a preset until 20 ms after the position at which it opens. The returned time range starts 25
 * ms before that position.
 */
export function runPastOpeningPosition(id: string): {
  readonly runner: DemonstrationRunner;
  readonly fromUs: number;
  readonly toUs: number;
} {
  const at = findPresetRun(id)?.at.timeUs ?? 0;
  const toUs = at + millis(20);
  const runner = new DemonstrationRunner(id).runToMs(toUs / 1_000);
  return { runner, fromUs: Math.max(0, at - millis(25)), toUs };
}

/** Strings that Mermaid would interpret as syntax, styles or formulas if they were not escaped. */
export const MERMAID_INJECTION_STRINGS: readonly string[] = [
  "INSERT INTO shop.orders VALUES (1, 'end; %%{init: {}}%% #35; <br/> <script>&lt;&amp;')",
  'wrap: the END of style fill:#fff; classDef a:#b;',
  '$$x^2$$ "quoted" `ticks` [box] {braces} (brackets) a->>b: c + - ~~~',
];

/** Returns a run whose title and SQL statements contain Mermaid injection attempts. */
export function runWithInjectionStrings(): DemonstrationRunner {
  const { run } = new DemonstrationRunner('quiet');
  const interventions = MERMAID_INJECTION_STRINGS.map((text, i) => ({
    at: endOfInstant(millis(i + 1)),
    act: {
      ...sqlAct(userSessionId(i + 1), 'cluster', insertOrderStatement(9_000 + i, text)),
      text,
    },
  }));
  const title = 'two\nlines %%{init: {"theme": "dark"}}%% end; <br/>';
  return new DemonstrationRunner('quiet', {
    scenario: { ...run.scenario, title },
    interventions,
  }).runToMs(20);
}

export function buildDiagramOrThrow(
  runner: DemonstrationRunner,
  scope: SequenceDiagramScope,
): string {
  const diagram = buildSequenceDiagram(runner.events, runner.run, SAMPLE_LINK, scope);
  if (!diagram.ok) throw new Error(diagram.problem);
  return diagram.value;
}
