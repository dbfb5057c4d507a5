import { LANDING_START_POSITION } from '../../scenario/landing-run.ts';
import { unescapeAndJoinLines } from '../../scenario/links/extract-links.ts';
import { parsePosition } from '../../scenario/position.ts';
import { quoteValue } from '../../scenario/quote.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import { formatList } from '../../text/format.ts';

/** What parameters with few values may say; the first is meant where one is left out. */
const PARAM_VALUES = {
  embed: ['1'],
  show: ['controls', 'steps', 'sentence', 'picture'],
  theme: ['system', 'light', 'dark'],
  autoplay: ['0', '1'],
  // These are of the link. One that plays does so here, too, unless something else is asked for.
  play: ['0', '1'],
  simple: ['1'],
  part: ['1'],
} as const satisfies Readonly<Record<string, readonly string[]>>;
type EnumParam = keyof typeof PARAM_VALUES;
/** Some systems write "true" for an attribute that is there. */
const normalizeBoolean = (value: string): string =>
  value === 'true' ? '1' : value === 'false' ? '0' : value;

/** How much of the simple stage is there: each of them less than the one before. */
export type EmbedDisplayMode = (typeof PARAM_VALUES.show)[number];
export type EmbedTheme = (typeof PARAM_VALUES.theme)[number];

const TIME_PARAMS = ['t', 'until'] as const;
/** Those that somebody writes who embeds a run. */
const DOCUMENTED_PARAMS = ['show', 'theme', 't', 'until', 'autoplay'];

/** How a run is embedded, as its address says it. */
export interface EmbedParams {
  /** The link without what is said beside the run; '' where it names none. */
  readonly run: string;
  readonly show: EmbedDisplayMode;
  /** null where the address leaves that to the link. */
  readonly theme: string | null;
  readonly plays: boolean;
  /** Both ends of the stretch that is shown; null for the run's own. */
  readonly from: Position | null;
  readonly until: Position | null;
  /** What could not be taken as it was, one sentence each. */
  readonly problems: readonly string[];
}

const isEnumParam = (name: string): name is EnumParam => Object.hasOwn(PARAM_VALUES, name);
const isTimeParam = (name: string): boolean => TIME_PARAMS.some((each) => each === name);

/** What is wrong with a parameter; null when nothing is. */
function validateParam(name: string, value: string): string | null {
  if (isTimeParam(name)) {
    const position = parsePosition(value);
    return position.ok ? null : `${name}: ${position.problem}`;
  }
  if (!isEnumParam(name)) {
    return `Unknown embed parameter ${quoteValue(name)}. Use ${formatList(DOCUMENTED_PARAMS, 'disjunction')}.`;
  }
  const values: readonly string[] = PARAM_VALUES[name];
  if (values.includes(value)) return null;
  return `${name}: ${quoteValue(value)} is not a valid value. Use ${formatList(values, 'disjunction')}.`;
}

interface ValidatedParams {
  readonly values: ReadonlyMap<string, string>;
  readonly problems: readonly string[];
}

/** Parameters that say something, and what is wrong with the others. Of two with one name the later counts. */
function validateParams(parameters: string): ValidatedParams {
  const values = new Map(
    [...new URLSearchParams(parameters)].map(([name, value]) => [name, normalizeBoolean(value)]),
  );
  const problems: string[] = [];
  for (const [name, value] of values) {
    const problem = validateParam(name, value);
    if (problem === null) continue;
    problems.push(problem);
    values.delete(name);
  }
  return { values, problems };
}

const parseTimeParam = (text = ''): Position | null => {
  const position = parsePosition(text);
  return position.ok ? position.value : null;
};

/** Reads the fragment of an address. */
export function parseEmbedParams(fragment: string): EmbedParams {
  const [, run = '', parameters = ''] =
    /#((?!\w+=)[^&]*)?(.*)/s.exec(unescapeAndJoinLines(fragment)) ?? [];
  const { values, problems } = validateParams(parameters);
  const [from, until] = [parseTimeParam(values.get('t')), parseTimeParam(values.get('until'))];
  const { timeUs: startUs } = from ?? (run ? START_POSITION : LANDING_START_POSITION);
  const isReversed = until !== null && until.timeUs <= startUs;
  return {
    run: run && `#${run}${values.has('part') ? '&part=1' : ''}`,
    show: PARAM_VALUES.show.find((each) => each === values.get('show')) ?? 'controls',
    theme: values.get('theme') ?? null,
    plays: (values.get('autoplay') ?? values.get('play')) === '1',
    from,
    until: isReversed ? null : until,
    problems: isReversed
      ? [...problems, 'until: the end time must be after the start time.']
      : problems,
  };
}
