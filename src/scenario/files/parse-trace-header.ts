import * as v from 'valibot';
import { ok, type Result } from '../../sim/engine/result.ts';
import { DEFAULT_RUN, findPreset } from '../presets.ts';
import { nonNegativeInteger } from '../statements/value-schema.ts';
import { type LoadedRun, validateRun } from '../validate-run.ts';
import { validateWithSchema } from '../validation.ts';
import { parseLenientJson } from './lenient-json.ts';
import { TRACE_FORMAT } from './trace.ts';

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

/** Parses the run from the first line of a trace. Returns null if the text is not a trace. */
export function parseTraceHeader(text: string): Result<LoadedRun> | null {
  const [line = ''] = text.trimStart().split('\n', 1);
  const data = line.includes(`"${TRACE_FORMAT}"`) ? parseLenientJson(line) : null;
  if (!data?.ok) return null;
  const header = validateWithSchema(headerSchema, data.value, 'The trace');
  if (!header.ok) return header;
  const { engine: engineVersion, scenario, seed, interventions } = header.value.value;
  const { config, ...metadata } = scenario;
  const { engine: _, ...changes } = config;
  const preset = findPreset(metadata.id) ? metadata.id : DEFAULT_RUN.scenario.id;
  const run = validateRun({ preset, metadata, changes, engineVersion, seed, interventions });
  return run.ok
    ? ok({ run: run.value.value, adjusted: run.value.adjustments, madeWith: engineVersion })
    : run;
}
