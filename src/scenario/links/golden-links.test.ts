import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isRecord } from '../../base/json-values.ts';
import { PRESETS } from '../presets.ts';
import { decodeLink } from './link.ts';
import type { LinkContent } from './payload.ts';

interface Golden {
  readonly says: string;
  readonly link: string;
  readonly value: { readonly run: { readonly scenario: { readonly id: string } } };
}

const golden: readonly Golden[] = JSON.parse(
  readFileSync('src/scenario/links/golden-links.json', 'utf8'),
);

/** Serializes to JSON with sorted keys, so that equal values produce equal strings. */
const canonicalJson = (value: unknown): string =>
  JSON.stringify(value, (_, field: unknown) =>
    isRecord(field) ? Object.fromEntries(Object.entries(field).sort()) : field,
  );

/** Returns a link's content with its large volume definition replaced by a hash. */
function withHashedVolume({ run, ...rest }: LinkContent): object {
  const { scenario, seed, interventions } = run;
  const { volume, ...config } = scenario.config;
  const hash = createHash('sha256').update(canonicalJson(volume)).digest('hex').slice(0, 16);
  return { ...rest, run: { scenario: { ...scenario, config, volume: hash }, seed, interventions } };
}

function decodeGoldenLink(link: string): object {
  const opened = decodeLink(link);
  if (!opened.ok) throw new Error(opened.problem);
  expect(opened.value.adjusted).toEqual([]);
  return withHashedVolume(opened.value.link);
}

// Use a partial match, because a decoded link also contains any settings that were added to its
// preset after the link was created.
it.each(golden)('the golden link "$says" decodes to its original value', ({ link, value }) => {
  expect(decodeGoldenLink(link)).toMatchObject(value);
});

it('every preset is pinned by a golden link', () => {
  const pinnedIds = golden.map(({ value }) => value.run.scenario.id);
  expect(PRESETS.map(({ id }) => id).filter((id) => !pinnedIds.includes(id))).toEqual([]);
});
