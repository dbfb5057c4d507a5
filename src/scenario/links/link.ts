/**
 * Encodes a run as a URL fragment, such as "#v1.d.abc&t=12.850ms", and decodes it again. Runs are
 * deterministic, so a link needs only the scenario, the seed, the engine version and the user's
 * interventions. The fragment holds a format version, a codec ID, the packed payload and optional
 * playback parameters.
 *
 * `payload.ts` defines the JSON payload, `../packing` compresses it, and `extract-links.ts`
 * recovers links that were escaped or wrapped in transit.
 */

import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import {
  LINK_DAMAGED_MESSAGE,
  LINK_TOO_LARGE_MESSAGE,
  LINK_TRUNCATED_MESSAGE,
  packLinkText,
} from '../packing/pack.ts';
import { findOpening, formatPosition, parsePosition } from '../position.ts';
import { DEFAULT_RUN } from '../presets.ts';
import { endComparison, type Run } from '../run.ts';
import type { LoadedRun } from '../validate-run.ts';
import { findLinkCandidates, MAX_LINK_TEXT_LENGTH } from './extract-links.ts';
import { decodePayload } from './link-body.ts';
import { basePresetOf, type LinkContent, parseLinkPayload, toLinkPayload } from './payload.ts';
import { FORMAT_VERSION } from './versions.ts';

export interface DecodedLink extends Omit<LoadedRun, 'run'> {
  readonly link: LinkContent;
}

/** The content used when the URL has no fragment. */
export const DEFAULT_LINK: LinkContent = {
  run: DEFAULT_RUN,
  at: null,
  play: false,
  title: '',
  ui: {},
};

const NO_LINK_MESSAGE =
  'This is not a link to a run, which would contain "#v1.". Copy the link again from its source.';
const BROWSER_ONLY_MESSAGE = 'Links to questions and chapters open only in a browser.';
export const TOUR_IS_NO_RUN_MESSAGE =
  'This is a tour, not a single run. Open it in the app, or use the link of one of its moments.';

/** Many mail and chat programs break a longer link. */
export const MAX_SHAREABLE_LINK_LENGTH = 8_000;

const PARTIAL_RUN_PARAM = 'part=1';
const PARTIAL_RUN_WARNING =
  'This run was too large for a link, so only the first part of it is included. Ask the sender for the scenario file to see all of it.';

/** True if the link holds only part of its run, because the full run was too large to encode. */
export const isPartialLink = (link: string): boolean => link.includes(`&${PARTIAL_RUN_PARAM}`);

/**
 * Encodes a link as a URL fragment, including the "#". A run that is too large is shortened until
 * it fits, and the link is marked as partial.
 */
export function encodeLink(link: LinkContent): string {
  let included = link;
  const pack = () => packLinkText(JSON.stringify(toLinkPayload(included)));
  let packed = pack();
  for (; packed === null; packed = pack()) {
    const { run } = included;
    included = { ...link, run: run.leftOut ? endComparison(run) : halveRun(run) };
  }
  return [
    `#v${FORMAT_VERSION}.${packed}`,
    ...(link.at === null ? [] : [`t=${formatPosition(link.at)}`]),
    ...(link.play ? ['play=1'] : []),
    ...(included === link ? [] : [PARTIAL_RUN_PARAM]),
  ].join('&');
}

/**
 * Keeps the first half of the interventions. If there are none, replaces the scenario with its base
 * preset.
 */
function halveRun({ interventions, ...run }: Run): Run {
  const half = interventions.slice(0, Math.floor(interventions.length / 2));
  const scenario = interventions.length === 0 ? basePresetOf(run.scenario) : run.scenario;
  return { ...run, scenario, interventions: half };
}

/**
 * Returns the link in the text in canonical form, or '' if there is no Redoscope link, as with
 * "#top".
 */
export const findLinkInText = (text: string): string => findLinkCandidates(text)[0] ?? '';

/**
 * Decodes a link from a fragment (with or without "#"), a full URL or surrounding text, even if it
 * was escaped or wrapped in transit. The input is untrusted and is fully validated.
 */
export function decodeLink(text: string): Result<DecodedLink> {
  if (text.length > MAX_LINK_TEXT_LENGTH) return err(LINK_TOO_LARGE_MESSAGE);
  if (/^([^#]*#)?$/.test(text)) {
    return ok({ link: DEFAULT_LINK, adjusted: [], madeWith: ENGINE_VERSION });
  }
  let likeliest: Result<DecodedLink> | null = null;
  for (const fragment of findLinkCandidates(text)) {
    const { result, isFinal } = decodeFragment(fragment);
    if (isFinal) return result;
    likeliest ??= result;
  }
  return likeliest ?? err(NO_LINK_MESSAGE);
}

interface DecodeAttempt {
  readonly result: Result<DecodedLink>;
  /** True if trying other readings of the text cannot give a better result. */
  readonly isFinal: boolean;
}

const failedAttempt = (problem: string): DecodeAttempt => ({
  result: err(problem),
  isFinal: problem !== LINK_TRUNCATED_MESSAGE && problem !== LINK_DAMAGED_MESSAGE,
});

function decodeFragment(fragment: string): DecodeAttempt {
  const [body = '', ...parameters] = fragment.slice(1).split('&');
  if (/^(ch|q)=/.test(body)) return failedAttempt(BROWSER_ONLY_MESSAGE);
  if (body.startsWith('tour=')) return failedAttempt(TOUR_IS_NO_RUN_MESSAGE);
  const payload = decodePayload(body);
  if (!payload.ok) return failedAttempt(payload.problem);
  const content = parseLinkPayload(payload.value);
  if (!content.ok) return failedAttempt(content.problem);
  const playback = parsePlaybackParams(parameters);
  const { run, title, ui, adjusted, madeWith } = content.value;
  const { at, warnings } = findOpening(playback.at, run);
  const result = ok({
    link: { run, title, ui, at, play: playback.play },
    adjusted: [
      ...adjusted,
      ...playback.adjusted,
      ...warnings,
      ...(parameters.includes(PARTIAL_RUN_PARAM) ? [PARTIAL_RUN_WARNING] : []),
    ],
    madeWith,
  });
  return { result, isFinal: playback.adjusted.length === 0 };
}

/**
 * Returns a warning if the link was created by a newer engine version, or null if that version is
 * supported.
 */
export function newerEngineWarning(madeWith: number): string | null {
  if (madeWith <= ENGINE_VERSION) return null;
  return `This run was made with a newer simulator (version ${madeWith}; this is version ${ENGINE_VERSION}), so it may play differently.`;
}

/** Returns a link's length and advice on sharing it, since some apps truncate long links. */
export function rateLinkLength(link: string) {
  const characters = link.length;
  if (characters <= 2_000) return { characters, advice: 'Short enough to paste anywhere.' };
  if (characters <= MAX_SHAREABLE_LINK_LENGTH)
    return { characters, advice: 'Chat apps may truncate it.' };
  return { characters, advice: 'Too long for many apps: share a file instead.' };
}

function parsePlaybackParams(parameters: readonly string[]) {
  const t = parameters.find((each) => each.startsWith('t='))?.slice('t='.length);
  const play = parameters.includes('play=1');
  if (t === undefined) return { at: null, play, adjusted: [] };
  const at = parsePosition(t);
  if (at.ok) return { at: at.value, play, adjusted: [] };
  return { at: null, play, adjusted: [`${at.problem} The run opens at the beginning instead.`] };
}
