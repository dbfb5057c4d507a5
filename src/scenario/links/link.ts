import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import type { Position } from '../../sim/engine/time.ts';
import { CUT, DAMAGED, pack, TOO_LARGE, unpack } from '../packing/pack.ts';
import { parsePosition, printPosition } from '../position.ts';
import { DEFAULT_RUN } from '../presets.ts';
import type { Run } from '../run.ts';
import { linksIn, MAX_LINK_TEXT_LENGTH } from './forwarded.ts';
import { baseOf, fromPayload, type LinkContent, toPayload } from './payload.ts';
import { LINK, upgraded } from './versions.ts';

/** A link as opened here. */
export interface OpenedLink {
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

const NO_LINK =
  'This is not a link to a run, which would contain "#v1.". Copy the link again from its source.';
const OF_THE_PAGE = 'Links to questions and Story chapters open only in a browser.';

const PART = 'part=1';
const ONLY_A_PART =
  'This run was too large for a link, so only the first part of it is included. Ask the sender for the scenario file to see all of it.';

/** Whether a link tells only a part of its run, as the whole is too large for one. */
export const isPart = (link: string): boolean => link.includes(`&${PART}`);

/** The fragment of a link, with its "#". A run that is too large is told as far as it fits. */
export function encodeLink(link: LinkContent): string {
  let included = link;
  let packed = pack(JSON.stringify(toPayload(included)));
  while (packed === null) {
    included = { ...included, run: partOf(included.run) };
    packed = pack(JSON.stringify(toPayload(included)));
  }
  return [
    `#v${LINK.version}.${packed}`,
    ...(link.at === null ? [] : [`t=${printPosition(link.at)}`]),
    ...(link.play ? ['play=1'] : []),
    ...(included === link ? [] : [PART]),
  ].join('&');
}

/** Half of the acts, or the preset alone where there are none. */
function partOf({ interventions, ...run }: Run): Run {
  const half = interventions.slice(0, Math.floor(interventions.length / 2));
  const scenario = interventions.length === 0 ? baseOf(run.scenario) : run.scenario;
  return { ...run, scenario, interventions: half };
}

/** The link in a text as this page would write it; '' where there is none of ours, as in "#top". */
export const linkIn = (text: string): string => linksIn(text)[0] ?? '';

/**
 * Reads a fragment, with or without its "#", a whole address, or a text that has one in it, whatever was done to
 * it on its way. Nothing in it is trusted.
 */
export function decodeLink(text: string): Result<OpenedLink> {
  if (text.length > MAX_LINK_TEXT_LENGTH) return err(TOO_LARGE);
  if (/^([^#]*#)?$/.test(text)) {
    return ok({ link: DEFAULT_LINK, adjusted: [], madeWith: ENGINE_VERSION });
  }
  let likeliest: Result<OpenedLink> | null = null;
  for (const fragment of linksIn(text)) {
    const { opened, isFinal } = fromFragment(fragment);
    if (isFinal) return opened;
    likeliest ??= opened;
  }
  return likeliest ?? err(NO_LINK);
}

interface Reading {
  readonly opened: Result<OpenedLink>;
  /** No other way to read the text would find more in it. */
  readonly isFinal: boolean;
}

const broken = (problem: string): Reading => ({
  opened: err(problem),
  isFinal: problem !== CUT && problem !== DAMAGED,
});

/** A fragment as `linksIn` writes it. */
function fromFragment(fragment: string): Reading {
  const [body = '', ...parameters] = fragment.slice(1).split('&');
  if (/^(ch|q)=/.test(body)) return broken(OF_THE_PAGE);
  const payload = payloadOf(body);
  if (!payload.ok) return broken(payload.problem);
  const read = fromPayload(payload.value);
  if (!read.ok) return broken(read.problem);
  const place = placeOf(parameters);
  const { run, title, ui, adjusted, madeWith } = read.value;
  const opened = ok({
    link: { run, title, ui, at: place.at, play: place.play },
    adjusted: [...adjusted, ...place.adjusted, ...(parameters.includes(PART) ? [ONLY_A_PART] : [])],
    madeWith,
  });
  return { opened, isFinal: place.adjusted.length === 0 };
}

/** A sentence for a link that a newer engine made; null when it is one that is kept here. */
export function engineNotice(madeWith: number): string | null {
  if (madeWith <= ENGINE_VERSION) return null;
  return `This run was made with a newer simulator (version ${madeWith}; this is version ${ENGINE_VERSION}), so it may play differently.`;
}

/** Whether a link was made by a version of this that is yet to come here. */
export function isFromNewer(text: string): boolean {
  return Number(/^#v(\d{1,6})\b/.exec(linkIn(text))?.[1] ?? 0) > LINK.version;
}

/** How a link's length is judged: some programs cut long ones. */
export function linkMeter(link: string): { readonly characters: number; readonly advice: string } {
  const characters = link.length;
  if (characters <= 2_000) return { characters, advice: 'Short enough to paste anywhere.' };
  if (characters <= 8_000) return { characters, advice: 'Chat apps may truncate it.' };
  return { characters, advice: 'Too long for many apps: share a file instead.' };
}

/** The payload of "v1.d.abc", brought up to the present version. */
function payloadOf(body: string): Result<unknown> {
  const [, version, codec = '', characters = ''] =
    /^v(\d{1,6})\.([a-z])\.([\w-]*)$/.exec(body) ?? [];
  if (version === undefined) return err(problemOfShape(body));
  const current = upgraded(LINK, Number(version), null);
  if (!current.ok) return current;
  const text = unpack(codec, characters);
  if (!text.ok) return text;
  const value = parsed(text.value);
  return value.ok ? upgraded(LINK, Number(version), value.value) : value;
}

/** A link that ends within its first words has been cut; anything else there is damage. */
function problemOfShape(body: string): string {
  const version = /^v(\d{1,6})\b/.exec(body)?.[1];
  const versionCheck = version === undefined ? null : upgraded(LINK, Number(version), null);
  if (versionCheck !== null && !versionCheck.ok) return versionCheck.problem;
  return /^v(\d{1,6}(\.[a-z]?)?)?$/.test(body) ? CUT : DAMAGED;
}

function parsed(text: string): Result<unknown> {
  try {
    return ok(JSON.parse(text));
  } catch {
    return err(text.trimEnd().endsWith('}') ? DAMAGED : CUT);
  }
}

interface Place {
  readonly at: Position | null;
  readonly play: boolean;
  readonly adjusted: readonly string[];
}

/** Where the link opens. */
function placeOf(parameters: readonly string[]): Place {
  const t = parameters.find((each) => each.startsWith('t='))?.slice('t='.length);
  const play = parameters.includes('play=1');
  if (t === undefined) return { at: null, play, adjusted: [] };
  const at = parsePosition(t);
  if (at.ok) return { at: at.value, play, adjusted: [] };
  return { at: null, play, adjusted: [`${at.problem} The run opens at the beginning instead.`] };
}
