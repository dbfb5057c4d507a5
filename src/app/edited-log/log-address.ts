/** The parameters of a link to an edited log, such as "&log=…&silent=A1.B1". docs/log.md lists them. */
import type { EditedLog } from '../../analysis/edited-log/edited-log.ts';
import { DEFAULT_EXAMPLE, EXAMPLES } from '../../analysis/edited-log/examples.ts';
import {
  formatLogText,
  formatSegments,
  parseLogText,
  parseSegments,
} from '../../analysis/edited-log/log-text.ts';
import { deepEqual } from '../../base/json-values.ts';
import {
  ASKED_POINTS,
  answerChoices,
  type LogState,
  plainState,
} from '../../lessons/edited-log/log-state.ts';
import { LESSON_STEPS } from '../../lessons/edited-log/vdl-lesson.ts';
import type { LogScreenName } from '../../lessons/names.ts';
import { quoteValue } from '../../scenario/quote.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { formatList } from '../../text/format.ts';
import { formatParameters } from '../practice/practice-address.ts';

type Parameters = Readonly<Partial<Record<string, string>>>;

/** Returns the log that a screen shows until the reader changes it. */
export const initialLog = (step: number): EditedLog =>
  (LESSON_STEPS[step - 1] ?? DEFAULT_EXAMPLE).log;

function parseLesson({ step: text = '1', log: logText }: Parameters): Result<LogState> {
  const step = Number(text);
  if (!LESSON_STEPS[step - 1]) return err(`The lesson has no step ${quoteValue(text)}.`);
  const log = logText === undefined ? ok(initialLog(step)) : parseLogText(logText);
  return log.ok ? ok({ ...plainState(log.value), step }) : log;
}

function parseOwnLog({
  example: id = DEFAULT_EXAMPLE.id,
  log: text,
}: Parameters): Result<LogState> {
  if (text !== undefined) {
    const log = parseLogText(text);
    return log.ok ? ok(plainState(log.value)) : log;
  }
  const example = EXAMPLES.find((each) => each.id === id.toLowerCase());
  if (example) return ok({ ...plainState(example.log), silent: example.silent ?? null });
  const ids = formatList(EXAMPLES.map((each) => each.id));
  return err(`There is no example ${quoteValue(id)}. The examples are ${ids}.`);
}

function withProblem(state: LogState, parameters: Parameters): Result<LogState> {
  const { ask } = parameters;
  const answer = parameters['answer'] ?? null;
  const asked = ASKED_POINTS.find((point) => point === ask?.toUpperCase()) ?? null;
  if (ask !== undefined && !asked)
    return err(`A log can ask for vdl or vcl, not ${quoteValue(ask)}.`);
  if (answer !== null && !(asked && answerChoices(state.log).includes(answer)))
    return err(`${quoteValue(answer)} is not an answer to this log.`);
  return ok({ ...state, asked, answer });
}

export function parseLogAddress(name: LogScreenName, text: string): Result<LogState> {
  const parameters: Parameters = Object.fromEntries(new URLSearchParams(text));
  if (name === 'vdl') return parseLesson(parameters);
  const own = parseOwnLog(parameters);
  if (!own.ok) return own;
  const { silent: names } = parameters;
  const silent = names === undefined ? ok(own.value.silent) : parseSegments(names, own.value.log);
  return silent.ok ? withProblem({ ...own.value, silent: silent.value }, parameters) : silent;
}

/** The reader's own log is always spelled out, so that a link does not depend on the examples. */
export function formatLogAddress({ log, silent, asked, answer, step }: LogState): string {
  const isInitial = deepEqual(log, initialLog(step)) && (step > 0 || !(silent || asked));
  return formatParameters({
    step: step > 1 ? step : null,
    log: isInitial ? null : formatLogText(log),
    silent: silent && formatSegments(silent, log).toLowerCase(),
    ask: asked?.toLowerCase() ?? null,
    answer,
  });
}
