/**
 * Patterns for the text and icons that displays show, each with the status names that it can
 * indicate.
 */
const STATUS_PATTERNS: readonly (readonly [pattern: RegExp, ...names: string[]])[] = [
  [/drops next|next message|\(drop\)/, 'drops next'],
  [/partly partitioned/, 'partly partitioned'],
  [/(?<!partly )partitioned|unreachable|cannot be reached/i, 'isolated'],
  [/\(unlink\)/, 'isolated', 'partly partitioned'],
  [/destroyed/i, 'lost'],
  [/empty/i, 'empty'],
  [/patch|updat|\(wrench\)/i, 'patching'],
  [/partly (down|dead)/, 'partly down'],
  [/(?<!partly )(down|dead)|unavailable|\(cross\)/i, 'down'],
  [/restarting/i, 'restarting'],
  [/(?<!re)starting/i, 'starting'],
  // "Is restarting" can also describe a node at the end of a patch, or a writer that is recovering
  // its volume.
  [/\bis restarting\b/i, 'restarting', 'patching', 'recovering'],
  [/\(catching\)/, 'starting', 'restarting', 'attaching', 'recovering', 'catching up'],
  [/attaching/i, 'attaching'],
  [/recover|promot|tak(es|ing) over|raising the epoch/i, 'recovering'],
  [/shut out|fenced|zombie|old writer/i, 'fenced'],
  [/slow|\(hourglass\)/i, 'slow'],
  [/catching up|behind|missed/i, 'catching up'],
  [/suspect|about to be replaced/i, 'suspected'],
  [/corrupt|bad page/, 'damaged'],
  [/being made|copying|restoring/i, 'restoring'],
  [/healthy|up to date/i, 'healthy'],
  [/writes? (go on|continue)|are enough|quorum (is )?intact/i, 'writes continue'],
  [/writes? (will )?(waits?|stop|(are )?blocked)/i, 'writes wait'],
  [
    /(writes blocked, data )?at risk|only reads still work|read quorum is lost|reads go on, writes wait/i,
    'data at risk',
  ],
];

/**
 * Returns the status names that a text can indicate, or an empty list if it mentions no status.
 * Only the earliest match in the text counts.
 */
export function statusNamesInText(text: string): readonly string[] {
  const found = STATUS_PATTERNS.flatMap(([pattern, ...names]) => {
    const at = text.search(pattern);
    return at < 0 ? [] : [{ at, names }];
  });
  const first = Math.min(...found.map(({ at }) => at));
  return found.flatMap(({ at, names }) => (at === first ? names : []));
}
