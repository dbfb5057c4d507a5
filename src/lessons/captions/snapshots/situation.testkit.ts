/** Plays a situation on the first screen. It is written as a run and moves: `home > next 2 > click W`. */

import {
  driveSandbox,
  idleSixCopiesRun,
  type SandboxDriver,
} from '../../../app/sandbox/stepping.testkit.ts';
import { TrackFeed } from '../../../app/sandbox/track/track-feed.ts';
import { seekTo } from '../../../app/stepper/find-request.ts';
import { formatRequests } from '../../../app/stepper/step-selection.ts';
import { statementIn } from '../../../app/tracing/find-statement.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { findPresetRun } from '../../../scenario/preset-run.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../scenario/terabyte-run.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { endOfInstant, millis, seconds } from '../../../sim/engine/time.ts';
import { parseStatement } from '../../../sql/integration/locking/simulator.testkit.ts';
import { sqlAct } from '../../incidents/incident-run.ts';
import { readLine, writeLine } from '../stepper/step-line.ts';
import { isReadMoment, isWriteMoment } from '../stepper/step-moment.ts';
import { formatCaption } from './format.testkit.ts';

/** Any other name is that of a preset. */
const RUNS: Readonly<Record<string, () => SandboxDriver>> = {
  home: () => driveSandbox(createHomeRun(), HOME_START_POSITION),
  terabyte: () => driveSandbox(createTerabyteRun(), TERABYTE_START_POSITION),
  'many rows': () => driveSandbox(),
  idle: () => driveSandbox(idleSixCopiesRun()),
  'all cached': () => driveSandbox(idleSixCopiesRun({ cachePages: 40 })),
  'engine 12': () => driveSandbox(idleSixCopiesRun({ engine: 12 })),
  'no replica': () => driveSandbox(idleSixCopiesRun({ replicas: 0 })),
  'quorum of three': () => driveSandbox(idleSixCopiesRun({ mutations: ['three-writes'] })),
  'quorum of six': () => driveSandbox(idleSixCopiesRun({ quorumModel: '6/6' })),
};

/** Sends statements, and moves to the arrival of the last one. A prefix such as `R1: ` is the endpoint. */
async function send({ player }: SandboxDriver, session: number, text: string): Promise<void> {
  const [sql = '', endpoint = 'cluster'] = text.split(': ').reverse();
  const statements = await Promise.all(sql.split('; ').map(parseStatement));
  player.executeAct(sqlAct(session, endpoint, statements));
  const result = await seekTo(
    player,
    seconds(1),
    (event) => statementIn(event) === statements.at(-1),
  );
  if (result !== 'found') throw new Error(`${sql} did not arrive`);
}

const trackOf = ({ player, frames, stepper }: SandboxDriver) =>
  new TrackFeed(player, frames, () => {}).trackOf(stepper.loaded!.follower())!;

const MOVES: Readonly<Record<string, (screen: SandboxDriver, argument: string) => unknown>> = {
  next: (screen) => screen.press(),
  click: (screen, id) => screen.click(id),
  drag: (screen, percent) => screen.player.seek(trackOf(screen).positionAt(Number(percent) / 100)),
  drop: (screen, id) => screen.drop(id),
  isolate: ({ presenter }, target) => presenter.controls.act({ op: 'isolate', target, on: true }),
  destroy: ({ presenter }, target) => presenter.controls.act({ op: 'lose', target }),
  promote: ({ presenter }, target) => presenter.controls.act({ op: 'promote', target }),
  'add-instance': ({ presenter }) => presenter.controls.act({ op: 'add-instance', az: 'B' }),
  'stop-control-plane': ({ presenter }) => presenter.controls.act({ op: 'control', on: false }),
  cut({ presenter }, link) {
    const [from = [], to = []] = link.split('→').map((ids) => ids.split(','));
    return presenter.controls.act({ op: 'partition', from, to, on: true });
  },
  'follow-read': ({ presenter }) => presenter.controls.showRead(),
  'read-back': ({ presenter }) => presenter.controls.readBack(),
  'read-again': ({ presenter }) => presenter.controls.readAgain(),
  'play-ms'({ player, stepper }, ms) {
    stepper.stop();
    player.seek(endOfInstant(player.position().timeUs + millis(Number(ms))));
  },
  'other-session': (screen, sql) => send(screen, FIRST_CONSOLE_SESSION + 1, sql),
  async type(screen, sql) {
    await send(screen, FIRST_CONSOLE_SESSION, sql);
    const count = screen.player.count();
    screen.stepSelection.setState(formatRequests([{ kind: 'statement', count }]));
  },
};

/** Expands `next 2` and `click A1 B1` into two moves each. */
function parseMoves(text: string): readonly (readonly [verb: string, argument: string])[] {
  const [verb = '', ...words] = text.split(' ');
  if (verb === 'next') return Array.from({ length: Number(words[0] ?? 1) }, () => [verb, '']);
  if (verb === 'type' || verb === 'other-session' || words.length === 0)
    return [[verb, words.join(' ')]];
  return words.map((word) => [verb, word]);
}

/** Yields the screen after each move. */
export async function* playSituation(situation: string) {
  const [name = '', ...moves] = situation.split(' > ');
  const screen = RUNS[name]?.() ?? driveSandbox(findPresetRun(name)!.run);
  for (const [verb, argument] of moves.flatMap(parseMoves)) {
    await MOVES[verb]!(screen, argument);
    await screen.player.settled();
    const track = verb === 'drag' ? trackOf(screen).steps.map(({ label }) => label) : [];
    yield { move: `${verb} ${argument} ${track.join(' · ')}`.trim(), screen };
  }
}

/** Returns the step's caption and the line that follows it. `seen` also checks the caption's claim. */
export function describeStep({ stepper, seen }: SandboxDriver): readonly string[] {
  const moment = stepper.moment();
  if (!moment) return [];
  const { steps, ...caption } = seen();
  // The sandbox answers an act that is not a step, such as a cut link.
  if (/^(act|notice)\./.test(caption.id)) return [];
  const step = steps?.items.find(({ isCurrent }) => isCurrent)?.label;
  const line =
    steps?.action === 'step' &&
    (isWriteMoment(moment) ? writeLine(moment) : isReadMoment(moment) && readLine(moment));
  return [
    formatCaption(caption, { step, remedy: steps?.action === 'remedy' ? steps.label : undefined }),
    ...(line ? [formatCaption(line)] : []),
  ];
}
