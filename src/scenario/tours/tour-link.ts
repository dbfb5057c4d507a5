/**
 * Packs a tour into a fragment such as "#tour=1.d.abc&m=2". The moments' payloads are unpacked and
 * compressed together, so moments of one run share most of their bytes. The entry script reads these
 * links, so this file needs no simulator code.
 */
import { strFromU8, strToU8 } from 'fflate';
import { createMemo } from '../../base/memoize.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { checkFormatVersion, FORMAT_VERSION } from '../links/versions.ts';
import { fromBase64Url, toBase64Url } from '../packing/base64url.ts';
import {
  LINK_DAMAGED_MESSAGE,
  LINK_TRUNCATED_MESSAGE,
  packLinkText,
  unpackLinkText,
} from '../packing/pack.ts';
import { PACKED_TALK, TALK_BODY, TALK_FRAGMENT } from './talk.ts';
import { findLimitProblem, type Tour, type TourMoment } from './tour.ts';

/** In the link of a run, `PAYLOAD_MARK` stands for the payload. */
type PackedMoment = readonly [caption: string, link: string, payload?: unknown];

const PAYLOAD_MARK = '*';
const PACKED_PAYLOAD = /(?<=^#v\d+\.)([a-z])\.([\w-]+)/;

/** The 32-bit FNV-1a hash. Without it, one changed character could silently reword a caption. */
export function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (const byte of strToU8(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(36);
}

function packMoment({ link, caption }: TourMoment): PackedMoment {
  const [, codec = '', characters = ''] = PACKED_PAYLOAD.exec(link) ?? [];
  const payload = unpackLinkText(codec, characters);
  return payload.ok
    ? [caption, link.replace(PACKED_PAYLOAD, PAYLOAD_MARK), JSON.parse(payload.value)]
    : [caption, link];
}

/** Packs a tour whose links are valid. Returns null if it is too large for a link. */
export function packTour({ title, moments }: Tour): string | null {
  const json = JSON.stringify([title, ...moments.map(packMoment)]);
  const packed = packLinkText(checksum(json) + json);
  return packed && `${FORMAT_VERSION}.${packed}`;
}

const isPackedMoment = (value: unknown): value is PackedMoment =>
  Array.isArray(value) && typeof value[0] === 'string' && typeof value[1] === 'string';

function unpackMoment([caption, link, payload]: PackedMoment): TourMoment {
  const packed = payload === undefined ? null : packLinkText(JSON.stringify(payload));
  return { link: packed ? link.replace(PAYLOAD_MARK, packed) : link, caption };
}

function parsePackedJson(json: string): Result<Tour> {
  try {
    const [title, ...packed]: unknown[] = JSON.parse(json);
    if (typeof title !== 'string' || !packed.every(isPackedMoment))
      return err(LINK_DAMAGED_MESSAGE);
    const moments = packed.map(([caption, link]) => ({ caption, link }));
    const problem = findLimitProblem({ title, moments });
    return problem ? err(problem) : ok({ title, moments: packed.map(unpackMoment) });
  } catch {
    return err(LINK_DAMAGED_MESSAGE);
  }
}

function unpackBody(body: string): Result<Tour> {
  if (/^\d*(\.[a-z]?\.?)?$/.test(body)) return err(LINK_TRUNCATED_MESSAGE);
  const version = checkFormatVersion('tour', Number.parseInt(body, 10));
  if (!version.ok) return version;
  const [, codec = '', characters = ''] = /^\d+\.([a-z])\.([\w-]+)$/.exec(body) ?? [];
  const text = unpackLinkText(codec, characters);
  if (!text.ok) return text;
  const [, expected, json = ''] = /^(\w*)(.*)/s.exec(text.value) ?? [];
  if (checksum(json) === expected) return parsePackedJson(json);
  return err(json.endsWith(']]') ? LINK_DAMAGED_MESSAGE : LINK_TRUNCATED_MESSAGE);
}

const lastUnpacked = createMemo<Result<Tour>>();

/** Reverses `packTour`, and caches the last result. The moments' links are not validated. */
export const unpackTour = (body: string): Result<Tour> =>
  lastUnpacked([body], () => unpackBody(body === TALK_BODY ? PACKED_TALK : body));

export interface TourFragment {
  /** The packed tour, or `TALK_BODY`. */
  readonly body: string;
  /** The current moment, counted from zero. */
  readonly index: number;
  /** The fragment of what the reader has made of that moment, if they have changed it. */
  readonly own?: string | undefined;
  /** A student's packed answers. */
  readonly answers?: string | undefined;
}

export const formatTourFragment = ({ body, index, own, answers }: TourFragment): string =>
  `${body === TALK_BODY ? TALK_FRAGMENT : `#tour=${body}`}${answers ? `&answers=${answers}` : ''}&m=${index + 1}${own ? `&own=${toBase64Url(strToU8(own))}` : ''}`;

/** Splits a canonical fragment. Returns null if it is not a tour's. */
export function parseTourFragment(fragment: string): TourFragment | null {
  const parameters = new URLSearchParams(fragment.slice(1));
  const body = parameters.get('q') === TALK_BODY ? TALK_BODY : parameters.get('tour');
  const own = parameters.get('own');
  if (body === null) return null;
  const index = Number(parameters.get('m') ?? 1) - 1;
  const answers = parameters.get('answers');
  const place = { body, index, ...(answers !== null && { answers }) };
  if (own === null) return place;
  return { ...place, own: strFromU8(fromBase64Url(own) ?? new Uint8Array()) };
}
