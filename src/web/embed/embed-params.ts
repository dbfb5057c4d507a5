import { PRESENT_FLAGS } from '../../lessons/released/present-flag.ts';
import { findLinkCandidates, unescapeAndJoinLines } from '../../scenario/links/extract-links.ts';
import { parsePosition } from '../../scenario/position.ts';
import { quoteValue } from '../../scenario/quote.ts';
import { SIX_COPIES_START_POSITION } from '../../scenario/six-copies-run.ts';
import { parseTourFragment } from '../../scenario/tours/tour-link.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import { formatList } from '../../text/format.ts';

/**
 * The allowed values of each enumerated parameter. Where there is a choice, the first value is the
 * default.
 */
const PARAM_VALUES = {
  embed: ['1'],
  show: ['controls', 'steps', 'sentence', 'picture'],
  theme: ['system', 'light', 'dark'],
  autoplay: ['0', '1'],
  // The remaining parameters are carried over from an ordinary share link. The link's `play` value
  // applies unless `autoplay` overrides it.
  play: ['0', '1'],
  simple: ['1'],
  part: ['1'],
} as const satisfies Readonly<Record<string, readonly string[]>>;
type EnumParam = keyof typeof PARAM_VALUES;
/**
 * Accepts "true" and "false" for 1 and 0, because some frameworks serialize boolean attributes that
 * way.
 */
const normalizeBoolean = (value: string): string =>
  value === 'true' ? '1' : value === 'false' ? '0' : value;

/**
 * How much of the sandbox an embed shows. From most to least: `controls`, `steps`, `sentence`,
 * `picture`.
 */
export type EmbedDisplayMode = (typeof PARAM_VALUES.show)[number];
export type EmbedTheme = (typeof PARAM_VALUES.theme)[number];

/** The parameters that are documented for embedding, and suggested in error messages. */
const DOCUMENTED_PARAMS = ['show', 'theme', 't', 'until', 'autoplay'];

/** The embed options, as parsed from the URL fragment. */
export interface EmbedParams {
  /**
   * The fragment that names the run, the lesson or the tour, without the embed parameters, or '' if
   * the URL names none.
   */
  readonly run: string;
  readonly show: EmbedDisplayMode;
  /** The requested theme, or null to use the theme stored in the link. */
  readonly theme: string | null;
  readonly plays: boolean;
  /**
   * The start of the time range to show. `until` is its end. Null means the run's own start or end.
   */
  readonly from: Position | null;
  readonly until: Position | null;
  /** The parameters in use that only the sandbox has. */
  readonly runOptions: readonly string[];
  /** One error message for each parameter that was ignored. */
  readonly problems: readonly string[];
}

const isEnumParam = (name: string): name is EnumParam => Object.hasOwn(PARAM_VALUES, name);

/** Returns an error message for an invalid parameter, or null if it is valid. */
function validateParam(name: string, value: string): string | null {
  if (name === 't' || name === 'until') {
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

/**
 * Returns the valid parameters and an error message for each invalid one. If a name occurs twice,
 * the last value is used.
 */
function validateParams(parameters: string) {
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

/** True if a fragment opens a lesson from its start, as opposed to holding a run or a tour. */
export const isLessonLink = (fragment: string): boolean =>
  /^#(?:q|ch)=/.test(fragment) && !parseTourFragment(fragment);

/** Removes the parameters that belong to `link`, such as a practice problem's seed. */
function withoutLinkParams(parameters: string, link: string): string {
  const own = new URLSearchParams([link.slice(1), ...PRESENT_FLAGS].join('&'));
  const isOwn = (each: string): boolean => own.has(each.replace(/=.*/s, '').toLowerCase());
  return parameters
    .split('&')
    .filter((each) => !isOwn(each))
    .join('&');
}

/** Parses the fragment of an embed URL. */
export function parseEmbedParams(fragment: string): EmbedParams {
  const [, run = '', parameters = ''] =
    /#((?!\w+=)[^&]*)?(.*)/s.exec(unescapeAndJoinLines(fragment)) ?? [];
  const [link = ''] = findLinkCandidates(fragment);
  const isTour = parseTourFragment(link) !== null;
  if (!isTour && !isLessonLink(link)) return parseRunParams(run, parameters);
  const params = { ...parseRunParams('', withoutLinkParams(parameters, link)), run: link };
  // A tour has its own controls, and the reader starts each of its moments.
  return isTour ? { ...params, plays: false, show: 'controls' } : params;
}

function parseRunParams(run: string, parameters: string): EmbedParams {
  const { values, problems } = validateParams(parameters);
  const [from, until] = [parseTimeParam(values.get('t')), parseTimeParam(values.get('until'))];
  const { timeUs: startUs } = from ?? (run ? START_POSITION : SIX_COPIES_START_POSITION);
  const isReversed = until !== null && until.timeUs <= startUs;
  const plays = (values.get('autoplay') ?? values.get('play')) === '1';
  return {
    run: run && `#${run}${values.has('part') ? '&part=1' : ''}`,
    show: PARAM_VALUES.show.find((each) => each === values.get('show')) ?? 'controls',
    theme: values.get('theme') ?? null,
    plays,
    from,
    until: isReversed ? null : until,
    runOptions: ['show', 'until']
      .filter((name) => values.has(name))
      .concat(plays ? 'autoplay' : []),
    problems: problems.concat(
      isReversed ? 'until: the end time must be after the start time.' : [],
    ),
  };
}
