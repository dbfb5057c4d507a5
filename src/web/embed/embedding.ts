import { LANDING_START_POSITION } from '../../scenario/first-run.ts';
import { unescapeAndJoinLines } from '../../scenario/links/forwarded.ts';
import { parsePosition } from '../../scenario/position.ts';
import { quoteValue } from '../../scenario/quoted.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import { formatList } from '../../text/format.ts';

/** What parameters with few values may say; the first is meant where one is left out. */
const CHOICES = {
  embed: ['1'],
  show: ['controls', 'steps', 'sentence', 'picture'],
  theme: ['system', 'light', 'dark'],
  autoplay: ['0', '1'],
  // These are of the link. One that plays does so here, too, unless something else is asked for.
  play: ['0', '1'],
  simple: ['1'],
  part: ['1'],
} as const satisfies Readonly<Record<string, readonly string[]>>;
type Choice = keyof typeof CHOICES;
/** Some systems write "true" for an attribute that is there. */
const normalizeBoolean = (value: string): string =>
  value === 'true' ? '1' : value === 'false' ? '0' : value;

/** How much of the simple stage is there: each of them less than the one before. */
export type ShownParts = (typeof CHOICES.show)[number];
export type EmbedTheme = (typeof CHOICES.theme)[number];

const MOMENTS = ['t', 'until'] as const;
/** Those that somebody writes who embeds a run. */
const OFFERED = ['show', 'theme', 't', 'until', 'autoplay'];

/** How a run is embedded, as its address says it. */
export interface Embedding {
  /** The link without what is said beside the run; '' where it names none. */
  readonly run: string;
  readonly show: ShownParts;
  /** null where the address leaves that to the link. */
  readonly theme: string | null;
  readonly plays: boolean;
  /** Both ends of the stretch that is shown; null for the run's own. */
  readonly from: Position | null;
  readonly until: Position | null;
  /** What could not be taken as it was, one sentence each. */
  readonly problems: readonly string[];
}

const isChoice = (name: string): name is Choice => Object.hasOwn(CHOICES, name);
const isMoment = (name: string): boolean => MOMENTS.some((each) => each === name);

/** What is wrong with a parameter; null when nothing is. */
function problemOf(name: string, value: string): string | null {
  if (isMoment(name)) {
    const moment = parsePosition(value);
    return moment.ok ? null : `${name}: ${moment.problem}`;
  }
  if (!isChoice(name)) {
    return `Unknown embed parameter ${quoteValue(name)}. Use ${formatList(OFFERED, 'disjunction')}.`;
  }
  const values: readonly string[] = CHOICES[name];
  if (values.includes(value)) return null;
  return `${name}: ${quoteValue(value)} is not a valid value. Use ${formatList(values, 'disjunction')}.`;
}

interface ValidatedParams {
  readonly values: ReadonlyMap<string, string>;
  readonly problems: readonly string[];
}

/** Parameters that say something, and what is wrong with the others. Of two with one name the later counts. */
function understood(parameters: string): ValidatedParams {
  const values = new Map(
    [...new URLSearchParams(parameters)].map(([name, value]) => [name, normalizeBoolean(value)]),
  );
  const problems: string[] = [];
  for (const [name, value] of values) {
    const problem = problemOf(name, value);
    if (problem === null) continue;
    problems.push(problem);
    values.delete(name);
  }
  return { values, problems };
}

const momentOf = (text = ''): Position | null => {
  const moment = parsePosition(text);
  return moment.ok ? moment.value : null;
};

/** Reads the fragment of an address. */
export function readEmbedding(fragment: string): Embedding {
  const [, run = '', parameters = ''] =
    /#((?!\w+=)[^&]*)?(.*)/s.exec(unescapeAndJoinLines(fragment)) ?? [];
  const { values, problems } = understood(parameters);
  const [from, until] = [momentOf(values.get('t')), momentOf(values.get('until'))];
  const { timeUs: beginsUs } = from ?? (run ? START_POSITION : LANDING_START_POSITION);
  const isTurned = until !== null && until.timeUs <= beginsUs;
  return {
    run: run && `#${run}${values.has('part') ? '&part=1' : ''}`,
    show: CHOICES.show.find((each) => each === values.get('show')) ?? 'controls',
    theme: values.get('theme') ?? null,
    plays: (values.get('autoplay') ?? values.get('play')) === '1',
    from,
    until: isTurned ? null : until,
    problems: isTurned
      ? [...problems, 'until: the end time must be after the start time.']
      : problems,
  };
}
