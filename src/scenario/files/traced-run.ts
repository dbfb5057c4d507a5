import * as v from 'valibot';
import { ok, type Result } from '../../sim/engine/result.ts';
import { checkRun } from '../check-run.ts';
import { DEFAULT_RUN, presetOf } from '../presets.ts';
import { checked } from '../problems.ts';
import type { Run } from '../run.ts';
import { lenientJson } from './lenient-json.ts';
import { TRACE_FORMAT } from './trace.ts';

const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const headerSchema = v.object({
  engine: nonNegativeInteger,
  scenario: v.looseObject({ id: v.string(), config: v.record(v.string(), v.unknown()) }),
  seed: v.number(),
  interventions: v.array(
    v.object({
      at: v.object({ timeUs: nonNegativeInteger, n: nonNegativeInteger }),
      act: v.unknown(),
    }),
  ),
});

interface Traced {
  readonly run: Run;
  readonly adjusted: readonly string[];
  readonly madeWith: number;
}

/** The run that the first line of a trace tells; null for a text that is no trace. */
export function tracedRun(text: string): Result<Traced> | null {
  const [line = ''] = text.trimStart().split('\n', 1);
  const data = line.includes(`"${TRACE_FORMAT}"`) ? lenientJson(line) : null;
  if (!data?.ok) return null;
  const header = checked(headerSchema, data.value, 'The trace');
  if (!header.ok) return header;
  const { engine: madeWith, scenario, seed, interventions } = header.value.value;
  const { config, ...metadata } = scenario;
  const { engine: _, ...changes } = config;
  const preset = presetOf(metadata.id) ? metadata.id : DEFAULT_RUN.scenario.id;
  const run = checkRun({ preset, metadata, changes, madeWith, seed, interventions });
  return run.ok ? ok({ run: run.value.value, adjusted: run.value.adjusted, madeWith }) : run;
}
