import { err, ok, type Result } from '../../sim/engine/result.ts';
import { LINK_DAMAGED_MESSAGE, LINK_TRUNCATED_MESSAGE, unpackLinkText } from '../packing/pack.ts';
import { checkFormatVersion } from './versions.ts';

/** Unpacks a link body such as "v1.d.abc". The payload is not validated. */
export function decodePayload(body: string): Result<unknown> {
  const [, version, codec = '', characters = ''] =
    /^v(\d{1,6})\.([a-z])\.([\w-]*)$/.exec(body) ?? [];
  if (version === undefined) return err(diagnoseMalformedLink(body));
  const current = checkFormatVersion('link', Number(version));
  if (!current.ok) return current;
  const text = unpackLinkText(codec, characters);
  return text.ok ? parsePayloadJson(text.value) : text;
}

/**
 * Returns the error message for a malformed link body: truncated if it ends within the version and
 * codec prefix, otherwise damaged. An unsupported version takes precedence.
 */
function diagnoseMalformedLink(body: string): string {
  const version = /^v(\d{1,6})\b/.exec(body)?.[1];
  const versionCheck = version === undefined ? null : checkFormatVersion('link', Number(version));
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
