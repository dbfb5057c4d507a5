/**
 * Lets a screen state each caveat once. A picture chooses its wording by the room that it has, and a
 * view shortens a caption, so only the shown text says which caveats the reader has seen.
 */

import {
  LINK_SPEED,
  OUR_FAILOVER_TIMES,
  OUR_TIMEOUTS,
  OUR_WAITS,
  REAL_LAUNCH,
  REPAIR_START,
} from '../../text/caveat-wordings.ts';
import {
  DNS_DELAY_TEXT,
  OMITTED_DNS,
  OMITTED_FAILOVER_STEPS,
  PUBLISHED_FAILOVER,
} from '../../text/failover-time.ts';
import { capitalize } from '../../text/format.ts';

export const OUR_TIMEOUT = 'our timeout';
export const REPAIR_WAIT = 'wait before a repair';
export const REPLACEMENT_WAIT = 'wait before a replacement';
export const OUR_COPY_TIME = 'we chose how long a copy takes';

/** The wordings of each caveat, from which its sentences are built. Compare's covers both systems. */
const CAVEATS: readonly (readonly string[])[] = [
  [OMITTED_FAILOVER_STEPS, OUR_FAILOVER_TIMES],
  [OUR_TIMEOUT, OUR_TIMEOUTS, OUR_FAILOVER_TIMES, OUR_WAITS],
  [DNS_DELAY_TEXT, OMITTED_DNS],
  [PUBLISHED_FAILOVER.typical],
  [REAL_LAUNCH],
  [REPAIR_START, REPAIR_WAIT],
  [REPLACEMENT_WAIT],
  [LINK_SPEED, OUR_COPY_TIME],
];

const caveatsIn = (text: string) =>
  CAVEATS.filter((wordings) =>
    wordings.some((each) => text.includes(each) || text.includes(capitalize(each))),
  );

export const hasCaveat = (text: string): boolean => caveatsIn(text).length > 0;

/** True if `shown` says all that `caveat` does. */
export function isStatedIn(shown: string, caveat: string): boolean {
  const [needed, stated] = [caveatsIn(caveat), caveatsIn(shown)];
  return (
    shown.includes(caveat) || (needed.length > 0 && needed.every((each) => stated.includes(each)))
  );
}

export const splitSentences = (text: string): readonly string[] =>
  text.split(/(?<=\.) /).filter(Boolean);

/** Returns the caveats that neither `shown` nor an earlier one of them states. */
export function findUnstated(shown: string, caveats: readonly string[]): readonly string[] {
  const unstated: string[] = [];
  for (const caveat of caveats)
    if (!isStatedIn([shown, ...unstated].join(' '), caveat)) unstated.push(caveat);
  return unstated;
}
