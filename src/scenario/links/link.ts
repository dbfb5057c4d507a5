import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import type { Position } from '../../sim/engine/time.ts';
import {
  LINK_DAMAGED_MESSAGE,
  LINK_TOO_LARGE_MESSAGE,
  LINK_TRUNCATED_MESSAGE,
  packLinkText,
  unpackLinkText,
} from '../packing/pack.ts';
import { formatPosition, parsePosition } from '../position.ts';
import { DEFAULT_RUN } from '../presets.ts';
import type { Run } from '../run.ts';
import { findLinkCandidates, MAX_LINK_TEXT_LENGTH } from './extract-links.ts';
import { basePresetOf, type LinkContent, parseLinkPayload, toLinkPayload } from './payload.ts';
import { LINK_FORMAT, upgradeToCurrentVersion } from './versions.ts';

/** A link as opened here. */
export interface DecodedLink {
  readonly link: LinkContent;
  /** What could not be taken as it was, one sentence each. */
  readonly adjusted: readonly string[];
  /** The version of the engine it was made with. */
  readonly madeWith: number;
}

/** What opens when a link says nothing. */
export const DEFAULT_LINK: LinkContent = {
  run: DEFAULT_RUN,
  at: null,
  play: false,
  title: '',
  ui: {},
};

const NO_LINK_MESSAGE =
  'This is not a link to a run, which would contain "#v1.". Copy the link again from its source.';
const BROWSER_ONLY_MESSAGE = 'Links to questions and Story chapters open only in a browser.';

const PARTIAL_RUN_PARAM = 'part=1';
const PARTIAL_RUN_WARNING =
  'This run was too large for a link, so only the first part of it is included. Ask the sender for the scenario file to see all of it.';

/** Whether a link tells only a part of its run, as the whole is too large for one. */
export const isPartialLink = (link: string): boolean => link.includes(`&${PARTIAL_RUN_PARAM}`);

/** The fragment of a link, with its "#". A run that is too large is told as far as it fits. */
export function encodeLink(link: LinkContent): string {
  let included = link;
  let packed = packLinkText(JSON.stringify(toLinkPayload(included)));
  while (packed === null) {
    included = { ...included, run: halveRun(included.run) };
    packed = packLinkText(JSON.stringify(toLinkPayload(included)));
  }
  return [
    `#v${LINK_FORMAT.version}.${packed}`,
    ...(link.at === null ? [] : [`t=${formatPosition(link.at)}`]),
    ...(link.play ? ['play=1'] : []),
    ...(included === link ? [] : [PARTIAL_RUN_PARAM]),
  ].join('&');
}

/** Half of the acts, or the preset alone where there are none. */
function halveRun({ interventions, ...run }: Run): Run {
  const half = interventions.slice(0, Math.floor(interventions.length / 2));
  const scenario = interventions.length === 0 ? basePresetOf(run.scenario) : run.scenario;
  return { ...run, scenario, interventions: half };
}

/** The link in a text as this page would write it; '' where there is none of ours, as in "#top". */
export const findLinkInText = (text: string): string => findLinkCandidates(text)[0] ?? '';

/**
 * Reads a fragment, with or without its "#", a whole address, or a text that has one in it, whatever was done to
 * it on its way. Nothing in it is trusted.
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
  /** No other way to read the text would find more in it. */
  readonly isFinal: boolean;
}

const failedAttempt = (problem: string): DecodeAttempt => ({
  result: err(problem),
  isFinal: problem !== LINK_TRUNCATED_MESSAGE && problem !== LINK_DAMAGED_MESSAGE,
});

/** A fragment as `findLinkCandidates` writes it. */
function decodeFragment(fragment: string): DecodeAttempt {
  const [body = '', ...parameters] = fragment.slice(1).split('&');
  if (/^(ch|q)=/.test(body)) return failedAttempt(BROWSER_ONLY_MESSAGE);
  const payload = decodePayload(body);
  if (!payload.ok) return failedAttempt(payload.problem);
  const content = parseLinkPayload(payload.value);
  if (!content.ok) return failedAttempt(content.problem);
  const playback = parsePlaybackParams(parameters);
  const { run, title, ui, adjusted, madeWith } = content.value;
  const result = ok({
    link: { run, title, ui, at: playback.at, play: playback.play },
    adjusted: [
      ...adjusted,
      ...playback.adjusted,
      ...(parameters.includes(PARTIAL_RUN_PARAM) ? [PARTIAL_RUN_WARNING] : []),
    ],
    madeWith,
  });
  return { result, isFinal: playback.adjusted.length === 0 };
}

/** A sentence for a link that a newer engine made; null when it is one that is kept here. */
export function newerEngineWarning(madeWith: number): string | null {
  if (madeWith <= ENGINE_VERSION) return null;
  return `This run was made with a newer simulator (version ${madeWith}; this is version ${ENGINE_VERSION}), so it may play differently.`;
}

/** Whether a link was made by a version of this that is yet to come here. */
export function isNewerLinkFormat(text: string): boolean {
  return Number(/^#v(\d{1,6})\b/.exec(findLinkInText(text))?.[1] ?? 0) > LINK_FORMAT.version;
}

/** How a link's length is judged: some programs cut long ones. */
export function rateLinkLength(link: string): {
  readonly characters: number;
  readonly advice: string;
} {
  const characters = link.length;
  if (characters <= 2_000) return { characters, advice: 'Short enough to paste anywhere.' };
  if (characters <= 8_000) return { characters, advice: 'Chat apps may truncate it.' };
  return { characters, advice: 'Too long for many apps: share a file instead.' };
}

/** The payload of "v1.d.abc", brought up to the present version. */
function decodePayload(body: string): Result<unknown> {
  const [, version, codec = '', characters = ''] =
    /^v(\d{1,6})\.([a-z])\.([\w-]*)$/.exec(body) ?? [];
  if (version === undefined) return err(diagnoseMalformedLink(body));
  const current = upgradeToCurrentVersion(LINK_FORMAT, Number(version), null);
  if (!current.ok) return current;
  const text = unpackLinkText(codec, characters);
  if (!text.ok) return text;
  const value = parsePayloadJson(text.value);
  return value.ok ? upgradeToCurrentVersion(LINK_FORMAT, Number(version), value.value) : value;
}

/** A link that ends within its first words has been cut; anything else there is damage. */
function diagnoseMalformedLink(body: string): string {
  const version = /^v(\d{1,6})\b/.exec(body)?.[1];
  const versionCheck =
    version === undefined ? null : upgradeToCurrentVersion(LINK_FORMAT, Number(version), null);
  if (versionCheck !== null && !versionCheck.ok) return versionCheck.problem;
  return /^v(\d{1,6}(\.[a-z]?)?)?$/.test(body) ? LINK_TRUNCATED_MESSAGE : LINK_DAMAGED_MESSAGE;
}

function parsePayloadJson(text: string): Result<unknown> {
  try {
    return ok(JSON.parse(text));
  } catch {
    return err(text.trimEnd().endsWith('}') ? LINK_DAMAGED_MESSAGE : LINK_TRUNCATED_MESSAGE);
  }
}

interface PlaybackParams {
  readonly at: Position | null;
  readonly play: boolean;
  readonly adjusted: readonly string[];
}

/** Where the link opens. */
function parsePlaybackParams(parameters: readonly string[]): PlaybackParams {
  const t = parameters.find((each) => each.startsWith('t='))?.slice('t='.length);
  const play = parameters.includes('play=1');
  if (t === undefined) return { at: null, play, adjusted: [] };
  const at = parsePosition(t);
  if (at.ok) return { at: at.value, play, adjusted: [] };
  return { at: null, play, adjusted: [`${at.problem} The run opens at the beginning instead.`] };
}
