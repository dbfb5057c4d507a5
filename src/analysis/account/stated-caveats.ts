/** Recognizes a caveat in any of its wordings, so that a screen can state it once. */

/** Each pattern matches every wording of one caveat. Compare's covers both systems' failovers. */
const CAVEAT_PATTERNS = [
  /DNS delays|failover times are our settings/,
  /our timeout|timeouts that we chose|failover times are our settings/,
  /under 60/,
  /AWS takes minutes/,
  /repair starts by itself|wait before a repair/i,
  /wait before a replacement/,
  /Gbit\/s link|we chose how long a copy/i,
];

export const hasCaveat = (text: string): boolean =>
  CAVEAT_PATTERNS.some((pattern) => pattern.test(text));

/** True if `shown` says all that `caveat` does. */
export const isStatedIn = (shown: string, caveat: string): boolean =>
  shown.includes(caveat) ||
  (hasCaveat(caveat) &&
    CAVEAT_PATTERNS.every((pattern) => !pattern.test(caveat) || pattern.test(shown)));

export const splitSentences = (text: string): readonly string[] =>
  text.split(/(?<=\.) /).filter(Boolean);

/** Returns the caveats that neither `shown` nor an earlier one of them states. */
export function findUnstated(shown: string, caveats: readonly string[]): readonly string[] {
  const unstated: string[] = [];
  for (const caveat of caveats)
    if (!isStatedIn([shown, ...unstated].join(' '), caveat)) unstated.push(caveat);
  return unstated;
}
