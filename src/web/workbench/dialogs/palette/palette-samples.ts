import { CODE_SAMPLES } from '../../../../lessons/incidents/code-samples.ts';
import { INCIDENTS } from '../../../../lessons/incidents/incidents.ts';
import { INCIDENT_NAMES } from '../../../../lessons/incidents/names.ts';
import { INCIDENT_SUMMARIES } from '../../../../lessons/incidents/summaries.ts';
import { openSample } from '../../../incidents/chosen-sample.ts';
import type { PaletteEntry } from './palette-entries.ts';

/** Matches the names of settings, such as `pool_pre_ping` and `clusterId`. */
const IDENTIFIER = /\b\w*[a-z][A-Z_]\w+/g;
/** A lesson or a command outranks a sample that matches equally well. */
const SAMPLE_WEIGHT = 0.9;

/** The code samples of the fixes that work, which users find by their driver or a setting. */
export const SAMPLE_DESTINATIONS: readonly PaletteEntry[] = INCIDENT_NAMES.flatMap((name) =>
  INCIDENTS[name].fixes
    .filter(({ resolves }) => resolves)
    .flatMap((fix) =>
      (CODE_SAMPLES[`${name}/${fix.id}`] ?? []).map(({ tool, code, note = '' }) => ({
        id: `sample ${name}/${fix.id} ${tool}`,
        name: `${tool}: ${fix.label}`,
        category: 'code sample',
        description: `Fixes “${INCIDENT_SUMMARIES[name].title}”.`,
        keywords: [...tool.split(' · '), ...new Set(`${code} ${note}`.match(IDENTIFIER))],
        weight: SAMPLE_WEIGHT,
        onSelect: (page) => void openSample(page, name, fix, tool),
      })),
    ),
);
