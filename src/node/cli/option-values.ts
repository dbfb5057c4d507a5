import { parsePosition } from '../../scenario/position.ts';
import {
  ENGINE_VERSION,
  type EngineVersion,
  engineFor,
} from '../../sim/aurora/settings/engine-version.ts';
import { bad, good, type Result } from '../../sim/engine/result.ts';
import { afterAll, type Micros } from '../../sim/engine/time.ts';

export const LARGEST_SEED = 0xffff_ffff;

/** The moment that an option names; null where it was not given. */
export function timeFrom(option: string, text: string | undefined): Result<Micros | null> {
  if (text === undefined) return good(null);
  const moment = parsePosition(text);
  if (!moment.ok) return bad(`${option}: ${moment.problem}`);
  const { timeUs, n } = moment.value;
  if (n === afterAll(timeUs).n) return good(timeUs);
  return bad(`${option} takes a time without an event number, like 50ms.`);
}

export function seedFrom(text: string | undefined): Result<number | null> {
  if (text === undefined) return good(null);
  const seed = Number(text);
  if (/^\d{1,10}$/.test(text) && seed <= LARGEST_SEED) return good(seed);
  return bad(`--seed takes a whole number from 0 to ${LARGEST_SEED}, not "${text}".`);
}

/** The earlier engine that `--engine` names; null for the current one, whether named or not. */
export function engineFrom(text: string | undefined): Result<EngineVersion | null> {
  if (text === undefined) return good(null);
  const engine = engineFor(Number(text));
  if (text === String(engine)) return good(engine === ENGINE_VERSION ? null : engine);
  return bad(`--engine takes a version from ${engineFor(0)} to ${ENGINE_VERSION}, not "${text}".`);
}
