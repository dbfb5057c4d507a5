/** What each phrase claims about the word. The meanings are stated here, not taken from `describeFate`. */

import { check, checkText, type Verdict } from '../metrics/verdict.testkit.ts';
import { isGone, isLoss, isSafe, type Truth } from './oracle.testkit.ts';
import { type View, WORD } from './views.testkit.ts';

type Phrase = readonly [pattern: RegExp, isTrue: (truth: Truth, match: string[]) => boolean];

const isTold = ({ client }: Truth) => client === 'committed';
const isIn =
  (...states: readonly Truth['storage'][]) =>
  ({ storage }: Truth) =>
    states.includes(storage);

const COUNTS = ['no', 'one', 'two', 'three', 'four', 'five', 'six'];

const PHRASES: readonly Phrase[] = [
  [/(?<!or be |connection |no commit was )\blost\b(?! its (?:connection|writer|primary))/i, isLoss],
  [
    /(?<!not |not yet |no |Neither database has )\bcommitted\b|confirmed write: (?<!unconfirmed write: )|The commit survived/,
    isTold,
  ],
  [
    /never confirmed|not confirmed|not told|unconfirmed|no reply yet|no commit confirmed/,
    (t) => !isTold(t),
  ],
  [/not told|got no answer|got no confirmation/, ({ client }) => client === 'unknown'],
  [
    /no answer yet|still waiting|”: waiting|no reply yet|not yet committed/,
    (t) => t.client === 'waiting',
  ],
  [/\bfailed\b|^error: /, ({ client }) => client === 'failed'],
  [/not in the log|not logged/, isIn('unlogged')],
  [/not durable/, isIn('pending')],
  [/can still commit|will stall/, isIn('unlogged', 'open', 'pending')],
  [/not committed/, isIn('open')],
  [/in the writer’s memory/, (t) => !isSafe(t) && t.holders.length === 0],
  [/undecided|keep or discard/, isIn('undecided')],
  [/^Outcome unknown/, isIn('open', 'pending', 'undecided')],
  [/is durable|^Writes kept/, isSafe],
  [/survived|write: kept/, isIn('recovered')],
  [/discarded|lost in the recovery/, isIn('discarded')],
  [/with its disks|(?:”:|\||Writes) destroyed\.?$/, isIn('destroyed')],
  [
    /\bon (?:only )?(\w+) (?:of \d+ cop|disk)/,
    (t, [, count = '']) => [String(t.holders.length), COUNTS[t.holders.length]].includes(count),
  ],
  [
    new RegExp(`(You read|reads your word,|row says|still have) “${WORD}”`),
    (t) => t.storage !== 'discarded',
  ],
  [/^confirmation sent/, (t) => t.isConfirmationSent && isSafe(t)],
  [/^under way/, (t) => t.client === 'waiting' && isIn('open', 'pending')(t)],
  [/Aurora has “/, isSafe],
  [/Aurora does not have|Neither database has/, (t) => !isSafe(t)],
  [/and Aurora in/, isTold],
];

/** These speak of the whole cluster, in which other commits can be lost. */
const CLUSTER_PHRASES: readonly Phrase[] = [
  [/no commit was lost/i, (t) => !isLoss(t)],
  [new RegExp(`“${WORD}” is gone`), isLoss],
];

export function* judgeText(view: View, text: string, truth: Truth): Iterable<Verdict> {
  const isAboutCluster = view === 'sandbox' || view === 'summary';
  const said = `“${text}”`;
  let isUnderstood = false;
  for (const [pattern, isTrue] of isAboutCluster ? CLUSTER_PHRASES : PHRASES) {
    const match = pattern.exec(text);
    if (match) yield check(view, isTrue(truth, match), `${said} is false in “${match[0]}”`);
    isUnderstood ||= !!match;
  }
  // These also have captions about other things.
  const mayBeSilent = view === 'stepper' || view === 'compare';
  if (!isAboutCluster && !mayBeSilent) yield check(view, isUnderstood, `${said} states no fate`);
  if (isLoss(truth) && (isUnderstood || !mayBeSilent))
    yield check(view, /lost|gone/i.test(text), `${said} hides the loss`);
}

export const judgeMarks = (nodes: readonly string[], truth: Truth): Verdict =>
  checkText('marks', nodes.toSorted().join(), isGone(truth) ? '' : truth.holders.toSorted().join());

/** The oracle's own verdict must agree with a SELECT. Only a volume without a quorum gives no answer. */
export function judgeSelect(truth: Truth, hasWord: boolean | null): Verdict {
  if (hasWord === null)
    return check('no select', isGone(truth) || truth.holders.length < 3, 'the row cannot be read');
  return checkText('select', hasWord, isSafe(truth));
}
